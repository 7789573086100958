package io.cornerstone.internal.environment;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The environment with the clocks and the threads of the JVM. */
public abstract class SystemEnvironment implements Environment {
  private static final long IDLE_SECONDS = 1;

  /**
   * The user may supply the callback executor, so a callback is not known by its thread. This is no
   * scoped value, since a subtask that a callback forks has a thread of its own, and may block.
   */
  private static final ThreadLocal<Boolean> IS_IN_CALLBACK = new ThreadLocal<>();

  private final LeaseWork leaseWork = new LeaseWork(this);
  private final PageTurns pageTurns = new PageTurns();
  private final EventLoopWarning eventLoops = new EventLoopWarning();
  private volatile boolean hasVirtualCallbacks;

  /** Passes a task to the callback executor. */
  protected abstract void dispatch(Runnable task);

  @Override
  public final void execute(Runnable task) {
    dispatch(() -> runAsCallback(task));
  }

  @Override
  public final Executor stoppingCallbacks() {
    return hasVirtualCallbacks ? threads("cornerstone-stop") : this;
  }

  private void runAsCallback(Runnable task) {
    if (!hasVirtualCallbacks && Thread.currentThread().isVirtual()) {
      hasVirtualCallbacks = true;
    }
    Boolean before = IS_IN_CALLBACK.get();
    IS_IN_CALLBACK.set(true);
    try {
      task.run();
    } finally {
      IS_IN_CALLBACK.set(before);
    }
  }

  @Override
  public final long nanos() {
    return System.nanoTime();
  }

  @Override
  public final InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public final RandomGenerator random() {
    return () -> ThreadLocalRandom.current().nextLong();
  }

  @Override
  public final Registration timer(Duration delay, Runnable task) {
    return TimerThread.schedule(delay, task);
  }

  /** The threads get the context class loader of the caller, whichever thread starts them. */
  @Override
  public final Executor threads(String name) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    ThreadFactory factory =
        task -> {
          Thread thread = CleanThreads.create(name, true, task);
          thread.setContextClassLoader(loader);
          return thread;
        };
    return new ThreadPoolExecutor(
        0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
  }

  /** A thread that has only inherited its context class loader gets that of the caller. */
  @Override
  public final Executor threads(ThreadFactory factory) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task -> start(create(factory, task), loader);
  }

  private static Thread create(ThreadFactory factory, Runnable task) {
    Thread thread = factory.newThread(task);
    if (thread == null) {
      throw new RejectedExecutionException("the thread factory has returned no thread");
    }
    return thread;
  }

  private static void start(Thread thread, @Nullable ClassLoader loader) {
    if (thread.getContextClassLoader() == Thread.currentThread().getContextClassLoader()) {
      thread.setContextClassLoader(loader);
    }
    thread.start();
  }

  /** Only a thread tells what its factory makes, so the first virtual one ends without a task. */
  @Override
  public final Executor platformThreads(ThreadFactory factory, String name) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Executor own = threads(name);
    AtomicBoolean isVirtual = new AtomicBoolean();
    return task -> {
      if (!isVirtual.get()) {
        AtomicReference<Runnable> given = new AtomicReference<>(task);
        Thread thread = create(factory, () -> requireNonNull(given.get()).run());
        if (!thread.isVirtual()) {
          start(thread, loader);
          return;
        }
        isVirtual.set(true);
        given.set(() -> {});
        thread.start(); // The factory may count a thread until it has ended.
      }
      own.execute(task);
    };
  }

  @Override
  public final void startThread(String name, Runnable task) {
    CleanThreads.create(name, false, task).start();
  }

  @Override
  public final boolean mayBlock() {
    return IS_IN_CALLBACK.get() == null;
  }

  @Override
  public final boolean await(CompletableFuture<?> future, long timeoutNanos)
      throws InterruptedException {
    if (!future.isDone() && timeoutNanos > 0) {
      noteWait();
    }
    return Waiting.await(future, timeoutNanos);
  }

  /** Reports that the calling thread is about to wait for the cluster. */
  final void noteWait() {
    eventLoops.noteWait();
  }

  @Override
  public final void interrupt(Thread thread) {
    thread.interrupt();
  }

  @Override
  public LeaseWork leaseWork() {
    return leaseWork;
  }

  @Override
  public PageTurns pageTurns() {
    return pageTurns;
  }
}

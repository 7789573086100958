package io.cornerstone.client.internal.env;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.batch.Wakeups;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * The client's own pool for user code. It starts with a few threads, which suffice for short
 * callbacks. If no task finishes for a while although tasks wait, it assumes that callbacks block
 * and adds threads, up to {@link #THREADS_MAX}.
 *
 * <p>Waking a thread costs more than most callbacks. So tasks wait in a queue of their own, and the
 * pool runs workers that drain it. While tasks wait, one more worker is always requested, so a task
 * that blocks does not delay the others.
 */
final class CallbackPool extends ThreadPoolExecutor {
  static final int THREADS_MAX = 256;

  private static final Log LOG = Log.of(CallbackPool.class);
  private static final int THREADS = 4;
  private static final long IDLE_SECONDS = 30;

  /** How long no task must finish before threads are added. */
  private static final long LOOK_MILLIS = 50;

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final LongAdder finished = new LongAdder();
  private final AtomicBoolean isWorkerRequested = new AtomicBoolean();
  private final AtomicBoolean isLooking = new AtomicBoolean();
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private volatile boolean isClosing;
  private volatile Registration nextLook = () -> {};

  CallbackPool(ThreadFactory threads) {
    super(THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (isClosing && tasks.remove(task)) {
      super.execute(task);
    } else {
      requestWorker();
    }
  }

  /** Submits the waiting tasks one by one, since no worker can be submitted later. */
  @Override
  public void shutdown() {
    isClosing = true;
    nextLook.close();
    while (!isShutdown()) {
      Runnable task = tasks.poll();
      if (task == null) {
        super.shutdown();
      } else {
        super.execute(task);
      }
    }
  }

  private void requestWorker() {
    if (!isWorkerRequested.get() && isWorkerRequested.compareAndSet(false, true)) {
      Wakeups.defer(this::submitWorker);
    }
  }

  private void submitWorker() {
    try {
      super.execute(this::work);
      lookLater();
    } catch (RejectedExecutionException e) {
      // shutdown() has already submitted the waiting tasks.
    } catch (VirtualMachineError e) {
      // The process has reached its limit of threads. The next task requests a worker again.
      isWorkerRequested.set(false);
      getQueue().add(this::work); // An existing thread can still run the worker.
      LOG.error("cannot start a thread for callbacks", e);
    }
  }

  private void work() {
    isWorkerRequested.set(false);
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      if (!tasks.isEmpty()) {
        requestWorker();
      }
      task.run();
      finished.increment();
      boolean _ = Thread.interrupted(); // An interrupt must not reach the next task.
    }
  }

  private void lookLater() {
    if (!getQueue().isEmpty() && isLooking.compareAndSet(false, true)) {
      long done = finished.sum();
      Registration timer = TimerThread.schedule(Duration.ofMillis(LOOK_MILLIS), () -> look(done));
      nextLook = timer;
      if (isClosing) {
        timer.close();
      }
    }
  }

  private void look(long doneBefore) {
    isLooking.set(false);
    if (isShutdown()) {
      return;
    }
    if (getQueue().isEmpty()) {
      resize(THREADS);
    } else if (finished.sum() == doneBefore) {
      warnIfExhausted();
      resize(Math.min(THREADS_MAX, Math.max(THREADS, 2 * getPoolSize())));
    }
    lookLater();
  }

  private void warnIfExhausted() {
    if (getPoolSize() >= THREADS_MAX && !hasWarned.getAndSet(true)) {
      // The log may be what blocks them.
      TimerThread.runOutside(() ->
          LOG.warn(
              "all {} threads for callbacks are blocked, so other listeners and futures of this client"
                  + " wait; move the blocking code to an executor of your own",
              THREADS_MAX));
    }
  }

  /** Changes the size. Surplus threads end when they become idle. */
  private void resize(int threads) {
    if (threads > getMaximumPoolSize()) {
      setMaximumPoolSize(threads);
      setCorePoolSize(threads);
    } else {
      setCorePoolSize(threads);
      setMaximumPoolSize(threads);
    }
  }
}

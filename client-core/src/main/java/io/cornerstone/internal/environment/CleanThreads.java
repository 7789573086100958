package io.cornerstone.internal.environment;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates threads that inherit no thread-local values. A pooled thread would otherwise keep those
 * of whichever caller has caused its creation, such as that caller's user.
 */
public final class CleanThreads {
  private CleanThreads() {}

  /** Returns a thread that has not been started. It has the context class loader of the caller. */
  public static Thread create(String name, boolean isDaemon, Runnable task) {
    Thread thread = new Thread(null, task, name, 0, /* inheritThreadLocals= */ false);
    thread.setDaemon(isDaemon);
    thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
    return thread;
  }

  /**
   * Returns a daemon thread that all applications in the JVM may share. It keeps no class loader of
   * the caller in memory, neither as its context nor through its group.
   */
  static Thread createShared(String name, Runnable task) {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread thread = new Thread(root, task, name, 0, /* inheritThreadLocals= */ false);
    thread.setDaemon(true);
    thread.setPriority(Thread.NORM_PRIORITY);
    thread.setContextClassLoader(ClassLoader.getSystemClassLoader());
    return thread;
  }

  /**
   * For a factory whose threads always inherit, as those of Netty do. It is called on a short-lived
   * thread that has nothing to pass on.
   */
  public static ThreadFactory around(ThreadFactory factory) {
    return task -> new Creation(factory, task).onCleanThread();
  }

  /** One call of a factory. It uses no future, since failing one needs free heap. */
  private static final class Creation implements Runnable {
    private final ThreadFactory factory;
    private final Runnable task;
    private @Nullable Thread created;
    private @Nullable Throwable failure;

    Creation(ThreadFactory factory, Runnable task) {
      this.factory = factory;
      this.task = task;
    }

    @Nullable Thread onCleanThread() {
      Thread maker = create("cornerstone-thread-factory", true, this);
      maker.start();
      Uninterruptibles.joinUninterruptibly(maker);
      if (failure != null) {
        // After an Error, Netty would not shut down the remaining loops of a group.
        throw new CompletionException(failure);
      }
      return created;
    }

    @Override
    public void run() {
      try {
        created = factory.newThread(task);
      } catch (RuntimeException | Error e) {
        failure = e;
      }
    }
  }
}

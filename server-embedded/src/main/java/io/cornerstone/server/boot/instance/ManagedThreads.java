package io.cornerstone.server.boot.instance;

import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import java.util.function.Supplier;

/** The threads of an instance's member, marked with {@link ServerLog#setManaged}. */
record ManagedThreads(Scheduler threads) implements Scheduler {
  /** Marks the caller's thread. */
  static void mark() {
    ServerLog.setManaged(true);
  }

  /** Marks the caller's thread for the time of an action. */
  static <T> T call(Supplier<T> action) {
    final boolean previous = ServerLog.setManaged(true);
    try {
      return action.get();
    } finally {
      ServerLog.setManaged(previous);
    }
  }

  /** As {@link #call}, without a result. */
  static void run(Runnable action) {
    var _ =
        call(() -> {
          action.run();
          return true;
        });
  }

  @Override
  public SerialExecutor serial(String name) {
    return threads.serial(name, ManagedThreads::mark);
  }

  @Override
  public void close() {
    threads.close();
  }
}

package io.cornerstone.server.boot;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Outlasts a lack of heap, which the application has caused and may survive. */
final class LackOfHeap {
  private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();

  private LackOfHeap() {}

  /** Loads this class and those that it needs, which may be impossible later. */
  static void prepare() {
    LockSupport.parkNanos(0);
    try {
      // gRPC logs a broken connection with this class. One whose initializer has run out of heap
      // stays unusable in the whole JVM.
      Class.forName("java.util.logging.LogRecord");
    } catch (ClassNotFoundException e) {
      // Then gRPC cannot use it either.
    }
  }

  /** Repeats a step until there is enough heap for it. The step must be idempotent. */
  static void outlast(Runnable step) {
    while (true) {
      try {
        runUnwrapped(step);
        return;
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  /** The JDK wraps the error if the heap is too full to link a lambda at its first use. */
  private static void runUnwrapped(Runnable step) {
    try {
      step.run();
    } catch (InternalError e) {
      throw e.getCause() instanceof OutOfMemoryError lack ? lack : e;
    }
  }
}

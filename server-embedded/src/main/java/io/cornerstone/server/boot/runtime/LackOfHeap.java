package io.cornerstone.server.boot.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Outlasts a lack of heap, which the application has caused and may survive. */
public final class LackOfHeap {
  private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();

  /**
   * A class whose initializer has run out of heap stays unusable in the whole JVM. A failure can be
   * the first use of dozens. These are known to break an instance or its client in that way.
   */
  static final List<String> FIRST_USED_AFTER_A_FAILURE =
      List.of(
          "java.util.logging.LogRecord", // gRPC logs a broken connection.
          "java.util.stream.FindOps$FindSink$OfLong", // A client computes its backoff.
          "io.grpc.netty.shaded.io.netty.channel.group.ChannelMatchers"); // A port closes.

  private LackOfHeap() {}

  /** Loads this class and those that it needs, which may be impossible later. */
  public static void prepare() {
    LockSupport.parkNanos(0);
    for (String name : FIRST_USED_AFTER_A_FAILURE) {
      try {
        Class.forName(name);
      } catch (ClassNotFoundException | LinkageError e) {
        // Another version of the JDK or of gRPC may lack it, and a start does not need it.
      }
    }
  }

  /** Repeats a step until there is enough heap for it. The step must be idempotent. */
  public static void outlast(Runnable step) {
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

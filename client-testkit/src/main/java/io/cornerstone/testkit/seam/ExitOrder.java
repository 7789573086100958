package io.cornerstone.testkit.seam;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps clusters running at the JVM's exit until their users have closed. The JVM runs all shutdown
 * hooks at once, also those that close a framework's cached applications.
 */
public final class ExitOrder {
  /** Waits for less than the 30 s after which Surefire kills a JVM. */
  public static final ExitOrder OF_JVM = new ExitOrder(Duration.ofSeconds(20), System::nanoTime);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final Set<BooleanSupplier> users = ConcurrentHashMap.newKeySet();
  private final Duration patience;
  private final LongSupplier nanos;

  ExitOrder(Duration patience, LongSupplier nanos) {
    this.patience = patience;
    this.nanos = nanos;
  }

  /**
   * Adds a user that a shutdown hook of its own closes.
   *
   * @return removes the user
   */
  public Runnable addUser(BooleanSupplier isOpen) {
    users.add(isOpen);
    return () -> users.remove(isOpen);
  }

  /** Adds a shutdown hook that runs when no user is open, or when the patience is over. */
  public void stopAtExit(Runnable stop) {
    Runtime.getRuntime()
        .addShutdownHook(Executors.defaultThreadFactory().newThread(() -> afterUsers(stop)));
  }

  void afterUsers(Runnable stop) {
    long end = nanos.getAsLong() + patience.toNanos();
    while (users.stream().anyMatch(BooleanSupplier::getAsBoolean) && end - nanos.getAsLong() > 0) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    stop.run();
  }
}

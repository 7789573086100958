package io.cornerstone.client.internal.transport;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a client may replace an open connection, in the hope that the next one reaches
 * another member. During an election or an outage no member is better, and all clients fail
 * together. So a client first waits out an election. It then has four quick tries, and earns one
 * more every 10 s. Thread-safe.
 */
final class RedialLimit {
  private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long NANOS_PER_TRY = TimeUnit.SECONDS.toNanos(10);
  private static final long CREDIT_NANOS_MAX = 4 * NANOS_PER_TRY;

  private long creditNanos = CREDIT_NANOS_MAX;
  private long lastTry;

  RedialLimit(long now) {
    this.lastTry = now;
  }

  /**
   * Takes one try, if it is allowed.
   *
   * @param failingSince when the first of the endpoint's failed calls or streams began
   */
  synchronized boolean tryAcquire(long now, long failingSince) {
    long credit = Math.min(CREDIT_NANOS_MAX, creditNanos + (now - lastTry));
    if (now - failingSince < ELECTION_NANOS
        || now - lastTry < PAUSE_NANOS
        || credit < NANOS_PER_TRY) {
      return false;
    }
    creditNanos = credit - NANOS_PER_TRY;
    lastTry = now;
    return true;
  }
}

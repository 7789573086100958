package io.cornerstone.cli.v2;

import io.cornerstone.server.env.Clock;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** The system's clock, with a wall time that only the test moves. */
final class ShiftedClock implements Clock {
  private final AtomicLong wallMillis =
      new AtomicLong(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());

  void advanceSeconds(long seconds) {
    wallMillis.addAndGet(seconds * 1000);
  }

  @Override
  public long monotonicNanos() {
    return System.nanoTime();
  }

  @Override
  public long wallMillis() {
    return wallMillis.get();
  }
}

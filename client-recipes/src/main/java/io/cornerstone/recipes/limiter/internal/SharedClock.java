package io.cornerstone.recipes.limiter.internal;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.LimiterState;
import java.time.Duration;
import java.time.InstantSource;

/**
 * The wall clock of a process, advanced to the latest time that it has seen from any process. It
 * never goes back. So a clock that is far ahead moves the others once, and does not block them.
 */
final class SharedClock {
  private static final Log LOG = Log.of(SharedClock.class);

  private static final Duration SKEW_MAX = Duration.ofSeconds(1);

  private final Environment environment;
  private final InstantSource wall;
  private final String name;
  private final Runnable onSkew;

  private long latestNanos;
  private long seenAtNanos; // On the monotonic clock.
  private boolean isSkewed;

  SharedClock(Client client, String name, Runnable onSkew) {
    this.name = name;
    this.onSkew = onSkew;
    this.environment = Environment.of(client);
    this.wall = JobClock.of(client);
    this.seenAtNanos = environment.nanos();
  }

  /** Nanoseconds since the epoch. */
  long now() {
    advanceTo(wallNanos());
    return latestNanos;
  }

  /** Takes the time of another process into account. */
  void adopt(long timeNanos) {
    advanceTo(timeNanos);
    Duration skew = Duration.ofNanos(timeNanos - wallNanos());
    if (!isSkewed && skew.compareTo(SKEW_MAX) > 0) {
      isSkewed = true;
      LOG.warn(
          "the rate limiter {} was used with a clock that is {} ahead of this one",
          name,
          Durations.text(Duration.ofMillis(skew.toMillis())));
      onSkew.run();
    }
  }

  private long wallNanos() {
    return LimiterState.nanosOf(wall.instant());
  }

  private void advanceTo(long timeNanos) {
    long monotonic = environment.nanos();
    latestNanos = Math.max(timeNanos, latestNanos + (monotonic - seenAtNanos));
    seenAtNanos = monotonic;
  }
}

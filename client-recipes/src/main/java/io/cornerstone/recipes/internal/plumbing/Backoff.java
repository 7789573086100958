package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;

/** The pauses after consecutive failures. They double up to a limit, and have jitter. */
public final class Backoff {
  private final BackoffPolicy policy;
  private int failures;

  public Backoff(Environment environment, Duration first, Duration max) {
    this.policy = new BackoffPolicy(first, max, environment.random());
  }

  /** A pause that does not grow, with jitter. */
  public static Duration about(Duration pause, Client client) {
    return new Backoff(Environment.of(client), pause, pause).next();
  }

  /** Counts a failure, and returns the pause after it. */
  public Duration next() {
    return Duration.ofNanos(policy.pauseNanos(++failures));
  }

  public boolean hasFailed() {
    return failures > 0;
  }

  /** Starts again after a success. */
  public void reset() {
    failures = 0;
  }
}

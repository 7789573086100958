package io.cornerstone.recipes.internal.follow;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Starts an asynchronous recipe again after the cluster has refused it, and logs one warning for
 * each series of refusals. Thread-safe.
 */
final class Refusals {
  private static final Log LOG = Log.of(Refusals.class);
  private static final Duration PAUSE_FIRST = Duration.ofMillis(500);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

  /** A refusal that comes this long after the previous one begins a new series. */
  private static final Duration SERIES_GAP = Duration.ofSeconds(30);

  private final Environment environment;
  private final String subject;
  private final Backoff pauses;
  private long refusedNanos;

  /**
   * @param subject names the recipe in the log, such as "topic prices"
   */
  Refusals(Client client, String subject) {
    this.environment = Environment.of(client);
    this.subject = subject;
    this.pauses = new Backoff(environment, PAUSE_FIRST, PAUSE_MAX);
  }

  /** Runs the next attempt after a pause, on the callback executor, unless the result is closed. */
  synchronized Registration retry(@Nullable String reason, Runnable attempt) {
    if (environment.nanos() - refusedNanos > SERIES_GAP.toNanos()) {
      pauses.reset();
    }
    refusedNanos = environment.nanos();
    if (!pauses.hasFailed()) {
      LOG.warn("the cluster refuses to serve {}: {}; trying again", subject, reason);
    }
    return environment.after(pauses.next(), attempt);
  }
}

package io.cornerstone.recipes.internal.quota;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Logs a {@link QuotaWarning} in the application. It has no timer: only a coordinator that is in
 * use asks, in the background. Thread-safe.
 */
public final class QuotaCheck {
  private static final Log LOG = Log.of(QuotaCheck.class);

  private static final Duration INTERVAL = Duration.ofMinutes(10);
  private static final Duration INTERVAL_AFTER_WARNING = Duration.ofHours(1);
  private static final Duration INTERVAL_AFTER_EARLY_WARNING = Duration.ofHours(6);

  /**
   * After a denial the check pauses this long, because a permission is seldom granted later, and a
   * server may log each denial.
   */
  private static final Duration INTERVAL_AFTER_DENIAL = Duration.ofDays(1);

  private final Client client;
  private final Bytes readable;
  private final Optional<Duration> retention;
  private final Environment environment;
  private final AtomicLong dueNanos;

  /**
   * @param readable a key that the user can probably read; if not, the warning comes later
   * @param retention the span of history that this coordinator keeps, if it compacts
   */
  public QuotaCheck(Client client, Bytes readable, Optional<Duration> retention) {
    this.retention = retention;
    this.client = client;
    this.readable = readable;
    this.environment = Environment.of(client);
    this.dueNanos = new AtomicLong(environment.nanos() + INTERVAL.toNanos());
  }

  /** Starts a check in the background if one is due. This method is cheap, and never blocks. */
  public void onUse() {
    long now = environment.nanos();
    long due = dueNanos.get();
    if (now - due >= 0 && dueNanos.compareAndSet(due, now + INTERVAL.toNanos())) {
      var _ = client.maintenance().status().thenCompose(this::check).exceptionally(this::failed);
    }
  }

  private CompletableFuture<Void> check(StatusResult status) {
    boolean isLarge = QuotaWarning.isLarge(status.storage());
    if (!isLarge && retention.isPresent()) { // The first compaction comes after one span.
      return ParkingFuture.completedFuture(null);
    }
    return QuotaWarning.ask(client, readable, List.of(status))
        .thenAccept(warning -> warning.ifPresent(text -> warn(text, isLarge)));
  }

  private void warn(String warning, boolean isLarge) {
    postpone(isLarge ? INTERVAL_AFTER_WARNING : INTERVAL_AFTER_EARLY_WARNING);
    String own =
        " This application keeps %s of history; a shorter history retention needs less space.";
    LOG.warn(
        "{}{}", warning, retention.map(span -> own.formatted(Durations.text(span))).orElse(""));
  }

  private @Nullable Void failed(Throwable failure) {
    if (Failures.isDenied(failure)) {
      postpone(INTERVAL_AFTER_DENIAL);
    }
    LOG.debug("the size of the store is not known", failure);
    return null;
  }

  private void postpone(Duration time) {
    dueNanos.set(environment.nanos() + time.toNanos());
  }
}

package io.cornerstone.recipes.queue.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.recipes.internal.commit.CallerTransactions;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.work.Attempts;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/**
 * Settings of a queue object, which all its parts use.
 *
 * @param onFailure runs on any thread if an attempt at an item has failed in this process
 */
public record QueueSpec<T>(
    QueueKeys layout,
    Codec<T> codec,
    QueueOptions options,
    InstantSource clock,
    RecentRevision recent,
    Attempts attempts,
    SharedAcks acks,
    CallerTransactions transactions,
    AtomicReference<Runnable> onFailure) {
  /**
   * The most items that one claim takes, except for the large claims of {@code ClaimSize}. With
   * this size, {@code ClaimChain.candidatesMax} leaves room for a reserve of as many items again.
   * That count is more cautious than etcd's, by which a large claim would have room for a reserve
   * too.
   */
  public static final int BATCH_MAX = 32;

  /** Longer delays saturate, so that their end fits into a key. */
  private static final long DELAY_MILLIS_MAX = Long.MAX_VALUE / 2;

  public QueueSpec(QueueKeys layout, Codec<T> codec, QueueOptions options, InstantSource clock) {
    this(layout, codec, options, clock, new CallerTransactions());
  }

  public QueueSpec(
      QueueKeys layout,
      Codec<T> codec,
      QueueOptions options,
      InstantSource clock,
      CallerTransactions transactions) {
    this(
        layout,
        codec,
        options,
        clock,
        new RecentRevision(clock),
        QueueAccess.attempts(options),
        new SharedAcks(),
        transactions,
        new AtomicReference<>(() -> {}));
  }

  /** Refuses an acknowledgement that a failed commit of the caller would make untrue. */
  public void requireNoTransaction() {
    if (transactions.isOpen()) {
      throw new IllegalStateException(
          "ack() would remove the item even if the transaction of this thread is rolled back; call it after the transaction, or let the handler just return");
    }
  }

  public void reportFailure() {
    requireNonNull(onFailure.get()).run();
  }

  /**
   * The time at which a delay from now ends, in milliseconds since 1970, rounded up; 0 for no
   * delay.
   */
  public long dueMillis(Duration delay) {
    if (TimeLimits.millis(delay) > DELAY_MILLIS_MAX) {
      return clock.millis() + DELAY_MILLIS_MAX;
    }
    return delay.isZero() ? 0 : clock.instant().plus(delay).plusNanos(999_999).toEpochMilli();
  }

  /** The delay after a failed delivery with this number, from 1. */
  public Duration backoff(int deliveries, RandomGenerator random) {
    BackoffPolicy policy = new BackoffPolicy(options.backoffFirst(), options.backoffMax(), random);
    return Duration.ofNanos(policy.pauseNanos(Math.min(deliveries, Long.SIZE)));
  }

  /** Whether an item that was delivered this often becomes a dead letter. */
  public boolean isExhausted(long deliveries) {
    return attempts.isLast(deliveries);
  }
}

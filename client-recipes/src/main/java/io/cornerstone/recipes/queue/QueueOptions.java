package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;

/**
 * Options of a {@link WorkQueue}. The cluster does not store them, so all processes must use the
 * same, except for the back-off. Immutable; start from {@link #DEFAULT}.
 */
public final class QueueOptions {
  /**
   * No limit on the number of items, ten deliveries, no visibility timeout, and a back-off from one
   * second to five minutes.
   */
  public static final QueueOptions DEFAULT =
      new QueueOptions(0, 10, Duration.ZERO, Duration.ofSeconds(1), Duration.ofMinutes(5));

  private static final Duration BACKOFF_LIMIT = Duration.ofDays(365);

  private final long capacity;
  private final int deliveriesMax;
  private final Duration visibilityTimeout;
  private final Duration backoffFirst;
  private final Duration backoffMax;

  private QueueOptions(
      long capacity,
      int deliveriesMax,
      Duration visibilityTimeout,
      Duration backoffFirst,
      Duration backoffMax) {
    this.capacity = capacity;
    this.deliveriesMax = deliveriesMax;
    this.visibilityTimeout = visibilityTimeout;
    this.backoffFirst = backoffFirst;
    this.backoffMax = backoffMax;
  }

  /**
   * Sets the number of items at which puts wait. Taken and delayed items count, dead letters do
   * not. 0, the default, means no limit.
   *
   * @throws IllegalArgumentException if the number is negative
   */
  public QueueOptions withCapacity(long capacity) {
    Arguments.requireNotNegative(capacity, "capacity");
    return new QueueOptions(capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax);
  }

  /**
   * Sets the number of deliveries after which an item becomes a dead letter. 0 means no limit.
   *
   * @throws IllegalArgumentException if the number is negative
   */
  public QueueOptions withDeliveriesMax(int deliveriesMax) {
    Arguments.requireNotNegative(deliveriesMax, "deliveriesMax");
    return new QueueOptions(capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax);
  }

  /**
   * Sets the time after which a taken item returns to the queue, unless the worker {@linkplain
   * Delivery#extend extends} it. Zero, the default, means that a worker can keep the item until its
   * session ends.
   *
   * @throws IllegalArgumentException if the time is negative
   */
  public QueueOptions withVisibilityTimeout(Duration visibilityTimeout) {
    Arguments.requireNotNegative(visibilityTimeout, "visibilityTimeout");
    return new QueueOptions(capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax);
  }

  /**
   * Sets the delay after which a {@linkplain Delivery#fail failed} item is delivered again. It is
   * {@code first} after the first delivery, and doubles with each further one up to {@code max}.
   * Each delay then varies at random by up to a fifth, so that items that failed together do not
   * return together. With the defaults, the ten deliveries of an item take about eight minutes.
   *
   * @throws IllegalArgumentException unless 1 ms &le; {@code first} &le; {@code max} &le; 365 days
   */
  public QueueOptions withBackoff(Duration first, Duration max) {
    requireNonNull(first, "first");
    requireNonNull(max, "max");
    if (first.compareTo(Duration.ofMillis(1)) < 0
        || max.compareTo(first) < 0
        || max.compareTo(BACKOFF_LIMIT) > 0) {
      throw new IllegalArgumentException(
          "a back-off needs 1 ms <= first <= max <= 365 days: first="
              + Durations.text(first)
              + ", max="
              + Durations.text(max));
    }
    return new QueueOptions(capacity, deliveriesMax, visibilityTimeout, first, max);
  }

  /** The number of items at which puts wait; 0 for no limit. */
  public long capacity() {
    return capacity;
  }

  /** The number of deliveries after which an item becomes a dead letter; 0 for no limit. */
  public int deliveriesMax() {
    return deliveriesMax;
  }

  /** The time for which a worker can keep an item; zero means until its session ends. */
  public Duration visibilityTimeout() {
    return visibilityTimeout;
  }

  /** The delay after the first failed delivery of an item, without jitter. */
  public Duration backoffFirst() {
    return backoffFirst;
  }

  /** The longest delay after a failed delivery, without jitter. */
  public Duration backoffMax() {
    return backoffMax;
  }
}

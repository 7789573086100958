package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;
import java.util.Optional;

/**
 * Options of a {@link WorkQueue}. The cluster does not store them. All processes that put or replay
 * items need the same capacity, and all consumers the same number of deliveries and visibility
 * timeout. Immutable; start from {@link #DEFAULT}.
 */
public final class QueueOptions {
  /**
   * No limit on the number of items, ten deliveries, no timeout, no visibility timeout, no
   * prefetch, and a back-off from one second to five minutes.
   */
  public static final QueueOptions DEFAULT =
      new QueueOptions(
          0, 10, Duration.ZERO, Duration.ofSeconds(1), Duration.ofMinutes(5), Optional.empty(), 0);

  private static final Duration BACKOFF_LIMIT = Duration.ofDays(365);
  private static final int PREFETCH_MAX = 1_000;

  private final long capacity;
  private final int deliveriesMax;
  private final Duration visibilityTimeout;
  private final Duration backoffFirst;
  private final Duration backoffMax;
  private final Optional<Duration> timeout;
  private final int prefetch;

  private QueueOptions(
      long capacity,
      int deliveriesMax,
      Duration visibilityTimeout,
      Duration backoffFirst,
      Duration backoffMax,
      Optional<Duration> timeout,
      int prefetch) {
    if (prefetch > 0 && !visibilityTimeout.isZero()) {
      throw new IllegalArgumentException(
          "a prefetch cannot be combined with a visibility timeout, which would run while an item"
              + " waits for a handler; limit a handler with withTimeout instead");
    }
    if (prefetch > 0 && deliveriesMax == 1) {
      throw new IllegalArgumentException(
          "a prefetch needs at least two deliveries, or a crash would make dead letters of all"
              + " items that wait for a handler");
    }
    this.capacity = capacity;
    this.deliveriesMax = deliveriesMax;
    this.visibilityTimeout = visibilityTimeout;
    this.backoffFirst = backoffFirst;
    this.backoffMax = backoffMax;
    this.timeout = timeout;
    this.prefetch = prefetch;
  }

  /**
   * Sets the number of items at which puts wait. Taken and delayed items count, dead letters do
   * not. 0, the default, means no limit.
   *
   * @throws IllegalArgumentException if the number is negative
   */
  public QueueOptions withCapacity(long capacity) {
    Arguments.requireNotNegative(capacity, "capacity");
    return new QueueOptions(
        capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax, timeout, prefetch);
  }

  /**
   * Sets the number of deliveries after which an item becomes a dead letter. 0 means no limit.
   *
   * @throws IllegalArgumentException if the number is negative, or is 1 with a prefetch
   */
  public QueueOptions withDeliveriesMax(int deliveriesMax) {
    Arguments.requireNotNegative(deliveriesMax, "deliveriesMax");
    return new QueueOptions(
        capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax, timeout, prefetch);
  }

  /**
   * Interrupts a handler after this time, and counts its attempt as failed. If the handler ignores
   * the interrupt, it is stuck: it keeps its item or timer until it returns, so two attempts do not
   * overlap. {@link io.cornerstone.recipes.CurrentWork#onStop} can end such work. By default there
   * is no timeout.
   *
   * <p>The timeout applies to the handlers of workers, of timers and of {@code handleInOrder}.
   * Items that you take yourself have only the {@linkplain #withVisibilityTimeout visibility
   * timeout}.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public QueueOptions withTimeout(Duration timeout) {
    Optional<Duration> limit = Optional.of(Arguments.requireTimeout(timeout));
    return new QueueOptions(
        capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax, limit, prefetch);
  }

  /**
   * Sets the time after which a taken item returns to the queue, unless the worker {@linkplain
   * Delivery#extend extends} it. Zero, the default, means that a worker can keep the item until its
   * session ends. Unlike {@link #withTimeout}, this returns the item even if its handler still
   * runs. The handler is interrupted up to a second before that time. Only the worker enforces the
   * timeout, so the item of a frozen or cut-off worker returns when its session ends.
   *
   * @throws IllegalArgumentException if the time is negative, or is positive with a prefetch
   */
  public QueueOptions withVisibilityTimeout(Duration visibilityTimeout) {
    Arguments.requireNotNegative(visibilityTimeout, "visibilityTimeout");
    return new QueueOptions(
        capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax, timeout, prefetch);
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
    return new QueueOptions(
        capacity, deliveriesMax, visibilityTimeout, first, max, timeout, prefetch);
  }

  /**
   * Lets a worker of items or timers take up to this many more than it has handlers, and send their
   * acknowledgements together. That speeds up a backlog if the handlers need only a few
   * milliseconds. The default is 0.
   *
   * <p>A worker takes ahead only while its handlers are quick. An item that has found no handler
   * within a second returns to the queue, as it does at a close, and that delivery does not count.
   * The {@linkplain #withTimeout timeout} begins with the handler. The prefetch has these costs:
   *
   * <ul>
   *   <li>Items can start out of order, even with one handler. {@code handleInOrder} takes nothing
   *       ahead.
   *   <li>An item that waits is taken, so it cannot be cancelled. A timer can still start within
   *       that second after its {@code cancel} or {@code set}, and the new state then wins.
   *   <li>A crash or a lost session counts a delivery for each taken item, so it can make a dead
   *       letter of one that waited for its last delivery. Runs whose end was not stored yet are
   *       repeated.
   * </ul>
   *
   * @throws IllegalArgumentException unless the number is from 0 to 1,000; and if it is positive
   *     with a visibility timeout, or with a single delivery
   */
  public QueueOptions withPrefetch(int prefetch) {
    Arguments.requireInRange(prefetch, 0, PREFETCH_MAX, "prefetch");
    return new QueueOptions(
        capacity, deliveriesMax, visibilityTimeout, backoffFirst, backoffMax, timeout, prefetch);
  }

  /** The number of items at which puts wait; 0 for no limit. */
  public long capacity() {
    return capacity;
  }

  /** The number of deliveries after which an item becomes a dead letter; 0 for no limit. */
  public int deliveriesMax() {
    return deliveriesMax;
  }

  /** The time after which a handler is interrupted; empty for no limit. */
  public Optional<Duration> timeout() {
    return timeout;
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

  /** How many more items than it has handlers a worker may take. */
  public int prefetch() {
    return prefetch;
  }
}

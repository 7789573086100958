package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Options of one item in a {@link WorkQueue}. Immutable; start from {@link #DEFAULT}. */
public final class ItemOptions {
  /** Priority 0, no delay, no deduplication key. */
  public static final ItemOptions DEFAULT = new ItemOptions(0, Duration.ZERO, null, false);

  private final int priority;
  private final Duration delay;
  private final @Nullable String deduplicationKey;
  private final boolean resends;

  private ItemOptions(
      int priority, Duration delay, @Nullable String deduplicationKey, boolean resends) {
    this.priority = priority;
    this.delay = delay;
    this.deduplicationKey = deduplicationKey;
    this.resends = resends;
  }

  /** Items with a greater priority are taken first. */
  public ItemOptions withPriority(int priority) {
    return new ItemOptions(priority, delay, deduplicationKey, resends);
  }

  /**
   * Sets the time, from the call of put, during which the item cannot be taken. A negative delay
   * counts as zero, so a deadline may have passed already.
   */
  public ItemOptions withDelay(Duration delay) {
    return new ItemOptions(priority, Arguments.atLeastZero(delay), deduplicationKey, resends);
  }

  /**
   * Makes the put succeed without adding an item if the queue has one with the same key. That item
   * keeps its payload and options. It has the key while it waits, is delayed or is taken. In a full
   * queue, a put that waits behind another one is compared only when its turn comes.
   *
   * <p>If the item with the key is a dead letter, the put replaces it: one transaction deletes the
   * letter with its payload, and adds the new item. That item has an id of its own, and needs room.
   * A letter that is replayed first is not replaced.
   *
   * @throws IllegalArgumentException if the key is empty
   */
  public ItemOptions withDeduplicationKey(String key) {
    if (requireNonNull(key, "key").isEmpty()) {
      throw new IllegalArgumentException("the deduplication key must not be empty");
    }
    return new ItemOptions(priority, delay, key, resends);
  }

  /**
   * Sends the item again if the session ends before the cluster has answered, where the put would
   * fail with {@link io.cornerstone.client.IndeterminateException}. The item keeps its place before
   * later puts, but may be added twice. A put with a timeout ignores this.
   */
  public ItemOptions withResending() {
    return new ItemOptions(priority, delay, deduplicationKey, true);
  }

  boolean resends() {
    return resends;
  }

  /** The priority; 0 by default. */
  public int priority() {
    return priority;
  }

  /** The time during which the item cannot be taken; zero by default. */
  public Duration delay() {
    return delay;
  }

  /** The deduplication key; none by default. */
  public Optional<String> deduplicationKey() {
    return Optional.ofNullable(deduplicationKey);
  }
}

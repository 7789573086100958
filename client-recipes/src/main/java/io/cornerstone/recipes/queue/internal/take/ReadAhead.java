package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import java.time.Duration;
import java.util.List;

/**
 * The items that a consumer reads beyond those for one claim, so that its next claims need no read.
 * Pure; belongs to the executor of {@link Takers}.
 */
sealed interface ReadAhead {
  static ReadAhead of(QueueKeys layout) {
    return layout.isOfTimers() ? new OfTimers() : new None();
  }

  /** How many further items a read asks for. */
  default int size() {
    return 0;
  }

  /** Notes the start of an attempt that reads the queue. */
  default void reading(long startNanos) {}

  /** Returns how many of the candidates a claim may name, if it wants this many. */
  default int links(List<KeyValue> candidates, int wanted) {
    return candidates.size();
  }

  /** Keeps the candidates of a claim that follow the last one that it has won. */
  default void keep(List<KeyValue> candidates, KeyValue lastWon) {}

  /** Returns the items that were kept, if they are recent, and forgets them. */
  default List<KeyValue> take(long nowNanos) {
    return List.of();
  }

  /** A queue reads for each claim, since an item with a higher priority may have come. */
  record None() implements ReadAhead {}

  /**
   * Timers have no priorities. An old read is safe, since a claim skips each item that has changed.
   */
  final class OfTimers implements ReadAhead {
    /**
     * How long claims reuse a read. A longer time would save reads, but slow handlers would be late
     * to see an older timer that has returned from a dead instance.
     */
    private static final long AGE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private List<KeyValue> untried = List.of();
    private long readNanos;

    @Override
    public int size() {
      return ItemStateChange.TIMERS_MAX;
    }

    @Override
    public void reading(long startNanos) {
      readNanos = startNanos;
    }

    @Override
    public int links(List<KeyValue> candidates, int wanted) {
      return wanted;
    }

    /** An item that has returned from a death needs a new read, which may hold it back. */
    @Override
    public void keep(List<KeyValue> candidates, KeyValue lastWon) {
      untried =
          candidates.stream()
              .skip(candidates.indexOf(lastWon) + 1L)
              .takeWhile(item -> DeliveryCount.unreportedIn(item.value()) == 0)
              .toList();
    }

    @Override
    public List<KeyValue> take(long nowNanos) {
      List<KeyValue> kept = untried;
      untried = List.of();
      return nowNanos - readNanos > AGE_NANOS_MAX ? List.of() : kept;
    }
  }
}

package io.cornerstone.recipes.queue.internal.scan;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a consumer knows of the key {@code floor}, whose value is a {@code ready} key with no other
 * below it. Reads start there, since a read walks over all deleted keys of its range until they are
 * compacted. Pure; belongs to the executor of {@code Takers}.
 *
 * <p>Claims raise the floor, on the condition that nothing is below the new one. Each transaction
 * that creates a {@code ready} key lowers the floor to that key. A writer with another key prefix,
 * such as {@code ctl}, may fail to, since the value of the floor lacks the prefix. So a consumer
 * also has a {@link SkippedRangeCheck}, and deletes the floor if that finds keys.
 */
public final class ScanStart {
  /** A consumer tries to raise the floor after it has taken this many items. */
  private static final int ITEMS_PER_RAISE = 64;

  private static final int ITEMS_BEFORE_FIRST_RAISE = 16;

  private final QueueKeys layout;

  private Bytes key;
  private long modRevision; // 0 if the key of the floor does not exist.
  private boolean isWrong; // The last sweep has found keys.

  /** An item that was taken a while ago, so that those before it have probably ended. */
  private @Nullable Bytes target;

  /** Starts high, so that a consumer that takes few items in its life raises the floor too. */
  private int takenSinceRaise = ITEMS_PER_RAISE - ITEMS_BEFORE_FIRST_RAISE;

  public ScanStart(QueueKeys layout) {
    this.layout = layout;
    this.key = layout.allReady().key();
  }

  /** The operation, if any, for a transaction that may create these keys of items. */
  public static List<Op> lower(QueueKeys layout, Stream<Bytes> created) {
    Bytes ready = layout.allReady().key();
    return created.filter(key -> key.startsWith(ready)).min(Comparator.naturalOrder()).stream()
        .<Op>map(least ->
            Op.when(Compare.value(layout.floor(), Relation.GREATER, least))
                .then(Op.put(layout.floor(), least)))
        .toList();
  }

  /** The least {@code ready} key that can exist, as of the last read. */
  public Bytes key() {
    return key;
  }

  /** The writes that a transaction with these moves needs, before it reads the floor. */
  public List<Op> writes(List<ItemStateChange> moves) {
    return isWrong
        ? List.of(Op.delete(layout.floor()))
        : lower(layout, moves.stream().map(ItemStateChange::to));
  }

  /** The least {@code ready} key that can exist according to the stored floor, if there is one. */
  public static Bytes keyOf(QueueKeys layout, Optional<KeyValue> stored) {
    return stored.map(KeyValue::value).filter(layout::isReadyKey).orElse(layout.allReady().key());
  }

  /** Whether the next read deletes the floor. */
  public boolean isWrong() {
    return isWrong;
  }

  /** Takes the floor that a read has returned; returns false if that read began too high. */
  public boolean update(Optional<KeyValue> stored, boolean hasKeysBelow) {
    Bytes used = key;
    isWrong = hasKeysBelow;
    modRevision = stored.map(KeyValue::modRevision).orElse(0L);
    key = keyOf(layout, stored);
    return !isWrong && key.compareTo(used) >= 0;
  }

  /** The operation, if any, that the next claim carries to raise the floor. */
  public List<Op> raise() {
    if (target == null || takenSinceRaise < ITEMS_PER_RAISE || target.compareTo(key) <= 0) {
      return List.of();
    }
    takenSinceRaise = 0;
    return List.of(
        Op.when(
                Compare.modRevision(layout.floor(), Relation.EQUAL, modRevision),
                new Compare.Version(KeyRange.between(key, target), Relation.EQUAL, 0))
            .then(Op.put(layout.floor(), target)));
  }

  /** This consumer has taken the item with a key. */
  public void taken(Bytes item) {
    takenSinceRaise++;
    if (target == null || target.compareTo(key) <= 0 || item.compareTo(target) < 0) {
      target = item;
    }
  }
}

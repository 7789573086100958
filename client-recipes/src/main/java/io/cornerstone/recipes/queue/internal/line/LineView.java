package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetOptions.SortOrder;
import io.cornerstone.client.kv.GetOptions.SortTarget;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a waiting consumer knows of its line: the keys ahead of it, and the zone that follows from
 * them. Pure.
 *
 * <p>Foreign keys in the folder do not count, since they would never leave. If they hide consumers
 * from a read, the rank is too low, which costs events but delays no item.
 */
public final class LineView {
  /** This many consumers at the head of the line watch the queue. */
  public static final int FRONT = 16;

  /** A consumer that has moved up follows the whole line if fewer than this are ahead of it. */
  private static final int NEAR = 2 * FRONT;

  private static final GetOptions NEWEST_FIRST =
      GetOptions.DEFAULT.withSort(SortTarget.CREATE_REVISION, SortOrder.DESCENDING);

  private final Bytes folder;
  private final Bytes own;
  private final long revision;
  private final List<KeyValue> ahead = new ArrayList<>(); // The nearest comes first.
  private final Set<Bytes> behind = new HashSet<>();
  private final boolean isComplete;
  private final boolean hasMovedUp;
  private boolean isRemoved;

  /** Tells what a consumer has to watch. */
  enum Zone {
    /** The consumer watches the queue. */
    FRONT,

    /** The consumer knows all keys ahead, and follows the deletions in the line. */
    NEAR,

    /** The consumer cannot reach the front before one of the {@link #nearest} keys is deleted. */
    FAR
  }

  private LineView(Bytes folder, Bytes own, long revision, List<KeyValue> read, boolean isLater) {
    this.folder = folder;
    this.own = own;
    this.revision = revision;
    read.stream().filter(kv -> isConsumer(kv) && !kv.key().equals(own)).forEach(ahead::add);
    this.isComplete = ahead.size() < (isLater ? NEAR : FRONT);
    this.hasMovedUp = isLater;
    // If the key is not the newest that was read, a restore has brought back an earlier life of it.
    this.isRemoved = isLater && (read.isEmpty() || !read.get(0).key().equals(own));
  }

  /** The read that precedes the creation of the consumer's key, in the same transaction. */
  static Op readAtEntry(Bytes folder) {
    return Op.get(ContenderNames.range(folder), NEWEST_FIRST.withLimit(FRONT));
  }

  /** Takes the result of {@link #readAtEntry}. The caller then passes all changes of the line. */
  static LineView atEntry(Bytes folder, Bytes own, long revision, List<KeyValue> read) {
    return new LineView(folder, own, revision, read, false);
  }

  /** Reads the consumer's key, which has this create revision, and those just ahead of it. */
  static Op readLater(Bytes folder, long createRevision) {
    return Op.get(
        ContenderNames.range(folder),
        NEWEST_FIRST.withCreateRevision(0, createRevision).withLimit(NEAR + 1L));
  }

  /** Takes the result of {@link #readLater}. The caller then passes only deletions. */
  static LineView later(Bytes folder, Bytes own, long revision, List<KeyValue> read) {
    return new LineView(folder, own, revision, read, true);
  }

  private boolean isConsumer(KeyValue kv) {
    return kv.value().isEmpty() && ContenderNames.isContender(folder, kv);
  }

  /** Follows the line. Ignores other keys, and the changes that the read has seen. */
  void apply(List<WatchEvent> events) {
    for (WatchEvent event : events) {
      Bytes key = event.key();
      if (event.modRevision() <= revision || !key.startsWith(folder)) {
        continue;
      }
      switch (event) {
        case WatchEvent.Delete _ -> {
          isRemoved |= key.equals(own);
          behind.remove(key);
          ahead.removeIf(kv -> kv.key().equals(key));
        }
        case WatchEvent.Put put -> {
          if (put.kv().version() == 1 && isConsumer(put.kv())) {
            behind.add(key);
          }
        }
      }
    }
  }

  Zone zone() {
    if (!isComplete) {
      return Zone.FAR;
    }
    return ahead.size() < FRONT ? Zone.FRONT : Zone.NEAR;
  }

  /** The revision of the read. */
  long revision() {
    return revision;
  }

  /** The number of consumers ahead. In the zone {@code FAR}, there may be more. */
  int rank() {
    return ahead.size();
  }

  /** The key of the first consumer in the line, if this one is behind it at the front. */
  Optional<KeyValue> head() {
    boolean isKnown = zone() == Zone.FRONT && !ahead.isEmpty();
    return isKnown ? Optional.of(ahead.getLast()) : Optional.empty();
  }

  /** Whether the key of this consumer is gone. */
  boolean isRemoved() {
    return isRemoved;
  }

  /**
   * Whether consumers may be waiting for a place at the front. One that has moved up does not see
   * who joins, and assumes that.
   */
  boolean isCrowded() {
    return hasMovedUp || ahead.size() + 1 + behind.size() > FRONT;
  }

  /**
   * Whether this consumer is at the front, and may not be the last in the line. One that has moved
   * up does not see who joins, and assumes that others do.
   */
  boolean hasOthersBehind() {
    return zone() == Zone.FRONT && (hasMovedUp || !behind.isEmpty());
  }

  /** Whether this consumer must watch the queue. */
  boolean watchesQueue() {
    return zone() == Zone.FRONT || isBehindOneSession();
  }

  /** The nearest keys may be the whole front, and one death would then leave no watcher. */
  private boolean isBehindOneSession() {
    List<LeaseId> leases = ahead.stream().limit(FRONT).map(KeyValue::lease).distinct().toList();
    return leases.size() == 1 && !leases.get(0).equals(ContenderNames.leaseInName(own));
  }

  /** The keys that a consumer in the zone {@code FAR} watches. */
  List<Bytes> nearest() {
    return ahead.stream().limit(FRONT).map(KeyValue::key).toList();
  }

  /**
   * The operations that remove the nearest consumers ahead from the line; none unless this one
   * watches the queue.
   */
  List<Op> evictions() {
    return ahead.stream()
        .limit(watchesQueue() ? FRONT : 0)
        .map(kv -> removal(kv.key(), kv.createRevision()))
        .toList();
  }

  /** Deletes a key of the line, but spares a consumer that has joined again with the same key. */
  static Op removal(Bytes key, long createRevision) {
    return Op.when(Compare.createRevision(key, Relation.EQUAL, createRevision))
        .then(Op.delete(key));
  }
}

package io.cornerstone.recipes.queue.internal.scan;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a queue that a consumer reads next. It only saves work: {@code Backlog} notices when
 * it is outdated. Pure.
 *
 * @param floor no item is before this key
 * @param from all items before this key were taken
 * @param until the end of the read, since etcd walks over a whole range whatever the limit; null
 *     for the end of the queue
 * @param width how many revisions of puts the end lies behind the last item that was read
 * @param since the deliveries of the items from {@code from} on are newer than this revision
 * @param skipped how many keys from {@code from} on are expected to be taken or foreign
 * @param skipsLater whether the read leaves the delayed items out
 */
public record Cursor(
    Bytes floor,
    Bytes from,
    @Nullable Bytes until,
    long width,
    long since,
    int skipped,
    boolean skipsLater) {

  /**
   * What the {@link #reads} have found at one revision.
   *
   * @param ready the keys under {@code ready} from the cursor on
   * @param recent the deliveries that are newer than {@link #since}
   * @param takenCount the number of all deliveries
   * @param countBefore the number of keys under {@code ready} from the floor up to the cursor
   */
  public record Found(
      long revision, GetResult ready, List<KeyValue> recent, long takenCount, long countBefore) {}

  /** Assumes nothing about the queue from a key on. */
  public static Cursor start(Bytes floor) {
    return new Cursor(floor, floor, null, 1, 0, 0, false);
  }

  /** The reads for a {@code Backlog} with about {@code count} free items. */
  public List<Op> reads(QueueKeys layout, int count) {
    KeyRange ready = layout.allReady();
    GetOptions counted = GetOptions.DEFAULT.withCountOnly();
    List<Op> reads = new ArrayList<>();
    reads.add(
        Op.get(
            KeyRange.between(from, until == null ? ready.rangeEnd() : until),
            GetOptions.DEFAULT.withLimit((long) skipped + count)));
    reads.add(
        Op.get(layout.allTaken(), GetOptions.DEFAULT.withModRevision(since + 1, Long.MAX_VALUE)));
    if (!isAtStart()) {
      reads.add(Op.get(layout.allTaken(), counted));
      reads.add(Op.get(KeyRange.between(floor, from), counted));
    }
    return reads;
  }

  /** Takes the results of {@link #reads} from the front of {@code results}. */
  public Found found(long revision, Iterator<GetResult> results) {
    GetResult ready = results.next();
    List<KeyValue> recent = results.next().kvs();
    long takenCount = isAtStart() ? recent.size() : results.next().count();
    long countBefore = isAtStart() ? 0 : results.next().count();
    return new Found(revision, ready, recent, takenCount, countBefore);
  }

  /** Expects that so many more items are taken. */
  public Cursor skipping(int more) {
    return new Cursor(floor, from, until, width, since, skipped + more, skipsLater);
  }

  /** The cursor for a floor that is the same or higher. */
  public Cursor above(Bytes higher) {
    if (from.compareTo(higher) > 0) {
      return new Cursor(higher, from, until, width, since, skipped, skipsLater);
    }
    Bytes end = until != null && until.compareTo(higher) > 0 ? until : null;
    return new Cursor(higher, higher, end, width, 0, skipped, skipsLater);
  }

  public boolean isAtStart() {
    return from.equals(floor);
  }
}

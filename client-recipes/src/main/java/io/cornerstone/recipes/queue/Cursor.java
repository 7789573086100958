package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Op;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a queue that a consumer reads next. It only saves work: {@link Backlog} notices when
 * it is outdated. Pure.
 *
 * @param from all items before this key were taken
 * @param until the end of the read, since etcd walks over a whole range whatever the limit; null
 *     for the end of the queue
 * @param width how many revisions of puts the end lies behind the last item that was read
 * @param since the deliveries of the items from {@code from} on are newer than this revision
 * @param skipped how many keys from {@code from} on are expected to be taken or foreign
 * @param foreignLater how many foreign keys are expected among the delayed items
 */
record Cursor(
    Bytes from, @Nullable Bytes until, long width, long since, int skipped, int foreignLater) {

  /** Assumes nothing about the queue. */
  static Cursor start(Layout layout) {
    return new Cursor(layout.allReady().key(), null, 1, 0, 0, 0);
  }

  /** The reads for a {@link Backlog} with about {@code count} free items. */
  List<Op> reads(Layout layout, int count, long nowMillis) {
    KeyRange ready = layout.allReady();
    KeyRange later =
        until == null
            ? layout.allLater()
            : KeyRange.between(layout.allLater().key(), layout.later(nowMillis + 1, ""));
    GetOptions counted = GetOptions.DEFAULT.withCountOnly();
    return List.of(
        Op.get(
            KeyRange.between(from, until == null ? ready.rangeEnd() : until),
            GetOptions.DEFAULT.withLimit((long) skipped + count)),
        Op.get(layout.allTaken(), GetOptions.DEFAULT.withModRevision(since + 1, Long.MAX_VALUE)),
        Op.get(later, GetOptions.DEFAULT.withLimit((long) Move.BATCH_MAX + foreignLater)),
        Op.get(layout.allTaken(), counted),
        Op.get(
            isAtStart(layout) ? KeyRange.single(from) : KeyRange.between(ready.key(), from),
            counted));
  }

  /** Expects that so many more items are taken. */
  Cursor skipping(int more) {
    return new Cursor(from, until, width, since, skipped + more, foreignLater);
  }

  boolean isAtStart(Layout layout) {
    return from.equals(layout.allReady().key());
  }
}

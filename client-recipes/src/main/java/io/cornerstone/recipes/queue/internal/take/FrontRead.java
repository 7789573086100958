package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.scan.Cursor;
import io.cornerstone.recipes.queue.internal.scan.DelayedFront;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The transaction in which a consumer reads the front of a queue. Only this type knows the order of
 * its parts. Pure.
 *
 * @param writes come first, so that the reads show their effect
 * @param later null if the delayed items are left out
 * @param wanted about how many free items to read
 * @param sweeps count the keys below the floor
 */
record FrontRead(
    QueueKeys layout,
    List<Op> writes,
    DelayedFront.@Nullable Read later,
    Cursor cursor,
    int wanted,
    List<Op> sweeps) {
  /** What the reads have shown. {@code later} is present if the delayed items were read. */
  record Answer(
      Optional<KeyValue> floor,
      Optional<GetResult> later,
      Cursor.Found front,
      List<GetResult> sweeps) {}

  List<Op> ops() {
    List<Op> ops = new ArrayList<>(writes);
    ops.add(Op.get(layout.floor()));
    if (later != null) {
      ops.add(later.op());
    }
    ops.addAll(cursor.reads(layout, wanted));
    ops.addAll(sweeps);
    return ops;
  }

  /** Takes the results in the order of {@link #ops}. */
  Answer answer(TxnResult result) {
    Iterator<GetResult> reads =
        IntStream.range(writes.size(), result.results().size()).mapToObj(result::get).iterator();
    Optional<KeyValue> floor = reads.next().first();
    Optional<GetResult> delayed = later == null ? Optional.empty() : Optional.of(reads.next());
    Cursor.Found front = cursor.found(result.revision(), reads);
    List<GetResult> swept = new ArrayList<>();
    reads.forEachRemaining(swept::add);
    return new Answer(floor, delayed, front, swept);
  }
}

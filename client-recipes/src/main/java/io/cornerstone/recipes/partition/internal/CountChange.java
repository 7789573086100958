package io.cornerstone.recipes.partition.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.PartitionHold.Conversion;
import io.cornerstone.recipes.internal.layout.CheckpointConversion;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.partition.internal.Generations.Generation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link Generations} for the owners of one session, and converts the checkpoints of
 * another count. If several owners ask at the same time, one does the work for all. This class is
 * thread-safe, and its calls block.
 *
 * <p>A conversion writes the checkpoints of all partitions, so that a later change of the count
 * finds a whole generation. Its last transaction deletes the checkpoints of other counts. Each
 * transaction succeeds only under a hold, and only if no checkpoint was written since the
 * transaction before it. So if several instances convert, only one of them succeeds in each step.
 * Any owner can continue after a crash.
 */
final class CountChange {
  private static final Log LOG = Log.of(CountChange.class);

  /** With the largest checkpoints, a request or a response has 0.8 MB. */
  private static final int BATCH_MAX = 50;

  private final PartitionStore store;
  private final Client client;
  private final PartitionKeys keys;
  private final AtomicReference<@Nullable CompletableFuture<Optional<Generations>>> pending =
      new AtomicReference<>();

  CountChange(PartitionStore store) {
    this.store = store;
    this.client = store.client();
    this.keys = store.keys();
  }

  /**
   * Returns the generations as they were at some time after the claim of the hold. If a conversion
   * is given, the checkpoints of another count are converted first.
   */
  Generations settle(OwnedPartition hold, Optional<Conversion> conversion) {
    while (true) {
      CompletableFuture<Optional<Generations>> own = new ParkingFuture<>();
      CompletableFuture<Optional<Generations>> other = pending.compareAndExchange(null, own);
      if (other == null) {
        return settleForAll(hold, conversion, own);
      }
      Optional<Generations> found =
          Blocking.getUninterruptibly(client, other)
              .filter(known -> known.revision() >= hold.fencingToken())
              .filter(known -> conversion.isEmpty() || known.foreignTo(store.count()).isEmpty());
      if (found.isPresent()) {
        return found.get();
      }
    }
  }

  private Generations settleForAll(
      OwnedPartition hold,
      Optional<Conversion> conversion,
      CompletableFuture<Optional<Generations>> result) {
    try {
      Generations known = read();
      while (conversion.isPresent() && known.foreignTo(store.count()).isPresent()) {
        convert(hold, conversion.get(), known);
        known = read();
      }
      pending.set(null);
      result.complete(Optional.of(known));
      return known;
    } catch (Throwable e) {
      pending.set(null);
      if (e instanceof HoldLostException) {
        result.complete(Optional.empty()); // The other holds may be fine.
      } else {
        result.completeExceptionally(e);
      }
      throw e;
    }
  }

  private Generations read() {
    TxnResult found =
        Blocking.getUninterruptibly(
            client,
            client
                .txn()
                .then(
                    Op.get(keys.checkpoints(), GetOptions.DEFAULT.withKeysOnly()),
                    Op.get(keys.conversionKey()))
                .commit());
    return Generations.of(keys, found.get(0).kvs(), found.get(1).first(), found.revision());
  }

  /**
   * Converts the current checkpoints to our count. The call returns early if another owner has
   * written meanwhile.
   */
  private void convert(OwnedPartition hold, Conversion conversion, Generations known) {
    int count = store.count();
    Generation source = known.foreignTo(count).orElseThrow();
    Map<Integer, Bytes> earlier = valuesOf(source, known.revision());
    long revision = known.revision();
    int next =
        known
            .unfinished()
            .filter(open -> open.to() == count)
            .map(CheckpointConversion::next)
            .orElse(0);
    while (next < count) {
      List<Op> writes = new ArrayList<>();
      for (; next < count && writes.size() < BATCH_MAX; next++) {
        Bytes key = keys.checkpointKey(count, next);
        Optional<Bytes> value = apply(conversion, next, source, earlier);
        writes.add(value.isPresent() ? Op.put(key, value.get()) : Op.delete(key));
      }
      if (next < count) {
        writes.add(
            Op.put(
                keys.conversionKey(),
                new CheckpointConversion(source.count(), source.since(), count, next).encode()));
      } else {
        keys.checkpointsWithOtherCount(count).forEach(range -> writes.add(Op.delete(range)));
      }
      Op step = Op.when(isUnchanged(source, revision)).then(writes);
      TxnResult result = store.sendGuarded(hold, step, Deadline.ofRequest(client));
      if (!result.nested(0).succeeded()) {
        return;
      }
      revision = result.revision();
    }
    LOG.info(
        "the checkpoints of {} were converted from {} to {} partitions; the earlier ones are in revision {}",
        store.name(),
        source.count(),
        count,
        known.revision());
  }

  /**
   * Returns the conditions that no other owner has written. A conversion to empty checkpoints only
   * deletes keys, which no revision shows. So the conditions also require that the source exists.
   */
  private Compare[] isUnchanged(Generation source, long revision) {
    return new Compare[] {
      new Compare.ModRevision(keys.checkpoints(), Relation.LESS, revision + 1),
      Compare.exists(keys.checkpointKey(source.count(), Collections.min(source.partitions())))
    };
  }

  /** Converts the checkpoint of one partition, and does not store the result. */
  Optional<Bytes> convertOne(
      Conversion conversion, int partition, Generation source, long revision) {
    return apply(conversion, partition, source, valuesOf(source, revision));
  }

  private static Optional<Bytes> apply(
      Conversion conversion, int partition, Generation source, Map<Integer, Bytes> earlier) {
    Optional<Bytes> value =
        requireNonNull(
            conversion.convert(partition, source.count(), earlier), "the converted checkpoint");
    value.ifPresent(Checkpoint::requireSmall);
    return value;
  }

  private Map<Integer, Bytes> valuesOf(Generation source, long revision) {
    Map<Integer, Bytes> values = new TreeMap<>();
    for (int from = 0; from < source.count(); from += BATCH_MAX) {
      KeyRange batch =
          KeyRange.between(
              keys.checkpointKey(source.count(), from),
              keys.checkpointKey(source.count(), from + BATCH_MAX));
      GetResult found =
          Blocking.getUninterruptibly(
              client, client.kv().get(batch, GetOptions.DEFAULT.withRevision(revision)));
      found
          .kvs()
          .forEach(kv ->
              keys.checkpoint(kv)
                  .filter(saved -> source.partitions().contains(saved.partition()))
                  .ifPresent(saved -> values.put(saved.partition(), kv.value())));
    }
    return Collections.unmodifiableMap(values);
  }
}

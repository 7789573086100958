package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.LastingData;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.PartitionHold.Conversion;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import io.cornerstone.recipes.partition.internal.Generations.Generation;
import java.util.Optional;

/** The checkpoint of a partition, as its owner has read or written it last. Thread-safe. */
public final class Checkpoint {
  private static final int BYTES_MAX = 16 * 1024;

  private final PartitionStore store;
  private final Client client;
  private final CountChange countChange;
  private final Bytes key;

  /** Admits one thread at a time, since each write would make all the others start again. */
  private final FairGate writers = new FairGate(1);

  private volatile Version known;

  /** This is true if there were checkpoints for another count when the partition was claimed. */
  private volatile boolean mayBeOutdated;

  private record Version(Optional<Bytes> value, long modRevision) {
    static Version of(Optional<KeyValue> stored) {
      return new Version(stored.map(KeyValue::value), stored.map(KeyValue::modRevision).orElse(0L));
    }
  }

  Checkpoint(PartitionStore store, PartitionStore.Claimed claimed, CountChange countChange) {
    this.store = store;
    this.client = store.client();
    this.countChange = countChange;
    this.key = store.keys().checkpointKey(store.count(), claimed.owner().partition());
    this.known = Version.of(claimed.checkpoint());
    this.mayBeOutdated = claimed.hasOtherCheckpoints();
  }

  /**
   * Returns the checkpoint. The call throws if the current checkpoints belong to another count and
   * the user has given no conversion. No result would be right then: those checkpoints describe
   * other partitions, an older one is outdated, and an empty one would repeat all work.
   */
  public Optional<Bytes> value(OwnedPartition hold, Optional<Conversion> conversion) {
    if (mayBeOutdated) {
      Version before = known;
      Version current = readCurrent(hold, conversion);
      if (known.equals(before)) { // Another thread of the work may have saved meanwhile.
        known = current;
      }
      mayBeOutdated = false;
    }
    return known.value();
  }

  private Version readCurrent(OwnedPartition hold, Optional<Conversion> conversion) {
    Txn check =
        client
            .txn()
            .when(store.otherCheckpointsAreBefore(Math.max(1, known.modRevision())))
            .then(Op.get(key));
    TxnResult result = Blocking.getUninterruptibly(client, check.commit());
    if (result.succeeded()) {
      return Version.of(result.get(0).first());
    }
    Generations all = countChange.settle(hold, conversion);
    Optional<Generation> foreign = all.foreignTo(store.count());
    if (foreign.isPresent()) {
      throw notConverted(foreign.get());
    }
    Version stored = Version.of(Blocking.getUninterruptibly(client, client.kv().get(key)).first());
    if (all.current().filter(own -> own.partitions().contains(hold.partition())).isPresent()) {
      return stored;
    } else if (all.earlier().isEmpty()) {
      return new Version(Optional.empty(), stored.modRevision());
    }
    // Other partitions have saved without a conversion, or an operator has written their keys.
    Generation source = all.earlier().get();
    Conversion given = conversion.orElseThrow(() -> notConverted(source));
    return new Version(
        countChange.convertOne(given, hold.partition(), source, all.revision()),
        stored.modRevision());
  }

  private IllegalStateException notConverted(Generation source) {
    return new IllegalStateException(
        Printable.of(
            ("the checkpoints of %s are for another count of partitions: %d, not %d. Pass a conversion to"
                    + " hold.checkpointOrConvert, such as PartitionHold.Conversion.START_EMPTY; or go back to that count;"
                    + " or delete the keys under %s to start without checkpoints")
                .formatted(
                    store.name(),
                    source.count(),
                    store.count(),
                    store.keys().checkpoints().key().utf8())));
  }

  public static void requireSmall(Bytes value) {
    if (value.size() > BYTES_MAX) {
      throw new IllegalArgumentException(
          "a checkpoint has at most %d bytes, not %d; store larger state with hold.write"
              .formatted(BYTES_MAX, value.size()));
    }
  }

  /** Stores a value under a hold. Repeats the request for one call timeout, also if interrupted. */
  public void save(OwnedPartition hold, Bytes value) {
    LastingData.of(client).noteUse("the checkpoints of", store.name());
    requireSmall(value);
    boolean _ = Blocking.getUninterruptibly(client, writers.enter());
    try {
      write(hold, value);
    } finally {
      writers.leave();
    }
  }

  private void write(OwnedPartition hold, Bytes value) {
    Deadline deadline = Deadline.ofRequest(client);
    do {
      // The condition keeps a delayed duplicate of this put from overwriting a later value.
      Op put =
          Op.when(Compare.modRevision(key, Relation.EQUAL, known.modRevision()))
              .then(Op.put(key, value))
              .otherwise(Op.get(key));
      TxnResult result = store.sendGuarded(hold, put, deadline);
      known =
          result.nested(0).succeeded()
              ? new Version(Optional.of(value), result.revision())
              : Version.of(result.nested(0).get(0).first());
    } while (!known.value().equals(Optional.of(value)));
    mayBeOutdated = false;
  }
}

package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Owner;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.Retry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The transactions that change owners and members. Each can be repeated.
 *
 * @param patience is how long work may take to stop, before a warning is logged
 */
record PartitionStore(
    Client client, String name, PartitionKeys keys, int count, Duration patience) {
  /**
   * A server allows 128 operations, nested ones included. With the largest checkpoints, the
   * response to a claim has 1.6 MB.
   */
  static final int BATCH_MAX = 100;

  /** Has the owner of a partition after a claim, and the checkpoint at that moment. */
  record Claimed(Owner owner, Optional<KeyValue> checkpoint, boolean hasOtherCheckpoints) {}

  /**
   * Takes those partitions that are free. The transaction has no effect once the member has left,
   * so a request that arrives late does no harm.
   */
  Txn claim(Member member, List<Integer> partitions) {
    Bytes value = PartitionKeys.ownerValue(member.instance());
    PutOptions leased = PutOptions.DEFAULT.withLease(member.lease());
    return client
        .txn()
        .when(isPresent(member))
        .when(areEmpty(keys.ownersWithOtherCount(count)))
        .then(
            partitions.stream()
                .map(partition -> {
                  Bytes key = keys.ownerKey(count, partition);
                  Op checkpoint = Op.get(keys.checkpointKey(count, partition));
                  return Op.when(Compare.missing(key))
                      .then(checkpoint, Op.put(key, value, leased))
                      .otherwise(checkpoint, Op.get(key));
                })
                .toList())
        .then(Op.when().when(hasOnlyOwnCheckpoints()));
  }

  /** Reads the result of a {@link #claim} whose conditions held. */
  List<Claimed> claimed(Member member, List<Integer> partitions, TxnResult result) {
    boolean hasOtherCheckpoints = !result.nested(partitions.size()).succeeded();
    return IntStream.range(0, partitions.size())
        .mapToObj(index -> {
          TxnResult one = result.nested(index);
          Owner owner =
              one.succeeded()
                  ? new Owner(count, partitions.get(index), member.lease(), result.revision())
                  : one.get(1).first().flatMap(keys::owner).orElseThrow();
          return new Claimed(owner, one.get(0).first(), hasOtherCheckpoints);
        })
        .toList();
  }

  /** Deletes the keys of owners, and never those of their successors. */
  Txn release(List<Owner> owners) {
    return client
        .txn()
        .then(
            owners.stream()
                .map(owner -> Op.when().when(isPresent(owner)).then(Op.delete(keyOf(owner))))
                .toList());
  }

  /** Deletes the key of a member, if a partition is still free. */
  Txn evict(Member member, int partition) {
    return client
        .txn()
        .when(isPresent(member), Compare.missing(keys.ownerKey(count, partition)))
        .then(Op.delete(member.key()));
  }

  /** Returns the conditions that there is no checkpoint of another count. */
  private List<Compare> hasOnlyOwnCheckpoints() {
    return areEmpty(keys.checkpointsWithOtherCount(count));
  }

  /**
   * Returns the conditions that no other count has saved a checkpoint at this revision or later.
   */
  List<Compare> otherCheckpointsAreBefore(long revision) {
    return keys.checkpointsWithOtherCount(count).stream()
        .<Compare>map(range -> new Compare.ModRevision(range, Relation.LESS, revision))
        .toList();
  }

  /** Writes checkpoints under a hold. Repeats the request until a deadline, also if interrupted. */
  TxnResult sendGuarded(OwnedPartition hold, Op write, Deadline deadline) {
    if (hold.isLost()) {
      throw notSaved(hold);
    }
    Txn txn = client.txn().guardedBy(hold).then(write);
    Outcome<TxnResult> outcome =
        Blocking.getUninterruptibly(
            client, Retry.outcome(client, txn::commit, failure -> deadline.leftNanos() == 0));
    if (outcome instanceof Outcome.Answered<TxnResult> answered
        && answered.response().succeeded()) {
      return answered.response();
    }
    if (outcome.doubt() != null) {
      throw outcome.doubt();
    }
    throw switch (outcome) {
      case Outcome.Answered<TxnResult> _ -> notSaved(hold);
      case Outcome.Failed<TxnResult> failed -> Blocking.unchecked(failed.cause());
    };
  }

  private HoldLostException notSaved(OwnedPartition hold) {
    return new HoldLostException(
        "the checkpoint was not saved, because the hold has ended: "
            + keys.checkpointKey(count, hold.partition()));
  }

  private static List<Compare> areEmpty(List<KeyRange> ranges) {
    return ranges.stream()
        .<Compare>map(range -> new Compare.CreateRevision(range, Relation.EQUAL, 0))
        .toList();
  }

  Bytes keyOf(Owner owner) {
    return keys.ownerKey(count, owner.partition());
  }

  List<Compare> isPresent(Owner owner) {
    Bytes key = keyOf(owner);
    return List.of(
        Compare.createRevision(key, Relation.EQUAL, owner.fencingToken()),
        Compare.lease(key, Relation.EQUAL, owner.lease()));
  }

  private static Compare isPresent(Member member) {
    return Compare.createRevision(member.key(), Relation.EQUAL, member.createRevision());
  }
}

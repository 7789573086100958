package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.contention.Predecessors.Request;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import java.util.Optional;

/**
 * The number of a contender's predecessors, found without reading them. Pure.
 *
 * <p>etcd counts a range before it applies revision filters. So the number is that of all keys in
 * the queue, less the keys from the contender's own on, which are read. A comparison over the whole
 * range shows that each key is a rival; see {@link QueueRule#isIdentifiedByValue}. Another key in
 * the range could only make the number too great, so it never admits a contender too early.
 */
final class PredecessorCount {
  private final int room;
  private final long createRevision;
  private final long readAt;
  private long older;

  /**
   * @param counted the result of {@link #read}, which has succeeded
   */
  PredecessorCount(Request request, TxnResult counted) {
    this.room = request.room();
    this.createRevision = request.createRevision();
    this.readAt = counted.revision();
    this.older = counted.get(1).count() - (createRevision == 0 ? 0 : counted.get(2).kvs().size());
  }

  /**
   * Adds the reads to a transaction that has one operation in each branch. It does not succeed if
   * the queue is empty or has a key that may be no rival.
   */
  static Txn read(Txn txn, Request request) {
    QueueRule rule = request.queue();
    long createRevision = request.createRevision();
    Txn all =
        txn.when(new Compare.Value(rule.rivals(), Relation.EQUAL, rule.value()))
            .when(new Compare.Lease(rule.rivals(), Relation.NOT_EQUAL, LeaseId.NONE))
            .then(Op.get(rule.rivals(), GetOptions.DEFAULT.withCountOnly()));
    GetOptions newer = GetOptions.DEFAULT.withKeysOnly().withCreateRevision(createRevision, 0);
    return createRevision == 0 ? all : all.then(Op.get(rule.rivals(), newer));
  }

  /** Whether the predecessors leave room. */
  boolean areFewEnough() {
    return older <= room;
  }

  /** The revision of the count. */
  long readAt() {
    return readAt;
  }

  /**
   * Takes a deletion after {@link #readAt} into account.
   *
   * @return false if the event does not show the age of the key, as after a compaction
   */
  boolean remove(WatchEvent deletion) {
    Optional<KeyValue> deleted = deletion.prevKv();
    if (deleted.isPresent() && deleted.get().createRevision() < createRevision) {
      older--;
    }
    return deleted.isPresent();
  }
}

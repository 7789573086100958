package io.cornerstone.recipes.sync.internal.barrier;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.Contenders;
import io.cornerstone.recipes.internal.ephemeral.RefusedDeletion;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The key of a member in one round of a double barrier, and the transactions that depend on it.
 * Each is repeated until it is answered, and a delayed copy of it does no harm.
 *
 * <p>The write of the mark and a withdrawal exclude each other, so the cluster decides for all
 * members. A withdrawal requires that the round has no mark. The mark requires that no counted
 * member has withdrawn, but a transaction has room for only 128 conditions. So the count writes one
 * key, the <i>tally</i>, which each withdrawal deletes, and which the mark requires.
 */
final class MemberKey {
  /** What the cluster has answered about this member. */
  sealed interface Standing {}

  /** The key exists, and the round has its mark. */
  record Inside(long markedAt) implements Standing {}

  /** All members were there after the tally was written at this revision. */
  record Complete(long talliedAt) implements Standing {}

  enum Outside implements Standing {
    TOO_FEW,
    /** A member has withdrawn since the count. */
    COUNT_AGAIN,
    KEY_GONE
  }

  /** What the deletion of the key has found. */
  enum Departure {
    /** The mark was deleted with the key. */
    LAST,
    /** Other members may still be inside. */
    NOT_LAST,
    /** The key may have been gone before. */
    UNCONFIRMED
  }

  /** As long as the other recipes allow for a delayed request. */
  private static final Duration TOMBSTONE_LIFETIME = Duration.ofHours(2);

  private final Session session;
  private final Client client;
  private final Bytes prefix;
  private final Bytes mark;
  private final Bytes tally;
  private final ContenderKey place;

  /** Refuses a delayed request that would create the key again after its deletion. */
  private final Bytes tombstone;

  private volatile boolean isCreationInDoubt;
  private volatile long createdAt; // 0 while no key is known to exist.

  MemberKey(Session session, String name) {
    this.session = session;
    this.client = session.client();
    this.prefix = Bytes.of(name + "/");
    this.mark = prefix.concat(Bytes.of(KeyParts.COMPLETE));
    this.tally = prefix.concat(Bytes.of(KeyParts.TALLY));
    this.place = new ContenderKey(session, prefix, new Subject(RecipeKind.DOUBLE_BARRIER, name));
    String suffix = place.key().substring(prefix.size()).utf8();
    this.tombstone = prefix.concat(Bytes.of(KeyParts.tombstone(suffix)));
  }

  Bytes prefix() {
    return prefix;
  }

  Bytes mark() {
    return mark;
  }

  long createdAt() {
    return createdAt;
  }

  /**
   * Creates the key, and returns whether this member may be the last one.
   *
   * @param isUnwanted ends the attempts, unless one may have created the key: others can count it
   */
  CompletableFuture<Boolean> create(int members, BooleanSupplier isUnwanted) {
    Op count = Op.get(ContenderNames.range(prefix), GetOptions.DEFAULT.withCountOnly());
    return place
        .enterUnless(
            tombstone,
            List.of(count),
            failure -> {
              if (failure instanceof IndeterminateException) {
                isCreationInDoubt = true;
              }
              return isSessionOver() || (isUnwanted.getAsBoolean() && !isCreationInDoubt);
            })
        .thenApply(entry -> {
          createdAt = ContenderKey.createRevision(entry);
          return !entry.succeeded() || entry.get(0).count() + 1 >= members;
        });
  }

  /** Writes the tally, and counts the members. */
  CompletableFuture<Standing> count(int members) {
    Txn txn =
        whileUnmarked().then(Contenders.firstPage(prefix), Op.put(tally, Bytes.EMPTY, leased()));
    return Retry.untilAnswered(
        client,
        () -> txn.commit().thenCompose(result -> counted(result, members)),
        failure -> isSessionOver());
  }

  private CompletableFuture<Standing> counted(TxnResult result, int members) {
    if (!result.succeeded()) {
      return ParkingFuture.completedFuture(standingAfter(result));
    }
    return Contenders.readRest(client, prefix, result.get(0), KeyValue::key)
        .thenApply(
            all -> all.size() >= members ? new Complete(result.revision()) : Outside.TOO_FEW);
  }

  /** Writes the mark, unless a member has withdrawn since the count. */
  CompletableFuture<Standing> putMark(Complete count) {
    Txn txn =
        whileUnmarked()
            .when(
                Compare.exists(tally),
                Compare.createRevision(tally, Relation.LESS, count.talliedAt() + 1))
            .then(Op.put(mark, Bytes.EMPTY), Op.delete(tally));
    return send(txn)
        .thenApply(put -> put.succeeded() ? new Inside(put.revision()) : standingAfter(put));
  }

  /** Checks that the key still exists, and so belongs to the round of a mark that was seen. */
  CompletableFuture<Standing> confirm(long markedAt) {
    return Retry.untilAnswered(client, () -> client.kv().get(place.key()), e -> isSessionOver())
        .thenApply(read -> hasKey(read) ? new Inside(markedAt) : Outside.KEY_GONE);
  }

  /** Deletes the key, unless the round has its mark. */
  CompletableFuture<Standing> withdraw() {
    return delete(whileUnmarked().then(deletions()))
        .thenApply(result -> result.succeeded() ? Outside.KEY_GONE : standingAfter(result));
  }

  /**
   * Deletes the key in any case, and with it the mark if no other member is left.
   *
   * @param markedAt 0 if this member has not entered
   */
  CompletableFuture<Departure> leave(long markedAt) {
    if (isCreationInDoubt) {
      deleteTombstoneLater();
    }
    if (createdAt == 0 || isSessionOver()) {
      return deleteAlone();
    }
    // The key of a member has a lease, and the mark has none.
    KeyRange all = ContenderNames.range(prefix);
    Bytes afterOwn = place.key().concat(Bytes.of(new byte[1]));
    Op deleteMark =
        Op.when(
                hasNoLease(KeyRange.between(all.key(), place.key())),
                hasNoLease(KeyRange.between(afterOwn, all.rangeEnd())),
                Compare.modRevision(mark, Relation.EQUAL, markedAt))
            .then(Op.delete(mark));
    return delete(client.txn().when(keyExists()).then(deleteMark).then(deletions()))
        .handle((result, refusal) ->
            refusal == null && result.succeeded()
                ? ParkingFuture.completedFuture(
                    result.nested(0).succeeded() ? Departure.LAST : Departure.NOT_LAST)
                : deleteAlone())
        .thenCompose(departure -> departure);
  }

  /** Deletes the mark of a round whose members have all left, if it still exists. */
  CompletableFuture<TxnResult> deleteMark(long markedAt) {
    return send(
        client
            .txn()
            .when(Compare.modRevision(mark, Relation.EQUAL, markedAt))
            .then(Op.delete(mark)));
  }

  /**
   * Deletes what is left of the key and its note, and goes on trying after a refusal. A key that
   * stayed would count as a member in all later rounds.
   */
  private CompletableFuture<Departure> deleteAlone() {
    return place
        .remove()
        .whenComplete((existed, refusal) -> {
          if (refusal != null) {
            RefusedDeletion.repeat(session, place.key(), place::remove);
          }
        })
        .thenApply(existed -> Departure.UNCONFIRMED);
  }

  /** Otherwise, a session that lives for months would collect tombstones. */
  private void deleteTombstoneLater() {
    CompletableFuture<Void> due = new ParkingFuture<>();
    Registration sessionEnd = session.onEnded(last -> due.cancel(false));
    Timeouts.complete(client, due, null, TOMBSTONE_LIFETIME);
    var _ =
        due.whenComplete((done, cancelled) -> sessionEnd.close())
            .thenCompose(done -> send(client.txn().then(Op.delete(tombstone))));
  }

  /** Frees the name of a key that was never created. */
  void discard() {
    place.abandon();
  }

  private CompletableFuture<TxnResult> delete(Txn txn) {
    return send(txn)
        .thenApply(result -> {
          if (result.succeeded()) {
            createdAt = 0;
            place.deletedByCaller();
          }
          return result;
        });
  }

  private List<Op> deletions() {
    List<Op> ops = new ArrayList<>(place.deletions());
    ops.add(Op.delete(tally));
    if (isCreationInDoubt) {
      ops.add(Op.put(tombstone, Bytes.EMPTY, leased()));
    }
    return ops;
  }

  /** A mark that is older than the key is left over from an earlier round. */
  private Txn whileUnmarked() {
    return client
        .txn()
        .when(keyExists(), Compare.modRevision(mark, Relation.LESS, createdAt))
        .otherwise(Op.get(place.key()), Op.get(mark));
  }

  /** Reads the answer to a transaction of {@link #whileUnmarked} whose conditions have failed. */
  private Standing standingAfter(TxnResult failed) {
    if (!hasKey(failed.get(0))) {
      return Outside.KEY_GONE;
    }
    long markedAt = failed.get(1).first().map(KeyValue::modRevision).orElse(0L);
    return markedAt > createdAt ? new Inside(markedAt) : Outside.COUNT_AGAIN;
  }

  private boolean hasKey(GetResult read) {
    return read.first().filter(kv -> kv.createRevision() == createdAt).isPresent();
  }

  private Compare keyExists() {
    return Compare.createRevision(place.key(), Relation.EQUAL, createdAt);
  }

  private static Compare hasNoLease(KeyRange range) {
    return new Compare.Lease(range, Relation.EQUAL, LeaseId.NONE);
  }

  private PutOptions leased() {
    return PutOptions.DEFAULT.withLease(session.leaseId());
  }

  private CompletableFuture<TxnResult> send(Txn txn) {
    return Retry.untilAnswered(client, txn::commit, failure -> isSessionOver());
  }

  private boolean isSessionOver() {
    return session.state().isFinal();
  }
}

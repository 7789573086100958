package io.cornerstone.client.stm;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.stm.SnapshotReader;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Guard;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The request that ends an attempt. Each guard encloses the rest as a nested transaction, so one
 * answer tells a lost guard from a conflict.
 */
final class Commit {
  private static final int DEFAULT_OPS_MAX = 128;

  private final List<Guard> guards;
  private final Op.Nested request;
  private final int guardOps;
  private final int conditions;
  private final int writes;

  Commit(List<Guard> guards, List<Compare> compares, List<Op> ops) {
    Op.Nested nested = new Op.Nested(compares, ops, List.of());
    int count = 0;
    for (int i = guards.size() - 1; i >= 0; i--) {
      nested = new Op.Nested(comparesOf(guards.get(i)), List.of(nested), List.of());
      count += Math.max(1, nested.compares().size()); // Each level counts its longest list.
    }
    this.guards = guards;
    this.request = nested;
    this.guardOps = count;
    this.conditions = compares.size();
    this.writes = ops.size();
  }

  static List<Compare> comparesOf(Guard guard) {
    return guard.compares().stream().<Compare>map(Compare.Absolute::new).toList();
  }

  CompletableFuture<TxnResult> send(Keyspace keyspace) {
    return keyspace.txn().when(request.compares()).then(request.then()).commit();
  }

  /** Returns false for a conflict. Throws the refusal of a guard that no longer holds. */
  boolean hasSucceeded(TxnResult answer) {
    TxnResult level = answer;
    for (Guard guard : guards) {
      if (!level.succeeded()) {
        throw guard.newRefusal();
      }
      level = level.nested(0);
    }
    return level.succeeded();
  }

  /** Adds the numbers and the remedy to the refusal of a commit that is too large. */
  Throwable explain(Throwable failure) {
    if (!SnapshotReader.hasTooManyOps(failure)) {
      return failure;
    }
    EtcdException refused = (EtcdException) Completions.unwrap(failure);
    String message =
        refused.getMessage()
            + ": the commit has "
            + conditions
            + " conditions and "
            + writes
            + " writes, and a server allows "
            + DEFAULT_OPS_MAX
            + " of each by default"
            + (guards.isEmpty()
                ? ""
                : ", of which the guards leave " + Math.max(0, DEFAULT_OPS_MAX - guardOps))
            + ". Each key that the body reads,"
            + " also in a range, needs a condition. Split the transaction, use Isolation.SNAPSHOT"
            + " to check only the written keys, or raise the server's --max-txn-ops";
    return new EtcdException(refused.code(), EtcdError.TOO_MANY_OPS, message).initCause(refused);
  }
}

package io.cornerstone.client.internal.prefix;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A transaction of a namespace that guards cannot leave: their keys get the prefix too. */
public record ConfinedTxn(Txn txn) implements Txn {
  @Override
  public Txn when(List<? extends Compare> compares) {
    return new ConfinedTxn(txn.when(confineCompares(requireNonNull(compares, "compares"))));
  }

  @Override
  public Txn then(List<? extends Op> ops) {
    return new ConfinedTxn(txn.then(confineOps(requireNonNull(ops, "ops"))));
  }

  @Override
  public Txn otherwise(List<? extends Op> ops) {
    return new ConfinedTxn(txn.otherwise(confineOps(requireNonNull(ops, "ops"))));
  }

  @Override
  public Txn withTimeout(Duration timeout) {
    return new ConfinedTxn(txn.withTimeout(timeout));
  }

  @Override
  public CompletableFuture<TxnResult> commit() {
    return txn.commit();
  }

  private static List<Compare> confineCompares(List<? extends Compare> compares) {
    return compares.stream().map(ConfinedTxn::confine).toList();
  }

  private static List<Op> confineOps(List<? extends Op> ops) {
    return ops.stream().map(ConfinedTxn::confine).toList();
  }

  private static Compare confine(Compare compare) {
    return compare instanceof Compare.Absolute absolute ? confine(absolute.compare()) : compare;
  }

  private static Op confine(Op op) {
    return op instanceof Op.Nested nested
        ? new Op.Nested(
            confineCompares(nested.compares()),
            confineOps(nested.then()),
            confineOps(nested.otherwise()))
        : op;
  }
}

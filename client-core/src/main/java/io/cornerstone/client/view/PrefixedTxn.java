package io.cornerstone.client.view;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A transaction on keys of a {@link Namespace}. */
record PrefixedTxn(Txn txn, Prefix prefix) implements Txn {
  @Override
  public Txn when(List<? extends Compare> compares) {
    return new PrefixedTxn(
        txn.when(prefix.addToCompares(requireNonNull(compares, "compares"))), prefix);
  }

  @Override
  public Txn then(List<? extends Op> ops) {
    return new PrefixedTxn(txn.then(prefix.addToOps(requireNonNull(ops, "ops"))), prefix);
  }

  @Override
  public Txn otherwise(List<? extends Op> ops) {
    return new PrefixedTxn(txn.otherwise(prefix.addToOps(requireNonNull(ops, "ops"))), prefix);
  }

  @Override
  public Txn withTimeout(Duration timeout) {
    return new PrefixedTxn(txn.withTimeout(timeout), prefix);
  }

  @Override
  public CompletableFuture<TxnResult> commit() {
    return MappedFuture.ofPure(txn.commit(), prefix::strip);
  }
}

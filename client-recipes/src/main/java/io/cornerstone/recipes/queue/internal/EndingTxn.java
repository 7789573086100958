package io.cornerstone.recipes.queue.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.session.Session;
import java.util.concurrent.CompletableFuture;

/** The transaction that ends one delivery or a batch of them. */
public final class EndingTxn {
  private EndingTxn() {}

  /** Sends a transaction that ends deliveries, until it has an answer or the session has ended. */
  public static CompletableFuture<Outcome<TxnResult>> commit(Session session, Op.Nested ending) {
    Client client = session.client();
    Txn txn =
        client.txn().when(ending.compares()).then(ending.then()).otherwise(ending.otherwise());
    return Retry.outcome(client, txn::commit, failure -> session.state().isFinal());
  }

  /** Returns the result of one delivery of a batch, with the header that a nested one can lack. */
  public static TxnResult part(TxnResult batch, int index) {
    TxnResult own = batch.nested(index);
    return new TxnResult(batch.header(), own.succeeded(), own.results());
  }
}

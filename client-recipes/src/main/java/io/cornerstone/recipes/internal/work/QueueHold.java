package io.cornerstone.recipes.internal.work;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A delivery of a queue, with the methods that only our own workers may use. */
public interface QueueHold extends Hold {
  String itemId();

  /**
   * Returns the payload that the claim has read. It is empty if the key of the payload is missing.
   */
  Optional<Bytes> body();

  /**
   * Reports that the attempt has failed, so that this process lets other consumers go first. Giving
   * the item back reports that by itself.
   */
  void reportFailure();

  boolean hasSessionEnded();

  /** Returns the count that the item had before this delivery. */
  DeliveryCount countBefore();

  /**
   * Returns the item to its place, and does not count the delivery. It first stops the work of
   * other threads, as a release does.
   */
  CompletableFuture<?> undo();

  /**
   * Takes the count of this delivery back, and keeps the item taken. So the item returns uncounted
   * if the session ends first. Does not wait, and has no effect once the delivery has ended.
   */
  void uncount();

  /**
   * Keeps the workers of this process from taking the item in a later session, until the result is
   * closed.
   */
  Registration beginRun();

  /** Lets other items whose process has died run beside this one, although it is still taken. */
  void endSeparation();

  /**
   * Announces that the caller will delete the key of this delivery in a transaction of its own.
   * That deletion is then not reported to the listeners as a loss of the hold.
   */
  void expectDeletion();

  /**
   * Sends that transaction, until it has an answer or the session has ended. With a prefetch, it
   * may share a request with others.
   */
  CompletableFuture<Outcome<TxnResult>> commitEnd(Op.Nested txn);

  /** Ends the delivery without a request, after the key of the delivery has been deleted. */
  CompletableFuture<?> forget();
}

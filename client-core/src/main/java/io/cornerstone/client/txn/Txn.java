package io.cornerstone.client.txn;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One atomic request: if all conditions hold, the operations of {@code then} run, otherwise those
 * of {@code otherwise}. All writes have the same revision.
 *
 * <pre>{@code
 * TxnResult result =
 *     client.txn()
 *         .when(Compare.missing(key))
 *         .then(Op.put(key, value))
 *         .otherwise(Op.get(key))
 *         .commit()
 *         .join();
 * }</pre>
 *
 * <p>A branch can contain further conditions: see {@link Op#when}.
 *
 * <p>Immutable: each method returns a new transaction.
 */
public interface Txn {
  /** Adds conditions; all must hold. */
  default Txn when(Compare... compares) {
    return when(List.of(requireNonNull(compares, "compares")));
  }

  /** Adds conditions; all must hold. */
  Txn when(List<? extends Compare> compares);

  /** Adds the conditions of a guard. Their keys are keys of the whole store in every view. */
  default Txn guardedBy(Guard guard) {
    return when(
        requireNonNull(guard, "guard").compares().stream().map(Compare.Absolute::new).toList());
  }

  /** Adds operations that run if all conditions hold. */
  default Txn then(Op... ops) {
    return then(List.of(requireNonNull(ops, "ops")));
  }

  /** Adds operations that run if all conditions hold. */
  Txn then(List<? extends Op> ops);

  /** Adds operations that run if a condition does not hold. */
  default Txn otherwise(Op... ops) {
    return otherwise(List.of(requireNonNull(ops, "ops")));
  }

  /** Adds operations that run if a condition does not hold. */
  Txn otherwise(List<? extends Op> ops);

  /** The same transaction with another call timeout. */
  Txn withTimeout(Duration timeout);

  /**
   * Sends the transaction. A condition that does not hold is not a failure: see {@link
   * TxnResult#succeeded()}.
   *
   * <p>A transaction without writes is retried like a get. One with writes is sent again only if no
   * server can have applied it. Refused with {@code TOO_MANY_OPS} above the server's limit (128
   * operations by default), and with {@code DUPLICATE_KEY} if a branch writes a key twice. See
   * {@link io.cornerstone.client.Client} for other failures.
   *
   * <p>If the result of a write is too large for the server, the write is applied once, and the
   * client reads the result from the history. So does a plain delete. That needs the permission to
   * read. It fails after a compaction or a restore, with more than 511 nested transactions, or if
   * the endpoint does not show in time that it belongs to the client's cluster. It also fails if no
   * revision has what an operation has seen: a get between two writes to its range, or a delete
   * that overlaps an earlier one. The call then fails with an {@code IndeterminateException} that
   * says {@code the request was applied at revision N}. Do not repeat it.
   */
  CompletableFuture<TxnResult> commit();
}

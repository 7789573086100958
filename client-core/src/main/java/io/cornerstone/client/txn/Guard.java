package io.cornerstone.client.txn;

import java.util.List;

/**
 * A state that must still hold when a transaction runs, such as the ownership of a lock. See {@link
 * Txn#guardedBy}.
 *
 * <p>The keys of a guard are keys of the whole store. Therefore a guard has the same meaning in
 * every view: a lock also guards a transaction of a {@link io.cornerstone.client.view.Namespace}.
 * For a client with a {@linkplain io.cornerstone.client.ClientConfig#withKeyPrefix key prefix}, the
 * whole store is the keys under that prefix.
 */
public interface Guard {
  /** The conditions that hold exactly while the state holds. */
  List<Compare> compares();

  /** Creates the exception for a write that was refused because the state no longer holds. */
  default RuntimeException newRefusal() {
    return new IllegalStateException("nothing was written, because the guard no longer holds");
  }
}

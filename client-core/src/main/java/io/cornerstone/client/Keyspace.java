package io.cornerstone.client;

import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.watch.Watch;
import java.util.concurrent.Executor;

/**
 * Keys and the operations on them. A {@link Client} is the key space of the whole store; the
 * package {@code view} has others, such as a {@link io.cornerstone.client.view.Namespace}. Code
 * that takes a {@code Keyspace} works on all of them.
 *
 * <pre>{@code
 * Keyspace orders = Namespace.of(client, "orders/");
 * orders.kv().put("17", "paid"); // Writes orders/17.
 * }</pre>
 *
 * <p>Views own no resources: they work as long as their client is open, and are not closed.
 * Threads, deadlines and failures are those of the client.
 */
public interface Keyspace {
  /** Get, put, delete, compact. */
  Kv kv();

  /** An empty transaction, to which compares and operations are added. */
  Txn txn();

  /** A watch of all keys, to be narrowed and started. */
  Watch watch();

  /** Grant, keep alive, revoke. Lease ids are those of the cluster in every view. */
  Leases leases();

  /**
   * The executor on which futures complete and listeners run: {@link
   * ClientConfig#callbackExecutor()}, or the client's own pool. Recipes run their steps on it too.
   */
  Executor callbackExecutor();
}

package io.cornerstone.recipes.sync;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.internal.barrier.Lowering;
import java.util.concurrent.CompletableFuture;

/**
 * Makes any number of processes wait until one of them lowers the barrier.
 *
 * <pre>{@code
 * Barrier migration = new Barrier(client, "barriers/migration");
 * migration.raise().join();    // In the process that migrates.
 * migration.await().join();    // In all others: completes when the barrier is lowered.
 * migration.lower().join();
 * }</pre>
 *
 * <p>The barrier is raised while the key with its name exists. If {@link #raise} or {@link #lower}
 * fails with {@link io.cornerstone.client.IndeterminateException}, call it again. Thread-safe.
 */
public final class Barrier {
  private final Client client;
  private final Bytes key;

  /**
   * Creates a barrier object. Sends no request.
   *
   * @param name what the processes agree on; not empty
   */
  public Barrier(Client client, String name) {
    this.client = requireNonNull(client, "client");
    this.key = Bytes.of(Arguments.requireName(name));
  }

  /** Raises the barrier until it is lowered. Idempotent. */
  public CompletableFuture<Void> raise() {
    return raise(LeaseId.NONE);
  }

  /**
   * Raises the barrier until it is lowered or the session ends. If it is already raised, this call
   * replaces the earlier one: the barrier falls with this session alone.
   */
  public CompletableFuture<Void> raise(Session session) {
    return raise(session.leaseId());
  }

  private CompletableFuture<Void> raise(LeaseId lease) {
    return client
        .kv()
        .put(key, Bytes.EMPTY, PutOptions.DEFAULT.withLease(lease))
        .thenAccept(done -> {});
  }

  /** Lowers the barrier: all waiting processes continue. Idempotent. */
  public CompletableFuture<Void> lower() {
    return client.kv().delete(key).thenAccept(done -> {});
  }

  /**
   * Completes when the barrier is lowered, or immediately if it is not raised. Continues to wait
   * after lost connections. To stop waiting, cancel the future or use {@link
   * CompletableFuture#orTimeout}.
   */
  public CompletableFuture<Void> await() {
    Lowering lowering = new Lowering();
    return RangeFollower.await(client, KeyRange.single(key), lowering, lowering::forget);
  }
}

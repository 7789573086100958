package io.cornerstone.recipes.session;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.util.concurrent.CompletableFuture;

/**
 * Revokes a lease whose guaranteed lifetime has passed, so that its keys block nobody. In a
 * restored cluster the lease stays: its keys keep locks closed whose later holders may not have
 * noticed the restore yet.
 */
final class LostLease {
  private final Client client;
  private final KeepAlive keepAlive;
  private final Slot historyCheck = new Slot();
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  private volatile boolean isLeft;

  LostLease(Client client, KeepAlive keepAlive) {
    this.client = client;
    this.keepAlive = keepAlive;
  }

  /**
   * Revokes the lease once its work has had time to stop, and the cluster responds. Call it once at
   * most.
   */
  void revoke() {
    var unused =
        Environment.of(client).leaseWork().stopped(keepAlive.id().value()).thenRun(this::revokeNow);
  }

  private void revokeNow() {
    if (!isLeft) {
      var unused = Retry.outcome(client, this::attempt, failure -> isLeft).thenRun(this::leave);
    }
  }

  private CompletableFuture<Boolean> attempt() {
    CompletableFuture<Boolean> check = keepAlive.isSameHistory();
    historyCheck.put(() -> check.cancel(false));
    return check.thenCompose(
        isSameHistory ->
            isSameHistory && !isLeft
                ? client.leases().revoke(keepAlive.id()).thenApply(header -> true)
                : CompletableFuture.completedFuture(false));
  }

  /** Leaves the lease as it is from now on. */
  void leave() {
    isLeft = true;
    historyCheck.close();
    settled.complete(null);
  }

  /** Completes when no further request follows. Its stages must be short. */
  CompletableFuture<Void> settled() {
    return settled.copy();
  }
}

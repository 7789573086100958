package io.cornerstone.recipes.session;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Revokes a lease whose guaranteed lifetime has passed, so that its keys block nobody. In a
 * restored cluster the lease stays: its keys keep locks closed whose later holders may not have
 * noticed the restore yet.
 */
final class LostLease {
  private static final Duration HANDOVER_MAX = Duration.ofSeconds(1);

  private final Client client;
  private final KeepAlive keepAlive;
  private final Slot historyCheck = new Slot();
  private final CompletableFuture<Void> settled = new ParkingFuture<>();
  private final AtomicReference<@Nullable Consumer<CompletableFuture<Void>>> handover =
      new AtomicReference<>();
  private volatile boolean isLeft;

  LostLease(Client client, KeepAlive keepAlive) {
    this.client = client;
    this.keepAlive = keepAlive;
  }

  /**
   * Sets an action that runs once, when the cluster responds again and the revocation is next. The
   * revocation waits until the action completes its argument, but at most for a second.
   */
  void beforeRevocation(Consumer<CompletableFuture<Void>> action) {
    handover.set(action);
  }

  /**
   * Revokes the lease once its work has had time to stop, and the cluster responds. Call it once at
   * most.
   */
  void revoke() {
    var _ =
        Environment.of(client).leaseWork().stopped(keepAlive.id().value()).thenRun(this::revokeNow);
  }

  private void revokeNow() {
    if (!isLeft) {
      var _ = Retry.outcome(client, this::attempt, failure -> isLeft).thenRun(this::leave);
    }
  }

  private CompletableFuture<Boolean> attempt() {
    CompletableFuture<Boolean> check = keepAlive.isSameHistory();
    historyCheck.put(() -> check.cancel(false));
    return check.thenCompose(isSameHistory ->
        isSameHistory && !isLeft
            ? handOver().thenCompose(done -> sendRevocation())
            : ParkingFuture.completedFuture(false));
  }

  private CompletableFuture<Void> handOver() {
    Consumer<CompletableFuture<Void>> action = handover.getAndSet(null);
    if (action == null) {
      return ParkingFuture.completedFuture(null);
    }
    CompletableFuture<Void> done = new ParkingFuture<>();
    Timeouts.complete(client, done, null, HANDOVER_MAX);
    action.accept(done);
    return done;
  }

  private CompletableFuture<Boolean> sendRevocation() {
    return isLeft
        ? ParkingFuture.completedFuture(false)
        : client.leases().revoke(keepAlive.id()).thenApply(header -> true);
  }

  /** Leaves the lease as it is from now on. */
  void leave() {
    isLeft = true;
    handover.set(null);
    historyCheck.close();
    settled.complete(null);
  }

  /** Completes when no further request follows. Its stages must be short. */
  CompletableFuture<Void> settled() {
    return settled.copy();
  }
}

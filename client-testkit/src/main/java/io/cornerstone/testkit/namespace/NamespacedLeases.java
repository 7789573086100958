package io.cornerstone.testkit.namespace;

import io.cornerstone.client.Header;
import io.cornerstone.client.lease.GrantResult;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.KeepAliveResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseListResult;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.lease.TimeToLiveResult;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The leases of a test. Lists only those that the test has granted.
 *
 * @param granted the leases that the test has granted and not revoked
 */
record NamespacedLeases(Leases leases, Set<LeaseId> granted) implements Leases {
  @Override
  public CompletableFuture<GrantResult> grant(LeaseId id, Duration ttl) {
    return mapped(
        leases.grant(id, ttl),
        result -> {
          granted.add(result.id());
          return result;
        });
  }

  @Override
  public CompletableFuture<KeepAlive> grantAndKeepAlive(Duration ttl, KeepAlive.Listener listener) {
    return mapped(
        leases.grantAndKeepAlive(ttl, listener),
        kept -> {
          granted.add(kept.id());
          return kept;
        });
  }

  @Override
  public CompletableFuture<Header> revoke(LeaseId id) {
    return mapped(
        leases.revoke(id),
        header -> {
          granted.remove(id);
          return header;
        });
  }

  @Override
  public CompletableFuture<LeaseListResult> list() {
    return mapped(
        leases.list(),
        result ->
            new LeaseListResult(
                result.header(), result.leases().stream().filter(granted::contains).toList()));
  }

  @Override
  public CompletableFuture<TimeToLiveResult> timeToLive(LeaseId id, boolean withKeys) {
    return leases.timeToLive(id, withKeys);
  }

  @Override
  public CompletableFuture<KeepAliveResult> keepAliveOnce(LeaseId id) {
    return leases.keepAliveOnce(id);
  }

  @Override
  public KeepAlive keepAlive(LeaseId id, KeepAlive.Listener listener) {
    return leases.keepAlive(id, listener);
  }

  @Override
  public Leases withTimeout(Duration timeout) {
    return new NamespacedLeases(leases.withTimeout(timeout), granted);
  }

  /**
   * Maps the result of a call. Unlike {@code thenApply}, it does not wrap failures, and a
   * cancellation cancels the call.
   */
  private static <T> CompletableFuture<T> mapped(CompletableFuture<T> call, UnaryOperator<T> map) {
    CompletableFuture<T> result = call.newIncompleteFuture();
    var _ =
        call.whenComplete((answer, failure) -> {
          if (failure == null) {
            result.complete(map.apply(answer));
          } else {
            result.completeExceptionally(failure);
          }
        });
    var _ =
        result.whenComplete((answer, failure) -> {
          if (failure != null) {
            call.cancel(false); // Has no effect if the call itself has failed.
          }
        });
    return result;
  }
}

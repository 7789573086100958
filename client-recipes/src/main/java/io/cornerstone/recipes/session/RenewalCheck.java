package io.cornerstone.recipes.session;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Header;
import io.cornerstone.client.lease.KeepAliveResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Refuses a session that could never be renewed. etcd's gRPC proxy renews leases without a login,
 * which a cluster with access control refuses. After six or seven seconds, the proxy answers with
 * the time that is left. Old releases accept it, so one renewal is tried. The proxy's member list,
 * unlike that of a member, has no header.
 *
 * <p>Only an answer shows a refusal. The proxy can drop its answer to an accepted renewal, and the
 * next one comes a third of the TTL later. A new call makes it renew the lease again at once.
 */
final class RenewalCheck {
  /** Longer than the proxy takes to answer a refused renewal, whatever the call timeout is. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  private static final int ATTEMPTS = 3;

  private RenewalCheck() {}

  /** Sends nothing for a client without a login. */
  static CompletableFuture<?> run(Client client, LeaseId lease, Duration ttl) {
    ClientConfig config = client.config();
    if (config.credentials().isEmpty() && config.tokenSupplier().isEmpty()) {
      return ParkingFuture.completedFuture(null);
    }
    return client
        .cluster()
        .memberList()
        .handle((list, failure) -> failure == null && list.header().equals(Header.NONE))
        .thenCompose(isProxy ->
            isProxy ? requireRenewal(client, lease, ttl) : ParkingFuture.completedFuture(null));
  }

  private static CompletableFuture<Void> requireRenewal(
      Client client, LeaseId lease, Duration ttl) {
    return renew(client, lease, ATTEMPTS)
        .handle((renewed, failure) -> {
          if (failure != null && Failures.isUnanswered(failure)) {
            throw Blocking.unchecked(failure);
          }
          if (failure == null && renewed.ttl().orElse(Duration.ZERO).compareTo(ttl) < 0) {
            throw new IllegalStateException(
                "etcd's gRPC proxy does not renew the lease of a session, because it has no"
                    + " login; connect to the members, or through cornerstone grpc-proxy");
          }
          return null;
        });
  }

  private static CompletableFuture<KeepAliveResult> renew(
      Client client, LeaseId lease, int attempts) {
    return client
        .leases()
        .withTimeout(ANSWER_TIMEOUT)
        .keepAliveOnce(lease)
        .exceptionallyCompose(failure ->
            Failures.isUnanswered(failure) && attempts > 1
                ? renew(client, lease, attempts - 1)
                : ParkingFuture.failedFuture(failure));
  }
}

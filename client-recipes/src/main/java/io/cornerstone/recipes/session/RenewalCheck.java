package io.cornerstone.recipes.session;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Header;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Refuses a session that could never be renewed. etcd's gRPC proxy renews leases without a login,
 * which a cluster with access control refuses. After five seconds, the proxy answers with the time
 * that is left. Old releases accept it, so one renewal is tried. The proxy's member list, unlike
 * that of a member, has no header.
 */
final class RenewalCheck {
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
        .thenCompose(
            isProxy -> isProxy ? renew(client, lease, ttl) : ParkingFuture.completedFuture(null));
  }

  private static CompletableFuture<Void> renew(Client client, LeaseId lease, Duration ttl) {
    return client
        .leases()
        .keepAliveOnce(lease)
        .handle(
            (renewed, failure) -> {
              if (failure == null
                  ? renewed.ttl().orElse(Duration.ZERO).compareTo(ttl) < 0
                  : Failures.isUnanswered(failure)) {
                throw new IllegalStateException(
                    "etcd's gRPC proxy does not renew the lease of a session, because it has no"
                        + " login; connect to the members, or through cornerstone grpc-proxy",
                    failure);
              }
              return null;
            });
  }
}

package io.cornerstone.manual;

import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseState;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The code of {@code docs/reference/client-leases.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ClientLeasesPage extends Surroundings {
  void example1() throws Exception {
    CompletableFuture<PutResult> invited =
        client
            .leases()
            .grant(Duration.ofMinutes(1))
            .thenCompose(lease ->
                client.kv().put("invitations/7", "open", PutOptions.DEFAULT.withLease(lease.id())));
  }

  void example2() throws Exception {
    try (KeepAlive lease =
        client.leases().grantAndKeepAlive(Duration.ofSeconds(10), state -> report(state)).join()) {
      client.kv().put("hosts/host-1", "up", PutOptions.DEFAULT.withLease(lease.id())).join();
      LeaseState last = lease.ended().join();
    }
  }
}

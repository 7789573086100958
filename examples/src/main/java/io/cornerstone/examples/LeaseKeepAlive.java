package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseState;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Shows a lease that is kept alive: its key exists as long as this process runs. When the lease
 * ends, here because it is revoked, the key is deleted and the holder learns the cause.
 */
final class LeaseKeepAlive {
  private static final String KEY = "hosts/host-1";

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(LeaseKeepAlive::run, endpoints);
  }

  static void run(Client client, PrintStream out) throws Exception {
    KeepAlive lease = client.leases().grantAndKeepAlive(Duration.ofSeconds(6), state -> {}).join();
    client.kv().put(KEY, "up", PutOptions.DEFAULT.withLease(lease.id())).join();
    out.println("the lease is " + name(lease.state()));
    out.println("guaranteed to be alive: " + !lease.remaining().isZero());
    out.println("keys with the lease: " + keys(client));

    client.leases().revoke(lease.id()).join();
    LeaseState last = lease.ended().get(30, TimeUnit.SECONDS);
    out.println("the lease is " + name(last));
    out.println("keys with the lease: " + keys(client));
  }

  private static int keys(Client client) {
    return client.kv().get(KEY).join().kvs().size();
  }

  private static String name(LeaseState state) {
    return switch (state) {
      case LeaseState.Active _ -> "active";
      case LeaseState.AtRisk _ -> "at risk";
      case LeaseState.Lost(var cause) -> "lost: " + cause;
      case LeaseState.Closed _ -> "closed";
    };
  }
}

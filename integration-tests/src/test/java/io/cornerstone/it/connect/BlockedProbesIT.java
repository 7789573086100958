package io.cornerstone.it.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.fault.Direction;
import io.cornerstone.testkit.fault.FaultProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waiting calls outlive probes that the client's own calls hold up. */
@Tag("long")
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class BlockedProbesIT {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  @Test
  void aConnectionAtItsLimitOfStreamsKeepsItsWaits() throws InterruptedException {
    LimitConfig two = LimitConfig.DEFAULT.withCallsPerConnectionMax(2);
    try (TestCluster cluster =
            TestCluster.start(TestClusterConfig.DEFAULT.withServer(s -> s.withLimits(two)));
        Client owner = cluster.newClient();
        Client client = cluster.newClient()) {
      Waits waits = new Waits(owner, client);
      Thread.sleep(14_000); // A round of probes ends after 11 s.
      waits.assertServedAfterTheOwner();
    }
  }

  /** The value takes 16 s. It still fills the link after its call has timed out. */
  @Test
  void aSlowUploadEndsNoWait() throws IOException {
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT);
        Client owner = cluster.newClient();
        RoundRobinRelay link = new RoundRobinRelay(1, 0, cluster.endpoints());
        Client patient = withoutPings("127.0.0.1:" + link.port());
        Client hasty = withoutPings("127.0.0.1:" + link.port())) {
      List<Waits> all = List.of(new Waits(owner, patient), new Waits(owner, hasty));
      link.throttle(25_000);
      String value = "x".repeat(400_000);
      var _ = hasty.kv().put("large", value);
      patient.kv().withTimeout(LONG).put("large", value).join();
      all.forEach(Waits::assertServedAfterTheOwner);
    }
  }

  @Test
  void anAnsweredOrRefusedUploadHidesNoFailure() throws IOException {
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT);
        Client owner = cluster.newClient();
        FaultProxy link = FaultProxy.before(cluster.endpoints().get(0));
        Client client = withoutPings(link.endpoint())) {
      Waits waits = new Waits(owner, client);
      String value = "x".repeat(1_000_000);
      client.kv().withTimeout(LONG).put("large", value).join();
      PutOptions missingLease = PutOptions.DEFAULT.withLease(new LeaseId(1));
      assertThat(client.kv().withTimeout(LONG).put("large", value, missingLease))
          .failsWithin(PATIENCE)
          .withThrowableThat()
          .withMessageContaining("lease not found");
      link.stall(Direction.TO_SERVER);
      for (CompletableFuture<?> call : waits.calls) {
        assertThat(call)
            .failsWithin(PATIENCE)
            .withThrowableThat()
            .withCauseInstanceOf(IndeterminateException.class);
      }
    }
  }

  private static Client withoutPings(String endpoint) {
    return Client.connect(
        ClientConfig.DEFAULT.withEndpoints(List.of(endpoint)).withPing(LONG, LONG));
  }

  /** A lock call and a campaign that wait behind an owner. */
  private static final class Waits {
    private final Client owner;
    private final LeaseId held;
    private final List<CompletableFuture<?>> calls;

    Waits(Client owner, Client client) {
      this.owner = owner;
      held = owner.leases().grant(LONG).join().id();
      owner.lockService().lock(held + "/lock", held).join();
      owner.electionService().campaign(held + "/chief", held, "first").join();
      LeaseId lease = client.leases().grant(LONG).join().id();
      long before = revision();
      calls =
          List.of(
              client.lockService().withTimeout(LONG).lock(held + "/lock", lease),
              client.electionService().withTimeout(LONG).campaign(held + "/chief", lease, "next"));
      Eventually.holds(() -> revision() == before + calls.size());
    }

    private long revision() {
      return owner.kv().get("any").join().header().revision();
    }

    void assertServedAfterTheOwner() {
      owner.leases().revoke(held).join();
      calls.forEach(call -> assertThat(call).succeedsWithin(PATIENCE));
    }
  }
}

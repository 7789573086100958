package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.nemesis.Nemesis;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Shows tests that break their cluster, and one that does not wait for an hour. All faults end with
 * their test.
 */
@WithCluster(members = 3)
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class FaultsInATest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void anOfferExpiresAfterAnHour(TestCluster cluster, Client client) {
    Kv kv = client.kv().withTimeout(PATIENCE);
    LeaseId hour = client.leases().withTimeout(PATIENCE).grant(Duration.ofHours(1)).join().id();
    kv.put("offers/17", "half price", PutOptions.DEFAULT.withLease(hour)).join();

    cluster.time().advance(Duration.ofHours(1));

    assertThat(kv.get("offers/17").join().kvs()).isEmpty();
  }

  @Test
  void anotherWorkerTakesOver(TestCluster cluster, Client client) throws Exception {
    try (Coordinator anna = Coordinator.of(client);
        Coordinator bert = Coordinator.of(client)) {
      CoordinatedHold first = anna.lock("report").acquire(PATIENCE);

      cluster.faults().expire("report");

      long next = bert.lock("report").call(PATIENCE, CoordinatedHold::fencingToken);
      assertThat(next).isGreaterThan(first.fencingToken());
      assertThat(first.lost()).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void writesSurviveAStorm(TestCluster cluster, Client client) {
    Kv kv = client.kv().withTimeout(PATIENCE);
    long acknowledged = 0;
    try (Fault storm = Nemesis.random().start(cluster)) {
      for (int order = 1; order <= 50; order++) {
        boolean isWritten =
            kv.put("orders/" + order, "paid").handle((put, failure) -> failure == null).join();
        acknowledged += isWritten ? 1 : 0;
      }
    }
    // A write without an answer may exist, too.
    assertThat(kv.get(KeyRange.prefix("orders/")).join().count())
        .isGreaterThanOrEqualTo(acknowledged);
  }
}

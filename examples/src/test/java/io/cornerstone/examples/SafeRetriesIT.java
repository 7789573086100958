package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@WithCluster(needs = Capability.LINKS)
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class SafeRetriesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(300);

  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void repeatsAWriteThatWasNeverSent(TestCluster cluster, Client client) throws Exception {
    Fault outage = cluster.faults().clients(cluster.member(0)).cut();
    // After this failed read, the client has no connection on which it could send.
    assertThat(client.kv().withTimeout(SHORT).get("a")).failsWithin(PATIENCE);

    SafeRetries.request(() -> {
      boolean isFirst = attempts.incrementAndGet() == 1;
      if (!isFirst) {
        outage.close();
      }
      return client.kv().withTimeout(isFirst ? SHORT : PATIENCE).put("a", "1").join();
    });

    assertThat(attempts).hasValue(2);
    assertThat(version(client, "a")).isEqualTo(1);
  }

  @Test
  void doesNotRepeatAWriteWhoseReplyIsLost(TestCluster cluster, Client client) {
    client.kv().withTimeout(PATIENCE).get("b").join();
    Kv kv = client.kv().withTimeout(Duration.ofSeconds(2));

    try (Fault silence = cluster.faults().replies(cluster.member(0)).drop()) {
      assertThatThrownBy(() ->
              SafeRetries.request(
                  () -> kv.put("b", "attempt " + attempts.incrementAndGet()).join()))
          .hasCauseInstanceOf(IndeterminateException.class);
    }

    assertThat(attempts).hasValue(1);
  }

  @Test
  void doesNotRepeatARefusal(Client client) {
    Kv kv = client.kv().withTimeout(PATIENCE);
    PutOptions unknown = PutOptions.DEFAULT.withLease(new LeaseId(17));

    assertThatThrownBy(() ->
            SafeRetries.request(
                () -> kv.put("c", "attempt " + attempts.incrementAndGet(), unknown).join()))
        .hasMessageContaining("lease not found");

    assertThat(attempts).hasValue(1);
  }

  @Test
  void waitsAgainForABusyLock(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client);
        Coordinator rival = Coordinator.of(client)) {
      Hold held = rival.lock("stock").async().acquire(PATIENCE).join();
      CompletableFuture<String> firstWait = new CompletableFuture<>();
      var registration =
          client.observe(
              new RecipeObserver() {
                @Override
                public void waitEnded(String kind, String name, Duration waited, String outcome) {
                  if (!outcome.equals("acquired") && firstWait.complete(outcome)) {
                    held.release();
                  }
                }
              });

      try (registration) {
        SafeRetries.underLock(
            coordinator.lock("stock"), Duration.ofSeconds(3), hold -> attempts.incrementAndGet());
      }

      assertThat(firstWait).isCompletedWithValue("abandoned");
      assertThat(attempts).hasValue(1);
    }
  }

  @Test
  void doesNotRepeatWorkThatHasLostItsLock(TestCluster cluster, Client client) {
    try (Coordinator coordinator = Coordinator.of(client)) {
      assertThatThrownBy(() ->
              SafeRetries.underLock(
                  coordinator.lock("ledger"),
                  PATIENCE,
                  hold -> {
                    attempts.incrementAndGet();
                    cluster.faults().expire(hold.fencingToken());
                    return hold.write(Op.put("d", "1"));
                  }))
          .isInstanceOf(HoldLostException.class);
    }
    assertThat(attempts).hasValue(1);
  }

  @Test
  void doesNotRepeatWorkInWhichARepeatableCallFails(Client client) {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedLock lock = coordinator.lock("report");
      for (Exception failure :
          List.of(
              new EtcdException(StatusCode.UNAVAILABLE, null, "a later request was not sent"),
              new TimeoutException("an inner lock is busy"))) {
        attempts.set(0);
        assertThatThrownBy(() ->
                SafeRetries.underLock(
                    lock,
                    PATIENCE,
                    hold -> {
                      attempts.incrementAndGet();
                      throw failure;
                    }))
            .isSameAs(failure);
        assertThat(attempts).hasValue(1);
      }
    }
  }

  private static long version(Client client, String key) {
    return client.kv().withTimeout(PATIENCE).get(key).join().first().orElseThrow().version();
  }
}

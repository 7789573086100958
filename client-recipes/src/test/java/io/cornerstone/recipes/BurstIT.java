package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A burst costs neither a lock of its own client nor one of an idle client in the same JVM. With
 * {@code -Dcornerstone.backend=etcd}, the members are processes of etcd.
 */
@Tag("long")
@Timeout(600)
class BurstIT {
  private static final int THREADS = 10_000;
  private static final Duration WAIT = Duration.ofMinutes(5);

  private final List<Coordinator> coordinators = new ArrayList<>();
  private final List<CoordinatedHold> holds = new ArrayList<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  @SuppressWarnings("NullAway.Init") // Each test starts it.
  private TestCluster cluster;

  private interface Step {
    void run(int number) throws Exception;
  }

  private Coordinator start(int members) throws Exception {
    return start(TestClusterConfig.DEFAULT.withMembers(members));
  }

  private Coordinator start(TestClusterConfig config) throws Exception {
    cluster = TestCluster.start(config);
    connect(); // The idle one.
    return connect();
  }

  private Coordinator connect() throws Exception {
    Coordinator coordinator = Coordinator.connect(String.join(",", cluster.endpoints()));
    coordinators.add(coordinator);
    holds.add(coordinator.lock("locks/kept-" + holds.size()).acquire(WAIT));
    return coordinator;
  }

  @AfterEach
  void close() {
    coordinators.forEach(Coordinator::close);
    cluster.close();
  }

  private void assertAllIsWell() {
    assertThat(holds).allMatch(CoordinatedHold::isHeld, "is held");
    assertThat(failures.stream().limit(3)).as("%d failures", failures.size()).isEmpty();
  }

  private void onVirtualThreads(Step step) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < THREADS; i++) {
        int number = i;
        threads.execute(() -> {
          try {
            step.run(number);
          } catch (Exception e) {
            failures.add(e);
          }
        });
      }
    }
  }

  private CountDownLatch putInALoop(Client client, int puts) {
    CountDownLatch ended = new CountDownLatch(puts);
    for (int i = 0; i < puts; i++) {
      var _ =
          client
              .kv()
              .put("users/" + i, "active")
              .whenComplete((_, failure) -> {
                if (failure != null) {
                  failures.add(failure);
                }
                ended.countDown();
              });
    }
    return ended;
  }

  @Test
  void aLoopOfPuts() throws Exception {
    Coordinator busy = start(1);
    CountDownLatch ended = putInALoop(busy.client(), 300_000);

    long putsLeft = busy.lock("locks/other").call(WAIT, _ -> ended.getCount());
    ended.await();

    assertThat(putsLeft).as("the puts that the lock has overtaken").isPositive();
    assertAllIsWell();
  }

  @Test
  void puts() throws Exception {
    Client client = start(1).client();
    onVirtualThreads(i -> {
      for (int round = 0; round < 3; round++) {
        client.kv().put("users/" + i, "active").join();
      }
    });
    assertAllIsWell();
  }

  @Test
  void transactionsInMemory() throws Exception {
    Stm stm = Stm.of(start(1).client());
    onVirtualThreads(i -> {
      StmKey<Long> key = StmKey.of("visits/" + i, Codec.DECIMAL);
      stm.call(tx -> {
        tx.put(key, tx.get(key).orElse(0L) + 1);
        return i;
      });
    });
    assertAllIsWell();
  }

  @Test
  void grants() throws Exception {
    Client client = start(1).client();
    AtomicInteger lost = new AtomicInteger();
    onVirtualThreads(_ -> {
      var lease = client.leases().grantAndKeepAlive(Duration.ofSeconds(10), _ -> {}).join();
      var _ = lease.ended().thenRun(lost::incrementAndGet);
    });
    assertThat(lost).hasValue(0);
    assertAllIsWell();
  }

  @Test
  void watches() throws Exception {
    Client client = start(1).client();
    onVirtualThreads(i -> client.watch().prefix("p" + i + "/").listen(_ -> {}).created().join());
    assertAllIsWell();
  }

  @Test
  void locks() throws Exception {
    Coordinator busy = start(1);
    onVirtualThreads(i -> busy.lock("orders/" + i).run(WAIT, _ -> {}));
    assertAllIsWell();
    assertThat(busy.client().kv().get(KeyRange.prefix("orders/")).join().count()).isZero();
  }

  @Test
  void eightClients() throws Exception {
    start(1);
    List<CountDownLatch> bursts = new ArrayList<>();
    while (coordinators.size() < 9) {
      connect();
    }
    coordinators.stream().skip(1).forEach(one -> bursts.add(putInALoop(one.client(), 10_000)));
    for (CountDownLatch burst : bursts) {
      burst.await();
    }
    assertAllIsWell();
  }

  @Test
  void theLeaderFails() throws Exception {
    CountDownLatch ended = putInALoop(start(3).client(), 50_000);
    cluster.await(WAIT, "a part of the burst", () -> ended.getCount() < 45_000);
    cluster.faults().kill(cluster.awaitLeader());
    ended.await();

    assertThat(failures).hasSizeLessThan(3 * 2048 + 20);
    failures.removeIf(IndeterminateException.class::isInstance);
    assertAllIsWell();
  }

  @Test
  void slowAnswers() throws Exception {
    Coordinator busy = start(TestClusterConfig.DEFAULT.withMembers(1).withLinkFaults());
    cluster.faults().replies(cluster.member(0)).delay(Duration.ofMillis(1500));
    putInALoop(busy.client(), 4_000).await();
    assertAllIsWell();
  }
}

package io.cornerstone.it.jvm;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FreePorts;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Other code has blocked all workers of the common pool, and the JDK's thread for delays. */
@Isolated
@Timeout(120)
final class BlockedJdkThreadsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final CountDownLatch unblocked = new CountDownLatch(1);

  @BeforeEach
  void block() throws InterruptedException {
    int workers = ForkJoinPool.getCommonPoolParallelism();
    CountDownLatch blocked = new CountDownLatch(workers);
    for (int i = 0; i < workers + 256; i++) { // Also for the spare threads of earlier tests.
      ForkJoinPool.commonPool().execute(() -> blockAfter(blocked));
    }
    blocked.await();
    CountDownLatch delayBlocked = new CountDownLatch(1);
    CompletableFuture<Boolean> late = new CompletableFuture<>();
    var _ = late.thenRun(() -> blockAfter(delayBlocked));
    var _ = late.completeOnTimeout(true, 1, MILLISECONDS);
    delayBlocked.await();
  }

  private void blockAfter(CountDownLatch blocked) {
    blocked.countDown();
    Latches.await(unblocked);
  }

  @AfterEach
  void unblock() {
    unblocked.countDown();
  }

  @Test
  void cutOffHolderAndLeaderStopBeforeTheirSuccessorsBegin() throws Exception {
    CoordinatorOptions options = CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofSeconds(5));
    List<String> events = new CopyOnWriteArrayList<>();
    try (TestCluster cluster = TestCluster.start(1);
        FaultProxy wire = FaultProxy.before(cluster.endpoints().get(0));
        Coordinator anna =
            Coordinator.connect(
                ClientConfig.DEFAULT.withEndpoints(List.of(wire.endpoint())), options);
        Coordinator bert = Coordinator.connect(cluster.endpoints().get(0))) {
      anna.lead("leader", untilStopped("leader", events));
      FutureTask<Boolean> holder =
          new FutureTask<>(() -> anna.lock("lock").runIfFree(untilStopped("holder", events)));
      new Thread(holder).start();
      Eventually.holds("both work", PATIENCE, () -> events.size() == 2);
      bert.lead("leader", untilStopped("next leader", events));

      wire.hang();
      bert.lock("lock").run(PATIENCE, hold -> events.add("next holder began"));
      Eventually.holds("a new leader", PATIENCE, () -> events.contains("next leader began"));
      wire.heal();

      assertThat(events)
          .containsSubsequence("holder ended", "next holder began")
          .containsSubsequence("leader ended", "next leader began");
      assertThatThrownBy(holder::get).hasCauseInstanceOf(HoldLostException.class);
    }
  }

  /** The work needs a moment to end, so the loss of the session would stop it too late. */
  private static CoordinatedHold.Work<Exception> untilStopped(String name, List<String> events) {
    return hold -> {
      events.add(name + " began");
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException stop) {
        Thread.sleep(500);
        events.add(name + " ended");
      }
    };
  }

  @Test
  void jobsRunAndTimeoutsFire() throws Exception {
    try (TestCluster cluster = TestCluster.start(1);
        Coordinator anna = Coordinator.connect(cluster.endpoints().get(0));
        Coordinator bert = Coordinator.connect(cluster.endpoints().get(0))) {
      CountDownLatch runs = new CountDownLatch(2);
      anna.schedule("job", Schedule.every(Duration.ofSeconds(1)), run -> runs.countDown());
      try (CoordinatedHold _ = bert.lock("taken").acquire(PATIENCE)) {
        assertThatThrownBy(anna.lock("taken").async().acquire(Duration.ofMillis(100))::join)
            .hasCauseInstanceOf(TimeoutException.class);
      }
      assertThatThrownBy(() ->
              anna.lock("limited")
                  .withHoldTimeout(Duration.ofSeconds(1))
                  .run(PATIENCE, hold -> new CountDownLatch(1).await()))
          .isInstanceOf(HoldTimeoutException.class);
      runs.await();
    }
  }

  @Test
  void clusterFormsAndOutlivesAnInstance(@TempDir Path folder) throws Exception {
    List<String> all = Stream.generate(() -> "127.0.0.1:" + FreePorts.one()).limit(3).toList();
    try (ClusterInstance first = Instances.start(all, 0, folder);
        ClusterInstance second = Instances.start(all, 1, folder);
        ClusterInstance third = Instances.start(all, 2, folder);
        Client client = first.newClient();
        Coordinator coordinator = Coordinator.of(client)) {
      for (ClusterInstance instance : List.of(first, second, third)) {
        instance.ready().get();
      }
      long before = coordinator.lock("lock").call(PATIENCE, CoordinatedHold::fencingToken);
      third.kill();
      long after = coordinator.lock("lock").call(PATIENCE, CoordinatedHold::fencingToken);
      assertThat(after).isGreaterThan(before);
      second.kill();
      first.kill();
    }
  }
}

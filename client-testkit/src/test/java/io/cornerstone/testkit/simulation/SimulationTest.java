package io.cornerstone.testkit.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.cornerstone.client.Client;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.kv.GetResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SimulationTest {
  @Test
  void aClientUsesAClusterOfRealMembers() {
    run(world -> {
      Client client = world.cluster(3).newClient();
      world.await(client.kv().put("greeting", "hello"));
      GetResult found = world.await(client.kv().get("greeting"));
      assertThat(found.kvs())
          .singleElement()
          .satisfies(kv -> assertThat(kv.value().utf8()).isEqualTo("hello"));
      client.close();
      world.advance(Duration.ofSeconds(1));
    });
  }

  @Test
  void acknowledgedDataSurvivesAPowerFailureOfAllMembers() {
    run(world -> {
      SimulatedCluster cluster = world.cluster(3);
      Client client = cluster.newClient();
      world.await(client.kv().put("a", "b"));
      cluster.members().forEach(SimulatedMember::losePower);
      world.advance(Duration.ofSeconds(1));
      world.heal();
      cluster.awaitReady();
      assertThat(world.await(client.kv().get("a")).kvs()).hasSize(1);
    });
  }

  @Test
  void aFailureNamesTheSeedAndTheLastEvents() {
    SimulationFailure failure =
        failure(
            7,
            world -> {
              world.cluster(1);
              world.log("%d orders are paid", 3);
              throw new AssertionError("an order is missing");
            });

    assertThat(failure.seed()).isEqualTo(7);
    assertThat(failure).hasMessageContaining("an order is missing");
    assertThat(failure).hasMessageContaining("-Dcornerstone.seed=7");
    assertThat(failure).hasMessageContaining("m1 starts");
    assertThat(failure).hasMessageContaining("3 orders are paid");
    assertThat(failure).hasCauseInstanceOf(AssertionError.class);
  }

  @Test
  void anExceptionOfATaskFailsTheRunEvenIfNobodyWaits() {
    SimulationFailure failure =
        failure(
            TestSeeds.vary(1),
            world -> {
              world
                  .process("worker")
                  .executor()
                  .execute(() -> {
                    throw new IllegalStateException("a bug");
                  });
              world.advance(Duration.ofSeconds(1));
            });

    assertThat(failure).hasRootCauseMessage("a bug");
  }

  @Test
  void aBlockingCallIsReportedWithItsStackTrace() {
    SimulationFailure failure =
        failure(
            TestSeeds.vary(1),
            world -> {
              Client client = world.cluster(1).newClient();
              var _ = client.kv().get("a").join();
            });

    assertThat(failure).hasMessageContaining("Use world.await(future)");
    assertThat(requireNonNull(failure.getCause()).getStackTrace())
        .anySatisfy(frame -> assertThat(frame.getMethodName()).isEqualTo("join"))
        .anySatisfy(frame -> assertThat(frame.getClassName()).contains("SimulationTest"));
  }

  @Test
  void anotherThreadIsRefused() {
    SimulationFailure failure =
        failure(
            TestSeeds.vary(1),
            world -> {
              Client client = world.cluster(1).newClient();
              Thread other = new Thread(() -> client.close(), "other");
              other.setUncaughtExceptionHandler((thread, refused) -> {});
              other.start();
              other.join();
              world.advance(Duration.ofMillis(1));
            });

    assertThat(failure).hasMessageContaining("the thread other");
  }

  @Test
  void callbacksCannotLetTimePass() {
    run(world -> {
      CompletableFuture<Void> called =
          CompletableFuture.runAsync(
              () -> world.advance(Duration.ofSeconds(1)), world.process("worker").executor());
      assertThatThrownBy(() -> world.await(called))
          .hasRootCauseInstanceOf(IllegalStateException.class);
    });
  }

  @Test
  void timeoutsOfFuturesFollowSimulatedTime() {
    run(world -> {
      SimulatedCluster cluster = world.cluster(3);
      SimulatedProcess worker = world.process("worker");
      Client client = worker.connect(cluster);
      world.isolate(worker);
      Duration start = world.elapsed();

      CompletableFuture<GetResult> answer =
          client.kv().withTimeout(Duration.ofHours(1)).get("a").orTimeout(60, TimeUnit.SECONDS);

      assertThat(catchThrowableOfType(CompletionException.class, () -> world.await(answer)))
          .hasCauseInstanceOf(TimeoutException.class);
      assertThat(world.elapsed().minus(start))
          .isBetween(Duration.ofSeconds(59), Duration.ofSeconds(61));
    });
  }

  @Test
  void anExecutorThatIsShutDownEndsPeriodicTasksButNoClient() {
    run(world -> {
      SimulatedProcess worker = world.process("worker");
      Client client = worker.connect(world.cluster(1));
      AtomicInteger runs = new AtomicInteger();
      var _ = worker.executor().scheduleAtFixedRate(runs::incrementAndGet, 1, 1, TimeUnit.SECONDS);
      world.advance(Duration.ofSeconds(5));
      worker.executor().shutdown();
      int before = runs.get();
      world.advance(Duration.ofSeconds(5));
      assertThat(runs.get()).isEqualTo(before).isPositive();
      world.await(client.kv().put("a", "b"));
    });
  }

  @Test
  void aMemberThatIsDownComesBackIfOtherFaultsAreChosen() {
    run(world -> {
      SimulatedCluster cluster = world.cluster(3);
      world.randomFaults(SimulatedFault.KILL);
      world.await(
          "a member is down", () -> !cluster.members().stream().allMatch(m -> m.isRunning()));
      world.randomFaults(SimulatedFault.CLOCK_JUMP);
      world.await("all members run", () -> cluster.members().stream().allMatch(m -> m.isRunning()));
    });
  }

  /** Other tests in this JVM let time pass for all running clients, on their own threads. */
  @Test
  void aSimulatedClientIsNoneOfTheRunningOnes() {
    run(world -> {
      GrpcClient client = (GrpcClient) world.cluster(1).newClient();
      assertThat(GrpcClient.running()).doesNotContain(client);
    });
  }

  @Test
  void refusedConnectionsAreForgotten() {
    run(world -> {
      SimulatedCluster cluster = world.cluster(1);
      Client client = cluster.newClient();
      cluster.members().get(0).kill();
      var _ = client.kv().withTimeout(Duration.ofMinutes(1)).get("a");
      world.advance(Duration.ofMinutes(1));
      assertThat(world.clients().connections()).isLessThan(3);
    });
  }

  private static void run(Simulation.Scenario scenario) {
    Simulation.run(1, scenario);
  }

  private static SimulationFailure failure(long seed, Simulation.Scenario scenario) {
    return catchThrowableOfType(SimulationFailure.class, () -> new SeedRun(seed, scenario).run());
  }
}

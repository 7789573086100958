package io.cornerstone.recipes.partitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Work runs until it has completed once, and other callers wait for it. */
class OnceSimulationTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final List<String> events = new ArrayList<>();

  private interface Scenario {
    void run(World world, App anna, App bert) throws Exception;
  }

  private void run(Scenario scenario) {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 20 : 1,
        world -> {
          events.clear();
          SimulatedCluster cluster = world.cluster(1);
          scenario.run(world, new App(world, cluster, "anna"), new App(world, cluster, "bert"));
        });
  }

  private CompletableFuture<Boolean> migrate(App app, int millis) {
    return app.call(() -> {
      boolean hasRun =
          app.coordinator.once(
              "migrations/7",
              hold -> {
                events.add(app + " begins");
                try {
                  app.sleep(millis);
                  events.add(app + " completes");
                } catch (InterruptedException swallowed) {
                  events.add(app + " stops");
                }
              });
      events.add("returned");
      return hasRun;
    });
  }

  @Test
  void oneCallerRunsTheWorkAndAllWaitForIt() {
    run((world, anna, bert) -> {
      List<CompletableFuture<Boolean>> calls =
          Stream.of(anna, anna, bert, bert).map(app -> migrate(app, 30_000)).toList();
      assertThat(calls.stream().map(world::await)).containsOnlyOnce(true);
      assertThat(events).hasSize(6).element(1).asString().endsWith("completes");

      bert.tap.calls.clear();
      assertThat(world.await(migrate(bert, 1))).isFalse();
      assertThat(bert.tap.calls).containsExactly("get");
      assertThat(world.await(bert.coordinator.client().kv().get(KeyRange.all())).kvs()).hasSize(1);
    });
  }

  @Test
  void aCrashLeavesNoLock() {
    run((world, anna, bert) -> {
      var _ = migrate(anna, 60_000);
      world.advance(SECOND);
      anna.process.kill();
      assertThat(world.await(migrate(bert, 1))).isTrue();
      assertThat(world.elapsed()).isLessThan(App.TTL.multipliedBy(2));
    });
  }

  @Test
  void workCannotWaitForItself() {
    run((world, anna, bert) ->
        assertThatThrownBy(
                () -> anna.coordinator.once("x", hold -> anna.coordinator.once("x", inner -> {})))
            .hasMessageContaining("waits for itself"));
  }

  @Test
  void workThatThrowsRunsAgain() {
    run((world, anna, bert) -> {
      TimeoutException failure = new TimeoutException("of the work");
      assertThatThrownBy(() ->
              anna.coordinator.once(
                  "migrations/7",
                  hold -> {
                    throw failure;
                  }))
          .isSameAs(failure);
      assertThat(world.await(migrate(bert, 1))).isTrue();
    });
  }

  @Test
  void workThatAClosingInterruptsDoesNotCountEvenIfItReturns() {
    run((world, anna, bert) -> {
      CompletableFuture<Boolean> first = migrate(anna, 60_000);
      world.advance(SECOND);
      world.await(anna.run(anna.coordinator::close));
      assertThat(world.await(migrate(bert, 1))).isTrue();
      assertThat(first).isCompletedExceptionally();
    });
  }

  @Test
  void workThatIsCutOffStopsBeforeItRunsElsewhere() {
    run((world, anna, bert) -> {
      CompletableFuture<Boolean> first = migrate(anna, 60_000);
      world.advance(SECOND);
      world.isolate(anna.process);
      assertThat(world.await(migrate(bert, 1))).isTrue();
      assertThat(events).startsWith("anna begins", "anna stops", "bert begins");
      assertThat(App.failureOf(world, first)).isInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void aCallerWaitsThroughAnOutageAndALostResponse() {
    run((world, anna, bert) -> {
      world.isolate(anna.process);
      CompletableFuture<Boolean> call = migrate(anna, 1_000);
      world.advance(Duration.ofSeconds(30));
      world.heal();
      world.await("the work", () -> !events.isEmpty());
      anna.tap.loseNextAnswer("commit", RebalancingSimulationTest.UNKNOWN);
      assertThat(world.await(call)).isTrue();
      assertThat(world.await(migrate(bert, 1))).isFalse();
    });
  }

  private void requireTimeout(World world, App app, Duration timeout, String obstacle) {
    Duration start = world.elapsed();
    assertThatThrownBy(() -> app.coordinator.once("migrations/7", timeout, hold -> events.add("!")))
        .isInstanceOf(TimeoutException.class)
        .hasMessageStartingWith("migrations/7 was not complete within")
        .hasMessageContaining(obstacle);
    Duration drift = timeout.dividedBy(100); // The clock of a process may be that much faster.
    assertThat(world.elapsed().minus(start))
        .isBetween(timeout.minus(drift), timeout.plusSeconds(2));
    assertThat(events).doesNotContain("!");
  }

  @Test
  void aTimeoutEndsTheWaitForAnotherCallerAndForTheCluster() {
    run((world, anna, bert) -> {
      CompletableFuture<Boolean> first = migrate(anna, 60_000);
      world.advance(SECOND);
      requireTimeout(world, bert, Duration.ofMillis(1), "anna");
      requireTimeout(world, bert, Duration.ofSeconds(12), "anna");
      world.isolate(bert.process);
      requireTimeout(world, bert, Duration.ofSeconds(12), "the cluster does not answer");
      world.heal();

      assertThat(bert.coordinator.once("migrations/7", Duration.ofHours(1), hold -> {})).isFalse();
      assertThat(world.await(first)).isTrue();
    });
  }

  @Test
  void aTimeoutDoesNotLimitTheWork() {
    run((world, anna, bert) -> {
      world.advance(SECOND);
      Duration tiny = Duration.ofNanos(1);
      assertThat(anna.coordinator.once("x", tiny, hold -> anna.sleep(30_000))).isTrue();
      assertThat(bert.coordinator.once("x", tiny, hold -> {})).isFalse();
      assertThatThrownBy(() -> bert.coordinator.once("x", tiny.negated(), hold -> {}))
          .isInstanceOf(IllegalArgumentException.class);
    });
  }
}

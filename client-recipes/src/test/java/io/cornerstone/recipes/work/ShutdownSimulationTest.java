package io.cornerstone.recipes.work;

import static io.cornerstone.recipes.work.WorkKind.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.recipes.work.WorkKind.Limits;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a shutdown leaves behind if the work ignores the interrupt and outlasts the closing. */
class ShutdownSimulationTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  /** Long enough for a session to expire, and for the next instance to start the work. */
  private static final Duration HAND_OVER = Duration.ofSeconds(15);

  private static final class Fleet {
    final World world;
    final SimulatedCluster cluster;
    final Coordinator operator;

    /** Each start, as "instance #attempt". */
    final List<String> starts = new ArrayList<>();

    Fleet(World world) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.operator = Instance.start(world, cluster, "operator").coordinator();
    }

    Instance start(WorkKind kind, String name) {
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT
              .withInstanceName(name)
              .withInterceptor(work -> {
                if (work.kind().equals(kind.label)) {
                  starts.add(name + " #" + work.attempt());
                }
                work.proceed();
              });
      return Instance.start(world, cluster, options);
    }

    Instance deploy(WorkKind kind, String name, Limits limits) throws Exception {
      Instance instance = start(kind, name);
      kind.start(instance.coordinator(), limits, () -> instance.sleepUninterruptibly(LONG));
      return instance;
    }

    /** Deploys the instance "a", and lets it start the work. */
    Instance begin(WorkKind kind, Limits limits) throws Exception {
      kind.trigger(operator, limits);
      Instance first = deploy(kind, "a", limits);
      world.advance(Duration.ofSeconds(8));
      assertThat(starts).containsExactly("a #1");
      return first;
    }

    CoordinatedQueue<String> queue() {
      return operator.queue(NAME, Codec.UTF8);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ITEM", "ITEM_IN_ORDER", "TIMER", "PERIODIC_JOB"})
  void theNextInstanceStartsAnewOnceTheSessionHasExpired(WorkKind kind) {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world);
          Instance running = fleet.begin(kind, Limits.NONE);
          for (String name : List.of("b", "c")) {
            Instance next = fleet.deploy(kind, name, Limits.NONE);
            world.await(running.terminate());
            assertThat(fleet.starts).as("while the old work runs").doesNotContain(name + " #1");
            world.advance(HAND_OVER);
            running = next;
          }
          world.advance(LONG);

          assertThat(fleet.starts).containsExactly("a #1", "b #1", "c #1");
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"ITEM", "TIMER"})
  void aHandlerThatEndsRightAfterTheClosingUsesUpNoDelivery(WorkKind kind) {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world);
          Instance first = fleet.begin(kind, Limits.NONE);
          world.advance(LONG.minusSeconds(14)); // The closing ends about two seconds before it.
          first.coordinator().close();
          var _ = fleet.deploy(kind, "b", Limits.NONE);
          world.advance(HAND_OVER);

          assertThat(fleet.starts).containsExactly("a #1", "b #1");
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"ITEM", "ITEM_IN_ORDER", "TIMER"})
  void aDeliveryThatHasTimedOutBeforeStillCounts(WorkKind kind) {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world);
          Limits limits = new Limits(Optional.of(Duration.ofSeconds(4)), Duration.ZERO);
          world.await(fleet.begin(kind, limits).terminate());
          var _ = fleet.deploy(kind, "b", limits);
          world.advance(HAND_OVER);

          assertThat(fleet.starts).containsExactly("a #1", "b #2");
        });
  }

  @Test
  void anItemWhoseCountWasTakenBackCannotBeCancelledWhileItIsTaken() {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world);
          String id = fleet.queue().put("item");
          Instance first = fleet.deploy(WorkKind.ITEM, "a", Limits.NONE);
          world.advance(Duration.ofSeconds(3));
          world.await(first.terminate());

          assertThat(fleet.queue().cancel(id)).isFalse();
          world.advance(HAND_OVER);
          assertThat(fleet.queue().cancel(id)).isTrue();
        });
  }

  /** A process of 0.13.0 takes an item with the count 0 for a free one, and cancels it. */
  @Test
  void theEndOfAHandlerDoesNotBringBackAnItemThatWasDeletedMeanwhile() {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world);
          fleet.queue().put("item");
          Instance first = fleet.start(WorkKind.ITEM, "a");
          KeyRange ready = KeyRange.prefix(NAME + "/ready/");
          first.coordinator().queue(NAME, Codec.UTF8).onItem(1, item -> first.sleep(LONG));
          world.advance(Duration.ofSeconds(3));
          world.await(fleet.operator.client().kv().delete(ready));
          world.await(first.terminate());

          assertThat(world.await(fleet.operator.client().kv().get(ready)).kvs()).isEmpty();
        });
  }

  @Test
  void aPeriodicJobThatInterruptsItselfWaitsForItsNextPeriod() {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world);
          App.Code job = () -> Thread.currentThread().interrupt();
          Instance only = fleet.start(WorkKind.PERIODIC_JOB, "a");
          WorkKind.PERIODIC_JOB.start(only.coordinator(), Limits.NONE, job);
          world.advance(LONG);

          assertThat(fleet.starts).containsExactly("a #1");
        });
  }
}

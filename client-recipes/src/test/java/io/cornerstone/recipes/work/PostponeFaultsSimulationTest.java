package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.work.WorkId.Kind;
import io.cornerstone.recipes.prefetch.Prefetch;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedFault;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Handlers of a queue and of timers postpone and fail at random, while members and instances die.
 * The history of the store then shows what each postponement has written.
 */
class PostponeFaultsSimulationTest {
  private static final int SEEDS = Boolean.getBoolean("cornerstone.long") ? 30 : 2;
  private static final int ITEMS = 12;
  private static final String NAME = "hooks";
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final QueueOptions ENDLESS =
      QueueOptions.DEFAULT
          .withDeliveriesMax(0)
          .withBackoff(Duration.ofMillis(300), Duration.ofSeconds(1));

  @ParameterizedTest
  @EnumSource(names = {"NONE", "MIXED"})
  void nothingIsLostAndNoStoredPostponementCounts(Prefetch prefetch) {
    Simulation.run(
        SEEDS,
        world -> {
          Fleet fleet = new Fleet(world, prefetch);
          fleet.fill();
          fleet.suffer();
          fleet.settleAndCheck();
        });
  }

  private static final class Fleet {
    final World world;
    final SimulatedCluster cluster;
    final Prefetch prefetch;
    final List<Instance> running = new ArrayList<>();
    final Set<String> added = new HashSet<>();
    final Set<String> handled = new HashSet<>();
    final Postponements postponed;
    int started;
    boolean isCalm;

    Fleet(World world, Prefetch prefetch) {
      this.world = world;
      this.prefetch = prefetch;
      this.postponed = new Postponements(world, NAME);
      this.cluster = world.cluster(3);
    }

    int dice(int bound) {
      return world.random().nextInt(bound);
    }

    /** The id of a timer's item has its due time, so a run with another time matches nothing. */
    void fill() throws InterruptedException {
      Instance producer = Instance.start(world, cluster, "producer");
      Instant due = producer.now().truncatedTo(ChronoUnit.SECONDS);
      for (int i = 0; i < ITEMS; i++) {
        added.add(producer.coordinator().queue(NAME, Codec.UTF8).put("item"));
        producer.coordinator().timers(NAME, Codec.UTF8).set("k" + i, Schedule.at(due), "");
        added.add(TimerKeys.itemId("k" + i, due.toEpochMilli()));
      }
      world.await(producer.terminate());
    }

    Instance start() {
      Instance instance =
          Instance.start(
              world,
              cluster,
              CoordinatorOptions.DEFAULT.withInstanceName("i" + started++).withSessionTtl(TTL));
      QueueOptions options = prefetch.of(started, ENDLESS);
      instance
          .coordinator()
          .queue(NAME, Codec.UTF8, options)
          .startWorker(
              2,
              item -> {
                handle(instance, item);
                return List.of();
              });
      instance
          .coordinator()
          .timers(NAME, Codec.UTF8, options)
          .onDue(2, timer -> handle(instance, timer));
      running.add(instance);
      return instance;
    }

    void handle(Instance instance, Delivery<String> item) throws Exception {
      try {
        handle(instance, item.itemId(), () -> postponed.note(item));
      } catch (PostponeException e) {
        if (dice(2) == 0) {
          throw e;
        }
        item.postpone(e.delay());
      }
    }

    void handle(Instance instance, TimerRun<String> timer) throws Exception {
      String id = TimerKeys.itemId(timer.key(), timer.scheduledAt().toEpochMilli());
      handle(instance, id, () -> postponed.note(timer));
    }

    void handle(Instance instance, String id, Runnable onPostpone) throws Exception {
      instance.sleep(Duration.ofMillis(1 + dice(300)));
      int dice = isCalm ? 0 : dice(20);
      if (dice > 3) {
        onPostpone.run();
        throw new PostponeException(Duration.ofMillis(1 + dice(5_000)));
      } else if (dice > 0) {
        throw new IOException("planned");
      }
      handled.add(id);
    }

    void suffer() {
      world.randomFaults(
          SimulatedFault.KILL,
          SimulatedFault.CUT,
          SimulatedFault.ISOLATION,
          SimulatedFault.LOST_CONNECTIONS);
      for (int step = 0; step < 80; step++) {
        while (running.size() < 2) {
          var _ = start();
        }
        int victim = dice(running.size());
        switch (dice(30)) {
          case 0 -> {
            var _ = running.remove(victim).terminate();
          }
          case 1 -> running.remove(victim).process().kill();
          case 2 -> running.get(victim).process().pause(TTL.plusSeconds(dice(3)));
          default -> {}
        }
        world.advance(Duration.ofMillis(dice(1_000)));
      }
      world.heal();
    }

    void settleAndCheck() throws InterruptedException {
      isCalm = true;
      world.advance(Duration.ofSeconds(15));
      Coordinator last = start().coordinator();
      world.advance(Duration.ofSeconds(30));
      assertThat(handled).isEqualTo(added);
      assertThat(last.queue(NAME, Codec.UTF8).counts()).isEqualTo(new QueueCounts(0, 0, 0, 0));
      assertThat(last.timers(NAME, Codec.UTF8).list("", "", 100)).isEmpty();
      assertThat(postponed.check(last.client())).containsOnly(Kind.QUEUE, Kind.TIMER);
    }
  }
}

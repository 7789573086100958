package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.KEYS;
import static io.cornerstone.recipes.timers.Stage.NAME;
import static io.cornerstone.recipes.timers.Stage.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.prefetch.Prefetch;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedFault;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Timers are set, cancelled and run through deployments, kills, pauses and outages. */
class TimerFaultsSimulationTest {
  private static final int SEEDS = Boolean.getBoolean("cornerstone.long") ? 40 : 2;
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Schedule RECURRING = Schedule.every(Duration.ofSeconds(3));
  private static final List<String> RECURRING_KEYS = List.of("every-a", "every-b");
  private static final QueueOptions ENDLESS =
      QueueOptions.DEFAULT
          .withDeliveriesMax(0)
          .withBackoff(Duration.ofMillis(300), Duration.ofSeconds(2));

  @Test
  void theGuaranteesHold() {
    run(Prefetch.NONE);
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "MIXED"})
  void theGuaranteesHoldWithAPrefetch(Prefetch prefetch) {
    run(prefetch);
  }

  private static void run(Prefetch prefetch) {
    Simulation.run(
        SEEDS,
        world -> {
          Fleet fleet = new Fleet(world, prefetch);
          fleet.suffer(SEEDS == 2 ? 120 : 300);
          fleet.settleAndCheck();
        });
  }

  private static final class Fleet {
    final World world;
    final SimulatedCluster cluster;
    final Prefetch prefetch;
    final TimerLedger ledger = new TimerLedger();
    final List<Instance> running = new ArrayList<>();
    int count;
    boolean isCalm;

    Fleet(World world, Prefetch prefetch) {
      this.prefetch = prefetch;
      this.world = world;
      this.cluster = world.cluster(3);
    }

    Instant now() {
      return NOON.plus(world.elapsed());
    }

    int dice(int bound) {
      return world.random().nextInt(bound);
    }

    /** Each instance repeats the sets of the recurring timers. */
    Instance start() {
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT.withInstanceName("i" + count++).withSessionTtl(TTL);
      Instance instance = Instance.start(world, cluster, options);
      instance.setClock(now().plusMillis(dice(4_000) - 2_000).toString());
      TimerStore store = new TimerStore(instance.coordinator().client(), KEYS);
      for (String key : RECURRING_KEYS) {
        var _ = store.set(key, RECURRING, Bytes.of("same"));
      }
      instance
          .coordinator()
          .timers(NAME, Codec.UTF8, prefetch.of(count, ENDLESS))
          .onDue(2, timer -> handle(instance, timer));
      running.add(instance);
      return instance;
    }

    void handle(Instance instance, TimerRun<String> timer) throws Exception {
      TimerLedger.Run run = ledger.began(instance, timer);
      try {
        if (!isCalm && !RECURRING_KEYS.contains(timer.key()) && dice(4) == 0) {
          call(instance, timer.key());
        }
        instance.sleep(Duration.ofMillis(1 + dice(900)));
        if (!isCalm && dice(5) == 0) {
          throw new IOException("planned");
        }
        ledger.handled(run);
      } finally {
        ledger.ended(instance, run);
      }
    }

    void call(Instance caller, String key) {
      Schedule schedule =
          dice(4) == 0
              ? null
              : Schedule.at(now().plusSeconds(dice(5) - 2).truncatedTo(ChronoUnit.SECONDS));
      var _ = ledger.call(caller.coordinator().client(), key, schedule);
    }

    Instance any() {
      return running.get(dice(running.size()));
    }

    void suffer(int steps) {
      world.randomFaults(
          SimulatedFault.KILL,
          SimulatedFault.CUT,
          SimulatedFault.ISOLATION,
          SimulatedFault.LOST_CONNECTIONS);
      for (int step = 0; step < steps; step++) {
        if (running.size() < 2 || (running.size() < 4 && dice(5) == 0)) {
          var _ = start();
        }
        for (int i = dice(3); i > 0; i--) {
          call(any(), "key-" + (step / 6 + dice(2))); // Old keys come to rest.
        }
        disturb(dice(100), any());
        world.advance(Duration.ofMillis(dice(1_000)));
      }
      world.heal();
    }

    void disturb(int dice, Instance instance) {
      if (dice < 5) {
        running.remove(instance);
        var _ = instance.terminate();
      } else if (dice < 8) {
        running.remove(instance);
        instance.process().kill();
      } else if (dice < 9) {
        ledger.paused(instance);
        instance.process().pause(TTL.plusSeconds(dice(8)));
      } else if (dice < 10) {
        cluster.members().forEach(SimulatedMember::kill);
        world.advance(TTL.multipliedBy(3));
        cluster.members().forEach(SimulatedMember::restart);
      }
    }

    void settleAndCheck() throws InterruptedException {
      isCalm = true;
      world.advance(Duration.ofSeconds(20));
      Instance last = start();
      Instant healed = now();
      world.advance(Duration.ofSeconds(30));
      assertThat(ledger.faults).isEmpty();
      ledger.checkNoRunWasClaimedAfterALaterCall();
      ledger.checkEachLastSetWasHandled();
      for (String key : RECURRING_KEYS) {
        ledger.checkNoTimeIsLost(key, RECURRING, healed);
        assertThat(Stage.timersOf(last).cancel(key)).isTrue();
      }
      world.advance(Duration.ofSeconds(3));
      assertThat(Stage.stored(world, last.coordinator().client())).isEmpty();
    }
  }
}

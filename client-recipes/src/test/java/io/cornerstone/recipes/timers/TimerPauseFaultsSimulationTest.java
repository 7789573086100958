package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.NAME;
import static io.cornerstone.recipes.timers.Stage.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.prefetch.Prefetch;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.recipes.work.Postponements;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedFault;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * Timers are set, postponed, paused, resumed, run at once and cancelled while instances and members
 * fail.
 */
class TimerPauseFaultsSimulationTest {
  private static final int SEEDS = Boolean.getBoolean("cornerstone.long") ? 40 : 2;
  private static final int STEPS = 150;
  private static final int KEYS = 4;
  private static final long NEVER = Long.MAX_VALUE;
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Schedule RECURRING = Schedule.every(Duration.ofSeconds(3));
  private static final QueueOptions ENDLESS =
      QueueOptions.DEFAULT
          .withDeliveriesMax(0)
          .withBackoff(Duration.ofMillis(300), Duration.ofSeconds(2));

  @Test
  void theGuaranteesHold() {
    Simulation.run(
        SEEDS,
        world -> {
          Fleet fleet = new Fleet(world);
          fleet.suffer();
          fleet.settleAndCheck();
        });
  }

  /** A timer from its first set until its cancel. Its payload tells it from all others. */
  private static final class Timer {
    final String key;
    final String payload;
    final List<String> faults = new ArrayList<>();

    /** The times of all calls of runNow, and of those that have returned. */
    final Set<Instant> requested = new HashSet<>();

    final Set<Instant> confirmed = new HashSet<>();
    final Set<Instant> ended = new HashSet<>();
    final Set<Instant> dead = new HashSet<>();
    final TreeMap<Instant, Instant> lastStarts = new TreeMap<>();
    Instant setAt = NOON;

    /** The revisions of reads after the calls have returned. */
    long pausedAt = NEVER;

    long cancelledAt = NEVER;

    Timer(String key, String payload) {
      this.key = key;
      this.payload = payload;
    }

    void began(TimerRun<String> run, Instant now) {
      Instant due = run.scheduledAt();
      long claim = run.hold().fencingToken();
      boolean isAdditional = requested.contains(due) || dead.contains(due);
      if (claim > cancelledAt || (claim > pausedAt && !isAdditional)) {
        faults.add("taken after a cancel or during a pause: " + run);
      }
      if (!requested.contains(due)) {
        lastStarts.merge(due, now, (one, other) -> one.isAfter(other) ? one : other);
      }
    }

    /** Only times that had passed at the start of an earlier run have no run of their own. */
    void check() {
      assertThat(faults).isEmpty();
      Instant latest = RECURRING.next(setAt).orElseThrow();
      for (Map.Entry<Instant, Instant> run : lastStarts.entrySet()) {
        assertThat(run.getKey()).as(payload).isBeforeOrEqualTo(latest);
        latest = RECURRING.next(run.getValue()).orElseThrow();
        if (lastStarts.higherKey(run.getKey()) != null) {
          assertThat(ended).as(payload).contains(run.getKey());
        }
      }
    }
  }

  private static final class Fleet {
    final World world;
    final SimulatedCluster cluster;
    final Instance operator;
    final CoordinatedTimers<String> timers;
    final List<Instance> workers = new ArrayList<>();
    final Map<String, Timer> byPayload = new HashMap<>();
    final Map<String, Timer> byKey = new TreeMap<>();
    final Postponements postponed;
    int instances;
    boolean isCalm;

    Fleet(World world) {
      this.world = world;
      this.cluster = world.cluster(3);
      this.postponed = new Postponements(world, NAME);
      this.operator = start();
      this.timers = operator.coordinator().timers(NAME, Codec.UTF8);
    }

    int dice(int bound) {
      return world.random().nextInt(bound);
    }

    Instance start() {
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT.withInstanceName("i" + instances++).withSessionTtl(TTL);
      Instant skewed = NOON.plus(world.elapsed()).plusMillis(dice(4_000) - 2_000);
      return Instance.start(world, cluster, options).setClock(skewed.toString());
    }

    void startWorker() {
      Instance worker = start();
      worker
          .coordinator()
          .timers(NAME, Codec.UTF8, Prefetch.MIXED.of(instances, ENDLESS))
          .onDue(2, run -> handle(worker, run));
      workers.add(worker);
    }

    void handle(Instance worker, TimerRun<String> run) throws Exception {
      Timer timer = byPayload.computeIfAbsent(run.payload(), unknown -> new Timer("", unknown));
      timer.began(run, worker.now());
      worker.sleep(Duration.ofMillis(1 + dice(900)));
      if (!isCalm && dice(3) == 0) {
        postponed.note(run);
        throw new PostponeException(Duration.ofMillis(1 + dice(4_000)));
      }
      if (!isCalm && dice(5) == 0) {
        throw new IOException("planned");
      }
      timer.ended.add(run.scheduledAt());
      if (!isCalm && dice(10) == 0) {
        timer.dead.add(run.scheduledAt());
        throw new PermanentFailureException("planned");
      }
    }

    void suffer() throws Exception {
      world.randomFaults(
          SimulatedFault.KILL,
          SimulatedFault.CUT,
          SimulatedFault.ISOLATION,
          SimulatedFault.LOST_CONNECTIONS);
      for (int step = 0; step < STEPS; step++) {
        if (workers.size() < 2) {
          startWorker();
        }
        call("key-" + dice(KEYS));
        assertThat(untilAnswered(timers::counts).paused())
            .isEqualTo(byKey.values().stream().filter(timer -> timer.pausedAt != NEVER).count());
        disturb(dice(100), workers.get(dice(workers.size())));
        world.advance(Duration.ofMillis(dice(1_000)));
      }
      world.heal();
    }

    void call(String key) throws Exception {
      Timer timer = byKey.get(key);
      int dice = dice(20);
      if (timer == null) {
        Timer created = new Timer(key, "timer " + byPayload.size());
        byKey.put(key, created);
        byPayload.put(created.payload, created);
        set(created);
        created.setAt = operator.now();
      } else if (dice < 6) {
        assertThat(untilAnswered(() -> timers.pause(key))).isTrue();
        timer.pausedAt = Math.min(timer.pausedAt, revision());
      } else if (dice < 11) {
        resume(timer);
      } else if (dice < 15) {
        runNow(timer);
      } else if (dice < 17) {
        set(timer);
      } else if (dice < 19) {
        untilAnswered(() -> timers.replay(key));
      } else {
        untilAnswered(() -> timers.cancel(key));
        timer.cancelledAt = revision();
        byKey.remove(key);
      }
    }

    void set(Timer timer) throws Exception {
      untilAnswered(() -> {
        timers.set(timer.key, RECURRING, timer.payload);
        return true;
      });
    }

    void resume(Timer timer) throws Exception {
      timer.pausedAt = NEVER;
      assertThat(untilAnswered(() -> timers.resume(timer.key))).isTrue();
    }

    void runNow(Timer timer) throws InterruptedException {
      Instant now = operator.now().truncatedTo(ChronoUnit.MILLIS);
      if (RECURRING.next(now.minusMillis(1)).orElseThrow().equals(now)) {
        return; // The checks could not tell this run from that of the due time.
      }
      timer.requested.add(now);
      try {
        assertThat(timers.runNow(timer.key)).isTrue();
        timer.confirmed.add(now);
      } catch (IllegalStateException inUse) {
        assertThat(inUse).hasMessageContaining("has an additional run");
      } catch (EtcdException unanswered) {
        // The run may have been added or not.
      }
    }

    long revision() throws Exception {
      Client client = operator.coordinator().client();
      return untilAnswered(() -> Blocking.get(client, client.kv().get("any"))).revision();
    }

    @CanIgnoreReturnValue
    <T> T untilAnswered(Callable<T> call) throws Exception {
      for (int failures = 0; ; failures++) {
        try {
          return call.call();
        } catch (EtcdException e) {
          assertThat(failures).as("failures in a row: %s", e).isLessThan(1_000);
          world.advance(Duration.ofSeconds(1));
        }
      }
    }

    void disturb(int dice, Instance worker) {
      if (dice < 4) {
        workers.remove(worker);
        var _ = worker.terminate();
      } else if (dice < 8) {
        workers.remove(worker);
        worker.process().kill();
      } else if (dice < 9) {
        worker.process().pause(TTL.plusSeconds(dice(8)));
      }
    }

    void settleAndCheck() throws Exception {
      isCalm = true;
      world.advance(Duration.ofSeconds(20));
      startWorker();
      for (Timer timer : byKey.values()) {
        resume(timer);
      }
      Instant resumed = operator.now();
      world.advance(Duration.ofSeconds(30));
      byPayload.values().forEach(Timer::check);
      for (Timer timer : byKey.values()) {
        assertThat(timer.lastStarts.lastKey()).as(timer.payload).isAfter(resumed);
        assertThat(timer.ended).as(timer.payload).containsAll(timer.confirmed);
        assertThat(timers.pause(timer.key)).isTrue();
        assertThat(timers.cancel(timer.key)).isTrue();
      }
      world.advance(Duration.ofSeconds(5));
      assertThat(timers.counts()).isEqualTo(new TimerCounts(0, 0, 0, 0, 0));
      assertThat(Stage.stored(world, operator.coordinator().client())).isEmpty();
      assertThat(postponed.check(operator.coordinator().client())).isNotEmpty();
    }
  }
}

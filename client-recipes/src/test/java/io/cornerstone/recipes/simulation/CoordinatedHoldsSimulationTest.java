package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.CornerstoneException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.lock.internal.AsyncEntry;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.testkit.history.History;
import io.cornerstone.testkit.history.Invocation;
import io.cornerstone.testkit.history.Locks;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedFault;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Coordinators lead with listeners, take several names and acquire, while they, the members and the
 * network fail. The checks are those of {@link HoldSimulationTest}.
 */
class CoordinatedHoldsSimulationTest {
  private static final int SEEDS = Boolean.getBoolean("cornerstone.long") ? 30 : 2;
  private static final List<String> INSTANCES = List.of("anna", "bert", "carl");

  /** What has ended a thread of an application. */
  private static final List<Throwable> FAILURES = new CopyOnWriteArrayList<>();

  /** What one start of an instance does for as long as it lives. */
  private interface Application {
    void start(Ledger ledger, Coordinator coordinator, String instance);
  }

  @Test
  void oneListenerLeadsAtATime() {
    Simulation.run(SEEDS, world -> run(world, CoordinatedHoldsSimulationTest::leadInTurns));
  }

  @Test
  void eachNameHasOneHolder() {
    Simulation.run(
        SEEDS,
        world ->
            run(
                world,
                (ledger, coordinator, instance) -> {
                  repeat(coordinator, () -> lockSome(ledger, coordinator, instance, false));
                  repeat(coordinator, () -> lockSome(ledger, coordinator, instance, true));
                }));
  }

  /** Coroutines, futures and Monos share this wait. */
  @Test
  void waitsWithoutAThreadExcludeEachOtherAndThreads() {
    Simulation.run(
        SEEDS,
        world ->
            run(
                world,
                (ledger, coordinator, instance) -> {
                  repeat(coordinator, () -> lockSome(ledger, coordinator, instance, false));
                  repeat(coordinator, () -> enterSome(ledger, coordinator, instance));
                  repeat(coordinator, () -> enterSome(ledger, coordinator, instance));
                }));
  }

  /** Without a pause, a listener always has the time to stop before the next one starts. */
  @Test
  void theListenersOfLiveProcessesNeverOverlap() {
    Simulation.run(
        SEEDS,
        world -> {
          Ledger ledger =
              run(
                  world,
                  CoordinatedHoldsSimulationTest::leadInTurns,
                  SimulatedFault.CUT,
                  SimulatedFault.ISOLATION,
                  SimulatedFault.LOST_CONNECTIONS,
                  SimulatedFault.STALLED_DISK);
          assertThat(ledger.overlaps).isEmpty();
        });
  }

  private static Ledger run(World world, Application application, SimulatedFault... faults) {
    SimulatedCluster cluster = world.cluster(3);
    Ledger ledger = new Ledger(world);
    FAILURES.clear();
    for (String name : INSTANCES) {
      world.process(
          name,
          process ->
              application.start(ledger, Pair.coordinator(process.connect(cluster), name), name));
    }
    world.randomFaults(faults);
    world.advance(Duration.ofSeconds(60));
    world.heal();
    for (String name : INSTANCES) {
      int before = ledger.writes.getOrDefault(name, 0);
      world.await(
          name + " works after the faults", () -> ledger.writes.getOrDefault(name, 0) > before + 1);
    }
    assertThat(ledger.history.calls()).hasSizeGreaterThan(20);
    assertThat(ledger.wrongCalls).isEmpty();
    assertThat(FAILURES).isEmpty();
    ledger.history.check();
    ledger.admissions.check(world, cluster.newClient());
    return ledger;
  }

  private static void repeat(Coordinator coordinator, Pair.Step step) {
    var _ =
        Pair.onThread(
                coordinator,
                () -> {
                  while (true) {
                    try {
                      step.run();
                    } catch (TimeoutException | CornerstoneException expected) {
                      // The faults cause these.
                    }
                    sleep(coordinator, SECOND);
                  }
                })
            .exceptionally(failure -> {
              if (!(failure instanceof InterruptedException)) {
                FAILURES.add(failure);
              }
              return null;
            });
  }

  private static void leadInTurns(Ledger ledger, Coordinator coordinator, String instance) {
    Feed listener = new Feed(ledger, instance);
    LeaderTask task = coordinator.lead("a", listener);
    repeat(
        coordinator,
        () -> {
          task.awaitLeadership(WAIT);
          CoordinatedHold hold = requireNonNull(listener.last);
          sleep(coordinator, SECOND);
          try {
            ledger.write(instance, "a", hold);
          } finally {
            task.resign();
          }
        });
  }

  private static void lockSome(
      Ledger ledger, Coordinator coordinator, String instance, boolean acquires)
      throws InterruptedException, TimeoutException {
    List<String> names = someNames(ledger);
    CoordinatedHold.Work<RuntimeException> work =
        hold -> {
          names.forEach(name -> ledger.admit(instance, name, hold));
          sleep(coordinator, Duration.ofMillis(500));
          ledger.write(instance, names.get(0), hold);
        };
    if (acquires) {
      try (CoordinatedHold hold = coordinator.locks(names).acquire(WAIT)) {
        work.run(hold);
      }
    } else {
      coordinator.locks(names).run(WAIT, work);
    }
  }

  private static List<String> someNames(Ledger ledger) {
    List<String> choices = List.of("a", "b", "ab", "ba", "bc", "cab");
    return List.of(choices.get(ledger.world.random().nextInt(choices.size())).split(""));
  }

  /** A third of the waits is cancelled, some of them at about the moment of the grant. */
  private static void enterSome(Ledger ledger, Coordinator coordinator, String instance)
      throws InterruptedException, TimeoutException {
    List<String> names = someNames(ledger);
    CoordinatedAccess locks = coordinator.locks(names);
    RandomGenerator random = ledger.world.random();
    Duration patience = random.nextInt(3) == 0 ? Duration.ofMillis(random.nextInt(20)) : WAIT;
    AsyncEntry entry =
        Blocking.await(
                LockAccess.get().withoutThread(locks).enterAlone(WAIT.dividedBy(2)),
                Deadline.after(patience, coordinator.client()))
            .orElseThrow();
    try {
      CoordinatedHold hold = entry.begin(() -> {});
      names.forEach(name -> ledger.admit(instance, name, hold));
      try (Registration _ = entry.lendToThread()) {
        assertThat(locks.call(SECOND, CoordinatedHold::key)).isEqualTo(hold.key());
        sleep(coordinator, Duration.ofMillis(200));
      } catch (InterruptedException expected) {
        // The hold is no longer certain, so the write may be refused.
      }
      ledger.write(instance, names.get(0), hold);
    } finally {
      Deadline.never(coordinator.client()).await(entry.leave(null));
    }
  }

  private static final class Feed implements LeaderTask.Listener {
    private final Ledger ledger;
    private final String instance;
    private boolean isRunning;
    private @Nullable CoordinatedHold last;

    Feed(Ledger ledger, String instance) {
      this.ledger = ledger;
      this.instance = instance;
    }

    @Override
    public void onElected(CoordinatedHold hold) {
      toggle(true);
      last = hold;
      ledger.admit(instance, "a", hold);
      if (++ledger.consumers > 1) {
        ledger.overlaps.add(instance + " at " + ledger.world.elapsed());
      }
    }

    @Override
    public void onRevoked(CoordinatedHold hold) {
      toggle(false);
      ledger.consumers--;
    }

    private void toggle(boolean runs) {
      if (isRunning == runs) {
        ledger.wrongCalls.add(instance + " got one call twice at " + ledger.world.elapsed());
      }
      isRunning = runs;
    }
  }

  private static final class Ledger {
    final World world;
    final History<Invocation> history;
    final Admissions admissions = new Admissions();
    final Map<String, Integer> writes = new HashMap<>();
    final List<String> overlaps = new ArrayList<>();
    final List<String> wrongCalls = new ArrayList<>();
    private final Set<Long> admitted = new HashSet<>();
    int consumers;

    Ledger(World world) {
      this.world = world;
      this.history = world.newHistory(Locks.MODEL);
    }

    void admit(String instance, String name, Hold hold) {
      admissions.add(hold, name + "/", 0);
      if (hold.isHeld()) { // Otherwise it may have ended before this moment.
        admitted.add(hold.fencingToken());
        history.begin(instance, Locks.acquire(name)).returned(hold.fencingToken());
        history.begin("cluster", Locks.expire(name, hold.fencingToken()));
      }
    }

    void write(String instance, String name, CoordinatedHold hold) throws InterruptedException {
      if (!admitted.contains(hold.fencingToken())) {
        return;
      }
      History.Running<Invocation> running =
          history.begin(instance, Locks.write(name, hold.fencingToken()));
      try {
        hold.write(Op.put("result", instance));
        running.returned(true);
        writes.merge(instance, 1, Integer::sum);
      } catch (HoldLostException refused) {
        running.returned(false);
      }
    }
  }
}

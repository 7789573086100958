package io.cornerstone.recipes.simulation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * No two calls under one name overlap, unless one ignores its interrupt. Processes release, take
 * over and force each other while they are cut off. None is paused: its work could not stop.
 */
class WorkOverlapSimulationTest {
  private static final int SEEDS = 2;
  private static final String NAME = "job";
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Duration GRACE = Duration.ofMillis(300);
  private static final Duration TIME_TO_STOP = Duration.ofMillis(100);

  /** With less guaranteed time, the safety margin of a call would be below the time to stop. */
  private static final Duration REMAINING_MIN = Duration.ofSeconds(2);

  @Test
  void noTwoCallsOverlap() {
    Simulation.run(SEEDS, world -> new Run(world).check());
  }

  private static final class Run {
    private final World world;
    private final Set<String> atWork = new LinkedHashSet<>();
    private final List<String> overlaps = new ArrayList<>();
    private int stoppedCalls;

    Run(World world) {
      this.world = world;
    }

    void check() {
      SimulatedCluster cluster = world.cluster(3);
      List<SimulatedProcess> processes = new ArrayList<>();
      for (String name : List.of("anna", "bert", "carl")) {
        processes.add(world.process(name, own -> round(name, own, own.connect(cluster))));
      }
      for (int cut = 0; cut < 10; cut++) {
        world.advance(upTo(4_000));
        world.isolate(processes.get(world.random().nextInt(processes.size())));
        world.advance(upTo(7_000));
        world.heal();
      }
      assertThat(overlaps).as("calls that overlap").isEmpty();
      assertThat(stoppedCalls).isGreaterThan(5);
    }

    private Duration upTo(int millis) {
      return Duration.ofMillis(world.random().nextInt(millis));
    }

    private void round(String name, SimulatedProcess process, Client client) {
      var _ =
          Session.open(client, TTL)
              .thenCompose(session ->
                  acquire(session)
                      .thenCompose(hold -> work(name, process, hold))
                      .whenComplete((done, failure) -> session.closeAsync()))
              .whenComplete((done, failure) -> later(process, () -> round(name, process, client)));
    }

    private void later(SimulatedProcess process, Runnable task) {
      var _ = process.executor().schedule(task, upTo(3_000).toMillis(), MILLISECONDS);
    }

    private CompletableFuture<? extends Hold> acquire(Session session) {
      Mutex mutex = new Mutex(session, NAME);
      return switch (world.random().nextInt(3)) {
        case 0 -> mutex.acquire();
        case 1 -> mutex.requestRelease("my turn", GRACE).thenCompose(done -> mutex.acquire());
        default -> new Election(session.client(), NAME).takeOver(session, Bytes.EMPTY, GRACE);
      };
    }

    private CompletableFuture<Boolean> work(String name, SimulatedProcess process, Hold hold) {
      if (hold.remaining().compareTo(REMAINING_MIN) < 0) {
        return CompletableFuture.completedFuture(false);
      }
      switch (world.random().nextInt(3)) {
        case 0 -> hold.onReleaseRequested(request -> hold.release());
        case 1 -> later(process, hold::release);
        default -> {} // Has to be forced.
      }
      return hold.callAsync(() -> begin(name, process));
    }

    private SlowToStop begin(String name, SimulatedProcess process) {
      if (!atWork.isEmpty()) {
        overlaps.add(name + " beside " + atWork + " at " + world.elapsed());
      }
      atWork.add(name);
      SlowToStop work = new SlowToStop(process.executor(), TIME_TO_STOP);
      work.endAfter(upTo(10_000));
      var _ =
          work.thenRun(() -> {
            atWork.remove(name);
            stoppedCalls += work.isAskedToStop() ? 1 : 0;
          });
      return work;
    }
  }
}

package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.history.History;
import io.cornerstone.testkit.history.Invocation;
import io.cornerstone.testkit.history.Locks;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Processes contend for a lock or a leadership while they, the members and the network fail. At
 * most one of them has it at a time, and only that one can make guarded writes.
 */
class HoldSimulationTest {
  private static final int SEEDS = 2;

  @Test
  void aLockHasOneHolder() {
    Simulation.run(
        SEEDS,
        world -> run(world, session -> new Mutex(session, "job").acquire().thenApply(h -> h)));
  }

  @Test
  void anElectionHasOneLeader() {
    Simulation.run(
        SEEDS,
        world ->
            run(
                world,
                session ->
                    new Election(session.client(), "job")
                        .campaign(session, "me")
                        .thenApply(h -> h)));
  }

  private static void run(World world, Function<Session, CompletableFuture<Hold>> acquire) {
    SimulatedCluster cluster = world.cluster(3);
    History<Invocation> history = world.newHistory(Locks.MODEL);
    Admissions admissions = new Admissions();
    Function<Session, CompletableFuture<Hold>> noted =
        session ->
            acquire
                .apply(session)
                .thenApply(hold -> {
                  admissions.add(hold, "job/", 0);
                  return hold;
                });
    List<Worker> workers = new ArrayList<>();
    for (String name : List.of("anna", "bert", "carl")) {
      Worker worker = new Worker(name, history, noted);
      workers.add(worker);
      world.process(name, process -> worker.start(process.connect(cluster), process.executor()));
    }
    world.randomFaults();
    world.advance(Duration.ofSeconds(60));
    world.heal();
    for (Worker worker : workers) {
      int rounds = worker.rounds();
      world.await(worker + " works after the faults", () -> worker.rounds() > rounds + 1);
    }
    assertThat(history.calls()).hasSizeGreaterThan(20);
    history.check();
    admissions.check(world, cluster.newClient());
  }
}

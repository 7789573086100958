package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Processes that take one lock again and again, so they keep their watchers. Some give up at random
 * places in the queue. Each holder checks in the cluster that its key is the oldest.
 */
class EagerContendersSimulationTest {
  @ParameterizedTest
  @ValueSource(ints = {3, 7})
  void onlyTheOldestContenderIsAdmitted(int processes) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          List<Eager> all = IntStream.range(0, processes).mapToObj(i -> new Eager(world)).toList();
          for (Eager one : all) {
            world.process("p" + all.indexOf(one), own -> one.open(own, own.connect(cluster)));
          }
          world.randomFaults();
          world.advance(Duration.ofSeconds(12));
          world.heal();
          for (Eager one : all) {
            one.isPatient = true;
            int rounds = one.rounds;
            world.await("each works after the faults", () -> one.rounds > rounds + 1);
          }
          assertThat(all).flatMap(one -> one.overtaken).isEmpty();
        });
  }

  private static final class Eager {
    final World world;
    final List<KeyValue> overtaken = new ArrayList<>();
    int rounds;
    boolean isPatient;

    Eager(World world) {
      this.world = world;
    }

    void open(SimulatedProcess process, Client client) {
      var _ =
          Session.open(client, Duration.ofSeconds(5))
              .whenComplete((session, failure) ->
                  later(
                      process,
                      100,
                      failure == null
                          ? () -> contend(process, session)
                          : () -> open(process, client)));
    }

    private void contend(SimulatedProcess process, Session session) {
      if (session.state().isFinal()) {
        open(process, session.client());
        return;
      }
      CompletableFuture<Hold> request = new Mutex(session, "job").acquire();
      if (!isPatient && world.random().nextInt(4) == 0) {
        later(process, 100, () -> request.cancel(true));
      }
      var _ =
          request
              .thenCompose(hold -> check(session.client(), hold))
              .whenComplete((done, failure) -> later(process, 40, () -> contend(process, session)));
    }

    private CompletableFuture<?> check(Client client, Hold hold) {
      return client
          .txn()
          .guardedBy(hold)
          .then(Op.get(KeyRange.prefix("job/")))
          .commit()
          .thenAccept(seen -> {
            if (seen.succeeded()) {
              rounds++;
              seen.get(0).kvs().stream()
                  .filter(kv -> kv.createRevision() < hold.fencingToken())
                  .forEach(overtaken::add);
            }
          })
          .handle((done, failure) -> hold)
          .thenCompose(Hold::release);
    }

    private void later(SimulatedProcess process, int millisMax, Runnable task) {
      int millis = world.random().nextInt(millisMax);
      var _ = process.executor().schedule(task, millis, TimeUnit.MILLISECONDS);
    }
  }
}

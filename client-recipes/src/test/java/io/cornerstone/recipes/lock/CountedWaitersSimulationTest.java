package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Waiters behind more holders than the first page shows, which they count instead of reading. */
class CountedWaitersSimulationTest {
  private static final int PERMITS = 12;
  private static final Duration CALM = Duration.ofMillis(500);

  private record Scene(World world, SimulatedProcess waiting, Session holders, Session waiters) {
    List<Hold> hold(String name, int count) {
      List<Hold> holds = new ArrayList<>();
      while (holds.size() < count) {
        holds.add(world.await(new Semaphore(holders, name, PERMITS).acquire()));
      }
      return holds;
    }

    CompletableFuture<Hold> blockedWaiter() {
      CompletableFuture<Hold> waiter = new Semaphore(waiters, "s", PERMITS).acquire();
      assertBlocked(waiter);
      return waiter;
    }

    void assertBlocked(CompletableFuture<Hold> waiter) {
      world.advance(CALM);
      assertThat(waiter).isNotDone();
    }

    void assertReleaseAdmits(Hold hold, CompletableFuture<Hold> waiter) {
      world.await(hold.release());
      world.advance(CALM);
      assertThat(waiter).isCompleted();
    }
  }

  private record Request(int permits, CompletableFuture<Hold> result) {}

  private static void run(int seeds, Consumer<Scene> scenario) {
    Simulation.run(
        seeds,
        world -> {
          RareDelays.switchOff(world); // Each step must end within CALM.
          SimulatedCluster cluster = world.cluster(1);
          SimulatedProcess waiting = world.process("waiter");
          Session holders = world.await(Session.open(cluster.newClient()));
          Session waiters = world.await(Session.open(waiting.connect(cluster)));
          scenario.accept(new Scene(world, waiting, holders, waiters));
        });
  }

  @Test
  void aLaterWaiterThatLeavesMakesNoRoom() {
    run(
        1,
        scene -> {
          List<Hold> holds = scene.hold("s", PERMITS);
          CompletableFuture<Hold> first = scene.blockedWaiter();

          scene.blockedWaiter().cancel(true);

          scene.assertBlocked(first);
          scene.assertReleaseAdmits(holds.get(0), first);
        });
  }

  @Test
  void aSemaphoreWithANestedNameAndAsManyPermitsTakesNone() {
    run(
        1,
        scene -> {
          List<Hold> nested = scene.hold("s/a", 3);
          List<Hold> holds = scene.hold("s", PERMITS);
          CompletableFuture<Hold> waiter = scene.blockedWaiter();

          scene.world.await(nested.get(0).release());

          scene.assertBlocked(waiter);
          scene.assertReleaseAdmits(holds.get(0), waiter);
        });
  }

  @Test
  void aCopyOfAKeyWithoutALeaseTakesNoPermit() {
    run(
        1,
        scene -> {
          Client client = scene.holders.client();
          Hold original = scene.hold("s", 1).get(0);
          Bytes value = scene.world.await(client.kv().get(original.key())).kvs().get(0).value();
          scene.world.await(client.kv().put(Bytes.of("s/copy"), value));
          scene.hold("s", PERMITS - 1);

          scene.assertReleaseAdmits(original, scene.blockedWaiter());
        });
  }

  @Test
  void aHolderOfAnEarlierVersionTakesAPermit() {
    run(
        1,
        scene -> {
          Bytes key = Bytes.of("s/" + scene.holders.leaseId().hex() + "-999");
          PutOptions attached = PutOptions.DEFAULT.withLease(scene.holders.leaseId());
          scene.world.await(scene.holders.client().kv().put(key, Bytes.EMPTY, attached));
          List<Hold> holds = scene.hold("s", PERMITS - 1);

          scene.assertReleaseAdmits(holds.get(0), scene.blockedWaiter());
        });
  }

  @Test
  void deletionsThatWereCompactedDuringAnOutageAreCounted() {
    for (boolean hasData : List.of(false, true)) {
      run(
          1,
          scene -> {
            World world = scene.world;
            Client client = scene.holders.client();
            List<Hold> holds = scene.hold("s", PERMITS);
            CompletableFuture<Hold> first = scene.blockedWaiter();
            CompletableFuture<Hold> second = scene.blockedWaiter();
            world.isolate(scene.waiting);
            world.await(holds.get(0).release());
            long revision = world.await(client.kv().put(hasData ? "s/x" : "x", "")).revision();
            world.await(client.kv().compact(revision));
            world.advance(Duration.ofSeconds(20));

            world.heal();

            world.await(first);
            scene.assertBlocked(second);
            scene.assertReleaseAdmits(holds.get(1), second);
          });
    }
  }

  @Test
  void exactlyTheRequestsAtTheFrontAreAdmitted() {
    for (int seed = 1; seed < 4; seed++) {
      SplittableRandom random = new SplittableRandom(TestSeeds.vary(seed));
      run(seed, scene -> churn(scene, random));
    }
  }

  /** A request races with the end of another one, so that counts and watchers have gaps. */
  private static void churn(Scene scene, SplittableRandom random) {
    List<Request> queue = new ArrayList<>();
    for (int round = 0; round < 40; round++) {
      Session session = random.nextBoolean() ? scene.holders : scene.waiters;
      int permits = random.nextInt(4) == 0 ? 3 : 1;
      queue.add(new Request(permits, new Semaphore(session, "s", PERMITS).acquire(permits)));
      scene.world.advance(Duration.ofNanos(random.nextInt(10_000_000)));
      while (queue.size() > 10 + random.nextInt(10)) {
        CompletableFuture<Hold> leaving = queue.remove(random.nextInt(queue.size())).result();
        if (!leaving.cancel(true)) {
          leaving.join().release();
        }
      }
      scene.world.advance(CALM);
      int asked = 0;
      for (Request request : queue) {
        asked += request.permits();
        assertThat(request.result().isDone()).as("round " + round).isEqualTo(asked <= PERMITS);
      }
    }
  }
}

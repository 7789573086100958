package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Contenders that have different numbers of permits, as during a deployment. */
class ResizedSemaphoreSimulationTest {
  private static final Duration CALM = Duration.ofMillis(500);

  private record Request(int size, int wanted, CompletableFuture<Hold> result) {}

  private static CompletableFuture<Hold> request(World world, Session session, int size) {
    CompletableFuture<Hold> result = new Semaphore(session, "s", size).acquire();
    world.advance(CALM);
    return result;
  }

  /** The key before the last request is a holder in the first case, and a waiter in the second. */
  @ParameterizedTest
  @CsvSource({"5, 3", "2, 3"})
  void aWaiterDoesNotDependOnASiblingWithAnotherNumber(int siblingsSize, int ownSize) {
    Simulation.run(
        1,
        world -> {
          Session session = world.await(Session.open(world.cluster(1).newClient()));
          List<Hold> holds = new ArrayList<>();
          while (holds.size() < 3) {
            holds.add(request(world, session, 3).join());
          }
          CompletableFuture<Hold> sibling = request(world, session, siblingsSize);
          CompletableFuture<Hold> own = request(world, session, ownSize);
          world.await(holds.get(0).release());
          world.advance(CALM);
          assertThat(own).isNotDone();

          world.await(holds.get(1).release());
          world.advance(CALM);

          assertThat(List.of(sibling, own)).allMatch(CompletableFuture::isDone);
        });
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "3, 5", "10, 14"})
  void exactlyTheRequestsWithRoomByTheirOwnNumberAreAdmitted(int low, int high) {
    Simulation.run(
        low,
        world -> {
          RareDelays.switchOff(world); // Each step must end within CALM.
          SimulatedCluster cluster = world.cluster(1);
          Session first = world.await(Session.open(cluster.newClient()));
          Session second = world.await(Session.open(cluster.newClient()));
          SplittableRandom random = new SplittableRandom(TestSeeds.vary(low));
          List<Request> queue = new ArrayList<>();
          for (int round = 0; round < 80; round++) {
            // The deployment begins after 20 rounds, and ends after 60.
            int size = random.nextInt(40) < round - 20 ? high : low;
            int wanted = size > 1 && random.nextInt(4) == 0 ? 2 : 1;
            Semaphore semaphore = new Semaphore(random.nextBoolean() ? first : second, "s", size);
            queue.add(new Request(size, wanted, semaphore.acquire(wanted)));
            world.advance(CALM);
            while (queue.size() > high + random.nextInt(6)) {
              CompletableFuture<Hold> leaving = queue.remove(random.nextInt(high)).result();
              if (!leaving.cancel(true)) {
                leaving.join().release();
              }
            }
            world.advance(CALM);
            int asked = 0;
            for (Request request : queue) {
              asked += request.wanted();
              assertThat(request.result().getNow(null) != null)
                  .as("round " + round)
                  .isEqualTo(asked <= request.size());
            }
          }
        });
  }

  @Test
  void theDifferenceIsLoggedOnce() {
    Simulation.run(
        1,
        world -> {
          try (CapturedLog log = new CapturedLog()) {
            Session session = world.await(Session.open(world.cluster(1).newClient()));
            for (int size : List.of(3, 3, 5, 5, 5)) {
              assertThat(request(world, session, size)).isCompleted();
            }

            assertThat(log.lines("the semaphore s"))
                .singleElement()
                .asString()
                .contains("has 5 permits here, and 3 for another contender");
          }
        });
  }
}

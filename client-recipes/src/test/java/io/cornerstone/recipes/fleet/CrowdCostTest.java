package io.cornerstone.recipes.fleet;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedReadWriteLock;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.Traffic.Counts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the cost for each participant if 20 or 200 of them, on ten clients, come at once. */
class CrowdCostTest {
  private static final Duration WAIT = Duration.ofHours(1);

  private interface Use {
    void run(Coordinator own, int index) throws Exception;
  }

  private interface Phase {
    /** Returns the counts of the whole crowd. */
    Counts run(Fleet fleet, List<Coordinator> crowd) throws Exception;
  }

  @Test
  void aPermitCostsAtMostTwiceAsMuchInALargeCrowd() {
    assertFlat(name -> (own, index) -> own.semaphore(name, 5).run(WAIT, hold -> {}));
  }

  @Test
  void aReadWriteLockCostsAtMostTwiceAsMuchInALargeCrowd() {
    assertFlat(name ->
        (own, index) -> {
          CoordinatedReadWriteLock lock = own.readWriteLock(name);
          CoordinatedAccess side = index % 10 == 0 ? lock.write() : lock.read();
          side.run(WAIT, hold -> {});
        });
  }

  /** A member enters, reads the mark, confirms its key, leaves, and looks for stragglers. */
  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void aRoundOfADoubleBarrierCostsEachMemberFiveRequestsAndOneWatcher(int size) {
    Use round = (own, index) -> own.doubleBarrier("step", size).run(WAIT, () -> {});

    Counts each =
        count(
                size,
                (fleet, crowd) -> {
                  RareDelays.switchOff(fleet.world); // A slow member would be a straggler.
                  runAll(fleet, crowd, round); // The first round also checks the name.
                  fleet.advance(300);
                  var _ = fleet.traffic.take();
                  return inRounds(1, name -> round).run(fleet, crowd);
                })
            .per(size);

    assertThat(each.requests()).isBetween(4.5, 5.5);
    assertThat(each.watchRequests()).isBetween(1.0, 2.0);
    assertThat(each.events()).isBetween(1.0, 2.0);
  }

  /** The waiters follow the youngest member, so this is the worst order. */
  @Test
  void aMemberOfADoubleBarrierLooksForStragglersAboutOnceASecond() {
    int size = 40;
    Use round =
        (own, index) -> {
          sleep(own, 50L * index);
          own.doubleBarrier("step", size).run(WAIT, () -> sleep(own, 250L * (size - index)));
        };

    Counts each = count(size, inRounds(1, name -> round)).per(size);

    // A member waits five seconds on average. Each look is two requests, and the round has six.
    assertThat(each.requests()).isBetween(10.0, 20.0);
  }

  private static void sleep(Coordinator own, long millis) throws InterruptedException {
    Deadline.after(Duration.ofMillis(millis), own.client()).await(new CompletableFuture<>());
  }

  @Test
  void newInstancesCostACallerTheSameInALargeService() {
    Counts few = count(20, CrowdCostTest::registerTenMore);
    Counts many = count(200, CrowdCostTest::registerTenMore);

    assertThat(many.events()).isBetween(10.0, few.events());
    assertThat(many.bytes()).isBetween(1_000.0, 1.25 * few.bytes());
  }

  /** The new keys lie all over the range of those that the only caller knows. */
  private static Counts registerTenMore(Fleet fleet, List<Coordinator> crowd) throws Exception {
    Use register =
        (own, index) ->
            new Service<>(own.client(), "api", Codec.UTF8).register(own.sessions(), "host:80");
    runAll(fleet, crowd, register);
    CoordinatedService<String> caller = fleet.user.service("api", Codec.UTF8);
    fleet.world.await("all are known", () -> caller.instances().size() == crowd.size());
    fleet.advance(2_000);
    var _ = fleet.traffic.take();

    int step = crowd.size() / 10;
    for (int i = 0; i < crowd.size(); i += step) {
      register.run(crowd.get(i), i);
    }
    fleet.world.await("all are known", () -> caller.instances().size() == crowd.size() + 10);
    return fleet.traffic.take();
  }

  /** The order of arrival decides how many of a small crowd wait, so ten such crowds count. */
  private static void assertFlat(Function<String, Use> use) {
    Counts few = count(20, inRounds(10, use)).per(200);
    Counts many = count(200, inRounds(1, use)).per(200);

    assertThat(many.requests()).isBetween(2.0, 2 * few.requests());
    assertThat(many.events()).isBetween(0.5, 2 * few.events());
    assertThat(many.bytes()).isBetween(100.0, 2 * few.bytes());
  }

  private static Counts count(int size, Phase phase) {
    AtomicReference<Counts> counts = new AtomicReference<>();
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only(); // The requests are counted.
          Fleet fleet = new Fleet(world);
          List<Client> clients = Stream.generate(() -> fleet.start().client()).limit(10).toList();
          List<Coordinator> crowd = new ArrayList<>();
          for (int i = 0; i < size; i++) {
            crowd.add(Coordinator.of(clients.get(i % clients.size())));
          }
          Use openSession = (own, index) -> own.lock("own-" + index).run(WAIT, hold -> {});
          runAll(fleet, crowd, openSession);
          var _ = fleet.traffic.take();
          counts.set(phase.run(fleet, crowd));
        });
    System.out.printf("%3d participants %s%n", size, counts.get());
    return requireNonNull(counts.get());
  }

  private static Phase inRounds(int rounds, Function<String, Use> use) {
    return (fleet, crowd) -> {
      for (int i = 0; i < rounds; i++) {
        runAll(fleet, crowd, use.apply("name-" + i));
        fleet.advance(300); // The watches that waiters have kept end.
      }
      return fleet.traffic.take();
    };
  }

  private static void runAll(Fleet fleet, List<Coordinator> crowd, Use use) {
    List<CompletableFuture<Void>> calls = new ArrayList<>();
    for (Coordinator own : crowd) {
      int index = calls.size();
      CompletableFuture<Void> call = new CompletableFuture<>();
      calls.add(call);
      Environment.of(own.client())
          .threads("caller")
          .execute(() -> {
            try {
              use.run(own, index);
              call.complete(null);
            } catch (Exception e) {
              call.completeExceptionally(e);
            }
          });
    }
    calls.forEach(fleet.world::await);
  }
}

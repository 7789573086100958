package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.ExactLinks;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a hand-over costs while processes take one lock in turn. */
class LockCostTest {
  private static final int HAND_OVERS = 120;

  private static final Offset<Double> MARGIN = Offset.offset(0.25);

  @ParameterizedTest
  @CsvSource({"1, 2, 0, 0", "3, 2, 0, 3", "8, 2, 0, 8", "12, 3, 2, 4", "60, 3, 2, 4"})
  void theCostOfAHandOverDoesNotGrow(int contenders, int requests, int watchers, int events) {
    Simulation.run(
        1,
        world -> {
          RareDelays.switchOff(world);
          SimulatedEtcd.only(); // The requests are counted.
          SimulatedCluster cluster = world.cluster(1);
          cluster.awaitReady();
          List<Contender> all =
              IntStream.range(0, contenders)
                  .mapToObj(i -> new Contender(world, cluster, i))
                  .toList();
          all.forEach(Contender::request);
          handOver(world, all, 2 * contenders);
          Cost before = cost(world, all);

          handOver(world, all, HAND_OVERS);

          Cost after = cost(world, all);
          assertThat(after.watchers() - before.watchers()).isCloseTo(watchers, MARGIN);
          assertThat(after.requests() - before.requests()).isCloseTo(requests, MARGIN);
          assertThat(after.events() - before.events()).isCloseTo(events, MARGIN);
        });
  }

  /** Each holder asks for its state, as {@code Coordinator} does, and then queues again. */
  private static void handOver(World world, List<Contender> all, int times) {
    for (int i = 0; i < times; i++) {
      world.await("a holder", () -> all.stream().anyMatch(one -> one.next.isDone()));
      Contender holder = all.stream().filter(one -> one.next.isDone()).findAny().orElseThrow();
      Hold hold = holder.next.join();
      assertThat(hold.isHeld()).isTrue();
      world.await(hold.release());
      holder.request();
    }
  }

  private static Cost cost(World world, List<Contender> all) {
    var streams = all.stream().map(one -> one.client.diagnose()).toList();
    return new Cost(
        all.stream().mapToLong(one -> one.tapped.calls.size()).sum() / (double) HAND_OVERS,
        streams.stream().mapToLong(one -> world.await(one).watches().sent()).sum()
            / (double) HAND_OVERS,
        streams.stream().mapToLong(one -> world.await(one).watches().received()).sum()
            / (double) HAND_OVERS);
  }

  /**
   * Counts for each measured hand-over.
   *
   * @param watchers requests that create or cancel one
   * @param events with the answers to those requests
   */
  private record Cost(double requests, double watchers, double events) {}

  private static final class Contender {
    final World world;
    final Client client;
    final TappedClient tapped;
    final Mutex mutex;
    CompletableFuture<Hold> next = new CompletableFuture<>();

    Contender(World world, SimulatedCluster cluster, int number) {
      this.world = world;
      SimulatedProcess process = world.process("contender-" + number);
      ExactLinks.setRoundTrip(world, process, Duration.ofMillis(2));
      client = process.connect(cluster);
      tapped = new TappedClient(client);
      mutex = new Mutex(world.await(Session.open(tapped.client())), "lock");
    }

    /** Returns when the cluster has answered, so the order of the contenders stays. */
    void request() {
      CompletableFuture<Object> entered = tapped.nextAnswer("commit");
      next = mutex.acquire();
      world.await(entered);
    }
  }
}

package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.prefetch.Prefetch;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Workers share a queue while they fail: the result of each item is written exactly once. */
class WorkQueueSimulationTest {
  private static final int ITEMS = 30;
  private static final Duration LONG_TTL = Duration.ofSeconds(60);
  private static final KeyRange RESULTS = KeyRange.prefix("results/");

  @Test
  void everyItemIsHandledOnce() {
    Simulation.run(2, WorkQueueSimulationTest::run);
  }

  private static void run(World world) {
    SimulatedCluster cluster = world.cluster(3);
    for (String name : List.of("anna", "bert")) {
      world.process(name, process -> work(open(process.connect(cluster)), process.executor()));
    }
    Client client = cluster.newClient();
    WorkQueue<String> queue = open(client);
    List<String> stored = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    world.randomFaults();
    for (int i = 0; i < ITEMS; i++) {
      String result = "results/item " + i;
      // A put whose session is lost fails, and its item may or may not be stored.
      var _ =
          queue
              .put("item " + i)
              .whenComplete((id, failure) -> (failure == null ? stored : failed).add(result));
      world.advance(Duration.ofSeconds(1));
    }
    world.heal();
    for (int i = 0; i < 60 && results(world, client).size() < ITEMS; i++) {
      world.advance(Duration.ofSeconds(1));
    }
    assertThat(stored).hasSize(ITEMS - failed.size()).hasSizeGreaterThan(ITEMS / 2);
    assertThat(results(world, client))
        .allMatch(result -> result.version() == 1)
        .extracting(result -> result.key().utf8())
        .containsAll(stored);
  }

  /** Every other item has a result, so shared acknowledgements and single ones mix. */
  @ParameterizedTest
  @EnumSource(names = {"ALL", "MIXED"})
  void workersWithAPrefetchLoseNoItem(Prefetch prefetch) {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 30 : 2, world -> runWorkers(world, prefetch));
  }

  private static void runWorkers(World world, Prefetch prefetch) {
    SimulatedCluster cluster = world.cluster(3);
    Set<Long> handled = new HashSet<>();
    for (int i = 0; i < 2; i++) {
      QueueOptions options = prefetch.of(i, QueueOptions.DEFAULT.withDeliveriesMax(0));
      world.process(
          "worker" + i, process -> startWorker(process.connect(cluster), options, handled));
    }
    Client client = cluster.newClient();
    WorkQueue<String> queue = open(client);
    List<Long> stored = new ArrayList<>();
    world.randomFaults();
    for (long i = 0; i < 10 * ITEMS; i++) {
      long item = i;
      var _ = queue.put("" + item).thenRun(() -> stored.add(item));
      world.advance(Duration.ofSeconds(i % 10 == 9 ? 1 : 0));
    }
    world.heal();
    world.advance(Duration.ofSeconds(60));
    assertThat(world.await(queue.counts())).isEqualTo(new QueueCounts(0, 0, 0, 0));
    assertThat(handled).containsAll(stored).hasSizeGreaterThan(5 * ITEMS);
    assertThat(results(world, client))
        .allMatch(result -> result.version() == 1)
        .hasSize((int) handled.stream().filter(item -> item % 2 == 0).count());
  }

  private static void startWorker(Client client, QueueOptions options, Set<Long> handled) {
    Coordinator.of(client, CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofSeconds(5)))
        .queue("jobs", Codec.DECIMAL, options)
        .startWorker(
            2,
            item -> {
              handled.add(item.payload());
              return item.payload() % 2 == 0
                  ? List.of(Op.put("results/" + item.payload(), "done"))
                  : List.of();
            });
  }

  @Test
  void aDeadProcessDelaysNobodyBeyondWhatItHeld() {
    Simulation.run(3, WorkQueueSimulationTest::runWithDeaths);
  }

  /** Workers die at random moments: waiting, claiming, or with an item. One survives. */
  private static void runWithDeaths(World world) {
    SimulatedCluster cluster = world.cluster(1);
    List<SimulatedProcess> living = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      SimulatedProcess process = world.process("worker" + i);
      work(open(process.connect(cluster), LONG_TTL), process.executor());
      living.add(process);
    }
    Client client = cluster.newClient();
    WorkQueue<String> queue = open(client, LONG_TTL);
    int items = 0;
    while (living.size() > 1) {
      for (int i = world.random().nextInt(1, 5); i > 0; i--) {
        world.await(queue.put("item " + items++));
      }
      world.advance(Duration.ofMillis(world.random().nextInt(20)));
      living.remove(world.random().nextInt(living.size())).kill();
      world.await(queue.put("item " + items++));
      world.advance(Duration.ofSeconds(3));

      QueueCounts counts = world.await(queue.counts());
      assertThat(counts.waiting()).as("free items that no living worker takes").isZero();
      assertThat(counts.taken())
          .as("at most one per dead worker")
          .isLessThanOrEqualTo(6 - living.size());
    }
    world.advance(LONG_TTL.plusSeconds(5));
    assertThat(results(world, client)).hasSize(items).allMatch(result -> result.version() == 1);
  }

  private static List<KeyValue> results(World world, Client client) {
    return world.await(client.kv().get(RESULTS)).kvs();
  }

  private static WorkQueue<String> open(Client client) {
    return open(client, Duration.ofSeconds(5));
  }

  private static WorkQueue<String> open(Client client, Duration ttl) {
    SessionKeeper sessions = SessionKeeper.start(client, ttl);
    return new WorkQueue<>(sessions, "jobs", Codec.UTF8);
  }

  private static void work(WorkQueue<String> queue, ScheduledExecutorService executor) {
    var _ =
        queue
            .take()
            .thenCompose(item -> item.ack(List.of(Op.put("results/" + item.payload(), "done"))))
            .whenComplete((done, failure) -> {
              var _ = executor.schedule(() -> work(queue, executor), 100, TimeUnit.MILLISECONDS);
            });
  }
}

package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.testkit.history.client.ClientHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Clients and members under random faults: every result must have an explanation. */
class ClientSimulationTest {
  private static final int SEEDS = 2;

  @Test
  void everyHistoryHasAnExplanation() {
    Simulation.run(SEEDS, ClientSimulationTest::run);
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    List<String> first = trace(5);
    assertThat(first).hasSizeGreaterThan(1000);
    assertThat(trace(5)).isEqualTo(first);
    assertThat(trace(6)).isNotEqualTo(first);
  }

  private static List<String> trace(long seed) {
    List<String> lines = new ArrayList<>();
    new SeedRun(
            TestSeeds.vary(seed),
            world -> {
              world.observe(lines::add);
              run(world);
              world.log("%d events", world.events().count());
            })
        .run();
    return lines;
  }

  private static void run(World world) {
    SimulatedCluster cluster = world.cluster(3);
    ClientHistory history = world.newClientHistory();
    List<Writer> writers = new ArrayList<>();
    for (String name : List.of("anna", "bert", "carl")) {
      SimulatedProcess process = world.process(name);
      Client client = history.record(name, process.connect(cluster));
      Watcher _ = client.watch().prefix("").from(1).listen(event -> {});
      writers.add(new Writer(client, process.executor(), world.random()));
    }
    writers.forEach(Writer::next);
    world.randomFaults();
    world.advance(Duration.ofSeconds(60));
    world.heal();
    for (Writer writer : writers) {
      int done = writer.done;
      world.await("progress after the faults", () -> writer.done > done + 10);
      writer.isOver = true;
    }
    world.advance(Duration.ofSeconds(10));
    history.check();
  }

  /** Sends one random request after another. */
  private static final class Writer {
    private final Client client;
    private final ScheduledExecutorService executor;
    private final RandomGenerator random;
    private int done;
    private boolean isOver;

    Writer(Client client, ScheduledExecutorService executor, RandomGenerator random) {
      this.client = client;
      this.executor = executor;
      this.random = random;
    }

    void next() {
      if (!isOver) {
        var _ =
            request()
                .whenComplete((answer, failure) -> {
                  done += failure == null ? 1 : 0;
                  var _ = executor.schedule(this::next, random.nextInt(200), TimeUnit.MILLISECONDS);
                });
      }
    }

    private CompletableFuture<?> request() {
      String key = "k" + random.nextInt(5);
      String value = "v" + random.nextInt(1000);
      return switch (random.nextInt(5)) {
        case 0 -> client.kv().get(key);
        case 1 -> client.kv().delete(key);
        case 2 ->
            client
                .txn()
                .when(Compare.missing(key))
                .then(Op.put(key, value))
                .otherwise(Op.get(key))
                .commit();
        case 3 ->
            client
                .leases()
                .grant(Duration.ofSeconds(5))
                .thenCompose(
                    lease -> client.kv().put(key, value, PutOptions.DEFAULT.withLease(lease.id())));
        default -> client.kv().put(key, value);
      };
    }
  }
}

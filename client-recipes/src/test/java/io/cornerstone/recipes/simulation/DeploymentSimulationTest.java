package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Instances close in order and start at random moments while all recipes work. */
class DeploymentSimulationTest {
  private static final int TICKS = 300;
  private static final int ITEMS = TICKS / 10;

  @Test
  void aDeploymentLosesNothing() {
    Simulation.run(3, world -> new Deployment(world).run());
  }

  @Test
  void theSeedDeterminesWhatThreadsDo() {
    List<List<Object>> runs = List.of(new ArrayList<>(), new ArrayList<>());
    for (List<Object> run : runs) {
      Simulation.run(
          1,
          world -> {
            Deployment deployment = new Deployment(world);
            deployment.run();
            run.add(List.of(deployment.ledger.orders, deployment.ledger.calls, world.elapsed()));
          });
    }
    assertThat(runs.get(1)).isEqualTo(runs.get(0));
  }

  private static final class Deployment {
    final World world;
    final SimulatedCluster cluster;
    final Coordinator consumer;
    final Shop.Ledger ledger = new Shop.Ledger();
    final Map<String, Shop> all = new HashMap<>();
    final List<Shop> running = new ArrayList<>();
    final List<CompletableFuture<LeaseId>> closes = new ArrayList<>();

    Deployment(World world) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.consumer = Coordinator.of(cluster.newClient());
    }

    void run() throws InterruptedException {
      CoordinatedService<String> shops = consumer.service("shop", Codec.UTF8);
      start();
      for (int tick = 0; tick < TICKS; tick++) {
        if (tick % 10 == 0) {
          queue("orders").put(tick / 10L);
          queue("photos").put(tick / 10L);
        }
        deploy();
        shops.choose().map(all::get).ifPresent(Shop::call);
        world.advance(Duration.ofMillis(world.random().nextInt(200)));
      }
      start();
      check();
    }

    private CoordinatedQueue<Long> queue(String name) {
      return consumer.queue(name, Codec.DECIMAL, Shop.ONCE);
    }

    private void deploy() {
      int dice = world.random().nextInt(20);
      if (dice == 0 && !running.isEmpty()) {
        closes.add(running.remove(world.random().nextInt(running.size())).terminate());
      } else if (dice < 3 && running.size() < 3) {
        start();
      }
    }

    private void start() {
      Shop shop = new Shop(world, cluster, "shop-" + all.size(), ledger);
      all.put(shop.name(), shop);
      running.add(shop);
    }

    private void check() throws InterruptedException {
      for (CompletableFuture<LeaseId> close : closes) {
        LeaseId lease = world.await(close);
        assertThat(world.await(consumer.client().leases().timeToLive(lease)).remaining())
            .as("the lease of a closed instance")
            .isEmpty();
      }
      world.advance(Duration.ofSeconds(1));
      assertThat(ledger.leaders).as("the successor").hasSize(1);
      for (String name : List.of("orders", "photos")) {
        QueueCounts counts;
        do {
          world.advance(Duration.ofSeconds(1));
          counts = world.await(queue(name).async().counts());
        } while (counts.waiting() + counts.taken() > 0 && world.elapsed().toMinutes() < 5);
        assertThat(counts).as(name).isEqualTo(new QueueCounts(0, 0, 0, 0));
      }

      List<Long> items = LongStream.range(0, ITEMS).boxed().toList();
      assertThat(ledger.faults).isEmpty();
      assertThat(ledger.orders).isSorted().containsAll(items);
      assertThat(ledger.photos).containsAll(items);
      assertThat(ledger.reports).isPositive();
      assertThat(consumer.counter("calls").get()).isPositive().isEqualTo(ledger.calls);
      assertThat(consumer.group("shops").members()).hasSameSizeAs(running);
    }
  }
}

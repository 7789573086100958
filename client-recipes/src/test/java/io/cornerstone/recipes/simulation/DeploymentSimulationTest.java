package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.prefetch.Prefetch;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Instances close in order and start at random moments while all recipes work. */
class DeploymentSimulationTest {

  private static final int SEEDS = Boolean.getBoolean("cornerstone.long") ? 30 : 2;

  @Test
  void aDeploymentLosesNothing() {
    Simulation.run(SEEDS, world -> new Deployment(world, Prefetch.NONE).run(300));
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "MIXED"})
  void aDeploymentLosesNothingWithAPrefetch(Prefetch prefetch) {
    Simulation.run(SEEDS, world -> new Deployment(world, prefetch).run(300));
  }

  @Test
  void theSeedDeterminesWhatThreadsDo() {
    List<List<Object>> runs = List.of(new ArrayList<>(), new ArrayList<>());
    for (List<Object> run : runs) {
      Simulation.run(
          1,
          world -> {
            Deployment deployment = new Deployment(world, Prefetch.NONE);
            deployment.run(50);
            run.add(List.of(deployment.ledger.orders, deployment.ledger.calls, world.elapsed()));
          });
    }
    assertThat(runs.get(1)).isEqualTo(runs.get(0));
  }

  private static final class Deployment {
    final World world;
    final SimulatedCluster cluster;
    final Coordinator consumer;
    final Prefetch prefetch;
    final Shop.Ledger ledger = new Shop.Ledger();
    final Map<String, Shop> all = new HashMap<>();
    final List<Shop> running = new ArrayList<>();
    final List<CompletableFuture<LeaseId>> closes = new ArrayList<>();

    Duration lastLed = Duration.ZERO; // Or when there was no candidate.

    Deployment(World world, Prefetch prefetch) {
      this.prefetch = prefetch;
      this.world = world;
      this.cluster = world.cluster(1);
      this.consumer = Coordinator.of(cluster.newClient());
    }

    void run(int ticks) throws InterruptedException {
      CoordinatedService<String> shops = consumer.service("shop", Codec.UTF8);
      start();
      for (int tick = 0; tick < ticks; tick++) {
        if (tick % 10 == 0) {
          queue("orders").put(tick / 10L);
          queue("photos").put(tick / 10L);
        }
        deploy();
        checkSuccessor();
        shops.choose().map(all::get).ifPresent(Shop::call);
        world.advance(Duration.ofMillis(world.random().nextInt(200)));
      }
      start();
      check(ticks / 10);
      running.stream().map(Shop::terminate).toList().forEach(world::await);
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

    private void checkSuccessor() {
      if (running.isEmpty() || !ledger.leaders.isEmpty()) {
        lastLed = world.elapsed();
      }
      assertThat(world.elapsed().minus(lastLed))
          .as("time without a leader")
          .isLessThan(Duration.ofSeconds(2));
    }

    private void start() {
      // A prefetch needs two deliveries. The ledger shows that none is used up.
      QueueOptions photos =
          prefetch == Prefetch.NONE
              ? Shop.ONCE
              : prefetch.of(all.size(), QueueOptions.DEFAULT.withDeliveriesMax(2));
      Shop shop = new Shop(world, cluster, "shop-" + all.size(), ledger, photos);
      all.put(shop.name(), shop);
      running.add(shop);
    }

    private void check(int itemCount) throws InterruptedException {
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

      List<Long> items = LongStream.range(0, itemCount).boxed().toList();
      assertThat(ledger.faults).isEmpty();
      assertThat(ledger.orders).isSorted().containsAll(items);
      assertThat(ledger.photos).containsAll(items);
      assertThat(ledger.reports).isPositive();
      assertThat(consumer.counter("calls").get()).isPositive().isEqualTo(ledger.calls);
      assertThat(consumer.group("shops").members()).hasSameSizeAs(running);
    }
  }
}

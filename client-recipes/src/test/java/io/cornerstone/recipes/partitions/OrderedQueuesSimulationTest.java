package io.cornerstone.recipes.partitions;

import static io.cornerstone.testkit.simulation.SimulatedFault.CUT;
import static io.cornerstone.testkit.simulation.SimulatedFault.ISOLATION;
import static io.cornerstone.testkit.simulation.SimulatedFault.LOST_CONNECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** With a queue for each partition, the items of one customer are handled in order. */
class OrderedQueuesSimulationTest {
  private static final int COUNT = 3;
  private static final int CUSTOMERS = 5;
  private static final int ORDERS = 60;
  private static final QueueOptions OPTIONS =
      QueueOptions.DEFAULT
          .withDeliveriesMax(0)
          .withBackoff(Duration.ofMillis(200), Duration.ofSeconds(1));

  private static CoordinatedQueue<Long> queue(Coordinator coordinator, int partition) {
    return coordinator.queue("orders/" + partition, Codec.DECIMAL, OPTIONS);
  }

  @Test
  void acrossDeploymentsKillsRetriesAndOutages() {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 100 : 2,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Coordinator producer = Coordinator.of(cluster.newClient());
          for (long order = 0; order < ORDERS; order++) {
            queue(producer, Partitions.partitionOf("c" + order % CUSTOMERS, COUNT)).put(order);
          }
          Map<Long, List<Long>> shipped = new TreeMap<>();
          List<App> apps = new ArrayList<>();
          world.randomFaults(CUT, ISOLATION, LOST_CONNECTIONS);
          for (int tick = 0; tick < 25; tick++) {
            apps.add(start(world, new App(world, cluster, "app-" + tick), shipped));
            world.advance(Duration.ofMillis(world.random().nextInt(4_000)));
            if (apps.size() > 2) {
              App old = apps.remove(world.random().nextInt(apps.size()));
              if (world.random().nextInt(5) == 0) {
                old.process.kill();
              } else {
                var _ = old.terminate();
              }
            }
          }
          world.heal();
          world.advance(Duration.ofMinutes(3));

          shipped.values().forEach(orders -> assertThat(orders).isSorted());
          assertThat(shipped.values().stream().flatMap(List::stream))
              .containsAll(LongStream.range(0, ORDERS).boxed().toList());
        });
  }

  private static App start(World world, App app, Map<Long, List<Long>> shipped) {
    CoordinatedQueue.Handler<Long> ship =
        order -> {
          app.sleep(world.random().nextInt(1_000));
          if (world.random().nextInt(4) == 0) {
            throw new IOException("planned");
          }
          shipped.computeIfAbsent(order % CUSTOMERS, first -> new ArrayList<>()).add(order);
        };
    app.coordinator.partitions(
        "orders",
        COUNT,
        (partition, hold) -> queue(app.coordinator, partition).handleInOrder(ship));
    return app;
  }

  @Test
  void aConsumerWithoutAHoldIsRefused() {
    Simulation.run(
        1,
        world -> {
          App app = new App(world, world.cluster(1), "anna");
          var consumer = app.run(() -> queue(app.coordinator, 0).handleInOrder(item -> {}));
          assertThat(App.failureOf(world, consumer)).hasMessageContaining("the only consumer");
        });
  }

  @Test
  void laterItemsGoOnAfterADeadLetter() {
    Simulation.run(
        1,
        world -> {
          App app = new App(world, world.cluster(1), "anna");
          CoordinatedQueue<Long> queue =
              app.coordinator.queue("q", Codec.DECIMAL, OPTIONS.withDeliveriesMax(3));
          for (long item = 0; item < 3; item++) {
            queue.put(item);
          }
          List<Long> attempts = new ArrayList<>();
          CoordinatedQueue.Handler<Long> handler =
              item -> {
                attempts.add(item);
                if (item < 2) {
                  throw item == 0 ? new IOException("down") : new PermanentFailureException("bad");
                }
              };
          app.coordinator.lead("q-consumer", hold -> queue.handleInOrder(handler));
          world.advance(Duration.ofSeconds(5));
          assertThat(attempts).containsExactly(0L, 0L, 0L, 1L, 2L);
          assertThat(queue.deadLetters(5)).extracting(DeadLetter::payload).containsExactly(0L, 1L);
        });
  }

  @Test
  void aHandOverIsNoDeliveryAndTheSuccessorWaitsForAHandlerThatIgnoresIt() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          List<String> handled = new ArrayList<>();
          List<Partitions> members = new ArrayList<>();
          for (String name : List.of("anna", "bert")) {
            App app = new App(world, cluster, name);
            CoordinatedQueue<String> queue =
                app.coordinator.queue("q", Codec.UTF8, OPTIONS.withDeliveriesMax(1));
            queue.put("of " + name);
            CoordinatedQueue.Handler<String> slow =
                item -> {
                  handled.add(name + ": " + item);
                  app.sleepUninterruptibly(name.equals("anna") ? 12_000 : 0);
                  Thread.interrupted(); // Swallowed.
                };
            members.add(app.coordinator.partitions("q", 1, (p, hold) -> queue.handleInOrder(slow)));
            world.advance(Duration.ofSeconds(1));
          }
          members.get(0).close();
          world.advance(Duration.ofSeconds(10));
          assertThat(handled).containsExactly("anna: of anna", "bert: of anna", "bert: of bert");
        });
  }

  /** The session of the first consumer lives on, and so its item stays taken. */
  @Test
  void theSuccessorAlsoWaitsIfTheHoldWasDeletedFromOutside() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          List<String> handled = new ArrayList<>();
          List<Bytes> holds = new ArrayList<>();
          for (String name : List.of("anna", "bert")) {
            App app = new App(world, cluster, name);
            CoordinatedQueue<String> queue = app.coordinator.queue("q", Codec.UTF8, OPTIONS);
            queue.put("of " + name);
            CoordinatedQueue.Handler<String> slow =
                item -> {
                  handled.add(name + ": " + item);
                  app.sleepUninterruptibly(name.equals("anna") ? 20_000 : 0);
                };
            app.coordinator.lead(
                "q-consumer",
                hold -> {
                  holds.add(hold.key());
                  queue.handleInOrder(slow);
                });
            world.await("the first item", () -> !handled.isEmpty());
          }

          world.await(cluster.newClient().kv().delete(holds.get(0)));
          world.await("the successor", () -> holds.size() == 2);
          world.advance(Duration.ofSeconds(5));
          assertThat(handled).containsExactly("anna: of anna");

          world.await("all items", () -> handled.contains("bert: of bert"));
          assertThat(handled).containsExactly("anna: of anna", "bert: of anna", "bert: of bert");
        });
  }

  @Test
  void aVisibilityTimeoutIsRefused() {
    Simulation.run(
        1,
        world -> {
          App app = new App(world, world.cluster(1), "anna");
          CoordinatedQueue<Long> queue =
              app.coordinator.queue(
                  "q", Codec.DECIMAL, OPTIONS.withVisibilityTimeout(Duration.ofSeconds(30)));
          var consumer =
              app.run(() ->
                  app.coordinator
                      .lock("only")
                      .run(App.TTL, hold -> queue.handleInOrder(item -> {})));
          world.advance(Duration.ofSeconds(5));
          assertThat(consumer).isCompletedExceptionally();
          assertThat(App.failureOf(world, consumer)).hasMessageContaining("withVisibilityTimeout");
        });
  }
}

package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Dead processes, foreign keys and faulty handlers do not stop a queue. */
class QueueProgressIT {
  private static WorkQueue<String> open(Client client) {
    return new WorkQueue<>(SessionKeeper.start(client, Duration.ofSeconds(60)), "q", Codec.UTF8);
  }

  @Test
  void aDeadIdleConsumerDoesNotStopTheOthers() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedProcess dying = world.process("dying");
          var _ = open(dying.connect(cluster)).take();
          world.advance(Duration.ofSeconds(1));
          WorkQueue<String> queue = open(cluster.newClient());
          CompletableFuture<Delivery<String>> taken = queue.take();
          world.advance(Duration.ofSeconds(1));
          dying.kill();

          world.await(queue.put("job"));
          world.advance(Duration.ofSeconds(2));

          assertThat(taken).isCompleted();
        });
  }

  @Test
  void foreignKeysAreNoItems() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          WorkQueue<String> queue = open(client);
          List<String> strays = List.of("later/manual", "later/0/x", "ready/0", "ready/manual");
          strays.forEach(key -> world.await(client.kv().put("q/" + key, "note")));
          world.await(queue.put("now"));
          world.await(queue.put("soon", ItemOptions.DEFAULT.withDelay(Duration.ofSeconds(5))));

          assertThat(world.await(queue.take()).payload()).isEqualTo("now");
          assertThat(world.await(queue.take()).payload()).isEqualTo("soon");
          assertThat(world.await(queue.tryTake())).isEmpty();
        });
  }

  @Test
  @SuppressWarnings("NullAway")
  void aHandlerThatReturnsNullGetsItsItemAgain() {
    Simulation.run(
        1,
        world -> {
          WorkQueue<String> queue = open(world.cluster(1).newClient());
          var _ = Worker.start(queue, 1, item -> item.deliveries() == 1 ? null : List.of());
          world.await(queue.put("job"));
          world.advance(Duration.ofSeconds(5));

          assertThat(world.await(queue.counts())).isEqualTo(new QueueCounts(0, 0, 0, 0));
        });
  }

  @Test
  void aWorkerRunsAllItsHandlersOnThreadsOfItsOwn() throws Exception {
    try (TestCluster cluster = TestCluster.start(1);
        SessionKeeper sessions = SessionKeeper.start(cluster.newClient(), Duration.ofSeconds(60));
        WorkQueue<String> queue = new WorkQueue<>(sessions, "q", Codec.UTF8)) {
      CountDownLatch running = new CountDownLatch(32);
      Set<String> threads = ConcurrentHashMap.newKeySet();
      Worker<String> worker =
          Worker.start(
              queue,
              32,
              item -> {
                threads.add(Thread.currentThread().getName());
                running.countDown();
                running.await();
                return List.of();
              });
      for (int i = 0; i < 32; i++) {
        var _ = queue.put("job");
      }

      assertThat(running.await(60, TimeUnit.SECONDS)).isTrue();
      worker.closeAsync().get(60, TimeUnit.SECONDS);
      assertThat(threads).allMatch(name -> name.startsWith("cornerstone-worker"));
    }
  }

  @Test
  void aDelayIsRoundedUp() {
    InstantSource clock = InstantSource.fixed(Instant.ofEpochSecond(1, 900_000));
    QueueSpec<String> spec =
        new QueueSpec<>(new QueueKeys("q"), Codec.UTF8, QueueOptions.DEFAULT, clock);
    assertThat(spec.dueMillis(Duration.ofMillis(200))).isEqualTo(1_201);
  }

  @Test
  void aWorkerGoesOnAfterItsExecutorHasRejectedAHandler() {
    QueueRig.run(rig -> {
      List<Integer> handled = new ArrayList<>();
      AtomicBoolean isFirst = new AtomicBoolean(true);
      Executor full =
          task -> {
            if (isFirst.getAndSet(false)) {
              throw new RejectedExecutionException("an executor of the test that is full");
            }
            rig.client.callbackExecutor().execute(task);
          };
      Worker<String> worker =
          Worker.start(
              rig.queue,
              1,
              full,
              item -> {
                handled.add(item.deliveries());
                return List.of();
              });

      rig.await(rig.queue.put("a"));
      rig.settle();

      assertThat(handled).containsExactly(2);
      rig.await(worker.closeAsync());
    });
  }
}

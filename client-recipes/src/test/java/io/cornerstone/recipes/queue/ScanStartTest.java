package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The floor hides no item. */
class ScanStartTest {
  private static final QueueKeys LAYOUT = new QueueKeys("q");

  /** Lets items pass until there is a floor, and leaves one item above it. */
  private static void raiseFloor(QueueRig rig) {
    Stream.generate(() -> rig.queue.put("old")).limit(128).toList().forEach(rig::await);
    for (int i = 0; i < 4; i++) {
      rig.await(rig.queue.ackAll(rig.await(rig.queue.takeBatch(32))));
    }
    assertThat(rig.await(rig.queue.tryTake())).as("a sweep has just been made").isEmpty();
    assertThat(rig.await(rig.client.kv().get(LAYOUT.floor())).kvs()).hasSize(1);
    rig.await(rig.queue.put("above"));
  }

  private static void withFloor(Consumer<QueueRig> test) {
    QueueRig.run(rig -> {
      raiseFloor(rig);
      test.accept(rig);
    });
  }

  private static String takeAndAck(QueueRig rig) {
    Delivery<String> item = rig.await(rig.queue.take());
    rig.await(item.ack());
    return item.payload();
  }

  /** Stores an item without lowering the floor. */
  private static void putBelowTheFloor(QueueRig rig) {
    String id = ItemIds.id(5, 1, "w", 0);
    List<Op> item =
        List.of(
            Op.put(LAYOUT.body(id), Bytes.of("below")), Op.put(LAYOUT.ready(id), Bytes.of("0")));
    rig.await(rig.client.txn().then(item).commit());
  }

  @Test
  void anUrgentItemIsTakenFirst() {
    withFloor(rig -> {
      rig.await(rig.other().put("urgent", ItemOptions.DEFAULT.withPriority(1)));

      assertThat(takeAndAck(rig)).isEqualTo("urgent");
    });
  }

  @Test
  void aReplayedLetterIsTakenFirst() {
    QueueRig.run(
        QueueOptions.DEFAULT.withDeliveriesMax(1),
        rig -> {
          rig.await(rig.queue.put("dead"));
          rig.await(rig.await(rig.queue.take()).nack());
          raiseFloor(rig);

          rig.await(rig.queue.deadLetters().replayFirst(Long.MAX_VALUE));

          assertThat(takeAndAck(rig)).isEqualTo("dead");
        });
  }

  /** So do ctl and the console, whose names include the key prefix. */
  @ParameterizedTest
  @ValueSource(strings = {"app/", "shop/"})
  void aLetterIsTakenAfterAReplayWithoutTheKeyPrefix(String prefix) {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          Client client =
              world.process("app").connect(cluster, ClientConfig.DEFAULT.withKeyPrefix(prefix));
          WorkQueue<String> queue = lastTryQueue(client, "q");
          world.await(queue.put("dead"));
          world.await(world.await(queue.take()).nack());
          Stream.generate(() -> queue.put("old")).limit(128).toList().forEach(world::await);
          for (int i = 0; i < 4; i++) {
            world.await(queue.ackAll(world.await(queue.takeBatch(32))));
          }
          assertThat(world.await(queue.tryTake())).isEmpty();

          world.await(lastTryQueue(cluster.newClient(), prefix + "q").deadLetters().replayFirst(1));

          assertThat(world.await(queue.tryTake()).map(Delivery::payload)).contains("dead");
        });
  }

  private static WorkQueue<String> lastTryQueue(Client client, String name) {
    SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
    return new WorkQueue<>(sessions, name, Codec.UTF8, QueueOptions.DEFAULT.withDeliveriesMax(1));
  }

  @Test
  void aDelayedItemKeepsItsPosition() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("late", ItemOptions.DEFAULT.withDelay(Duration.ofSeconds(5))));
      raiseFloor(rig);
      rig.settle();
      rig.settle();

      assertThat(takeAndAck(rig)).isEqualTo("late");
    });
  }

  @Test
  void theFloorStaysBelowAnItemInProgress() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("slow"));
      Delivery<String> slow = rig.await(rig.other().take());
      Stream.generate(() -> rig.queue.put("old")).limit(129).toList().forEach(rig::await);
      for (int i = 0; i < 4; i++) {
        rig.await(rig.queue.ackAll(rig.await(rig.queue.takeBatch(32))));
      }

      rig.await(slow.nack());

      assertThat(takeAndAck(rig)).isEqualTo("slow");
    });
  }

  @Test
  void aTryFindsAnItemBelowTheFloor() {
    withFloor(rig -> {
      putBelowTheFloor(rig);

      assertThat(rig.drain()).containsExactlyInAnyOrder("above", "below");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWaitingConsumerFindsAnItemBelowTheFloor(boolean isPutFirst) {
    withFloor(rig -> {
      takeAndAck(rig);
      if (isPutFirst) {
        putBelowTheFloor(rig);
      }
      CompletableFuture<Delivery<String>> taking = rig.queue.take();
      if (!isPutFirst) {
        rig.settle();
        putBelowTheFloor(rig);
      }

      rig.settle();

      assertThat(taking).isCompletedWithValueMatching(item -> item.payload().equals("below"));
    });
  }

  @Test
  void anIdleConsumerStopsSweeping() {
    withFloor(rig -> {
      takeAndAck(rig);
      CompletableFuture<Delivery<String>> taking = rig.queue.take();
      rig.settle();
      long before = rig.commits();

      rig.settle();
      rig.settle();

      assertThat(rig.commits()).isEqualTo(before);
      assertThat(taking).isNotDone();
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "zzz", "q/ready/zzz"})
  void aForeignValueHidesNothing(String value) {
    withFloor(rig -> {
      rig.await(rig.client.kv().put(LAYOUT.floor(), Bytes.of(value)));

      assertThat(rig.drain()).containsExactly("above");
    });
  }

  @Test
  void theFloorFollowsABacklogOfUrgentItems() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("usual"));
      takeAndAck(rig);
      ItemOptions urgent = ItemOptions.DEFAULT.withPriority(1);
      Stream.generate(() -> rig.queue.put("urgent", urgent))
          .limit(200)
          .toList()
          .forEach(rig::await);

      for (int i = 0; i < 4; i++) {
        rig.await(rig.queue.ackAll(rig.await(rig.queue.takeBatch(32))));
      }

      assertThat(rig.await(rig.client.kv().get(LAYOUT.floor())).kvs()).hasSize(1);
    });
  }
}

package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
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
    assertThat(rig.await(rig.queue.tryTake())).isEmpty();
    assertThat(rig.await(rig.client.kv().get(LAYOUT.floor())).kvs()).hasSize(1);
    rig.await(rig.queue.put("above"));
  }

  private static void withFloor(Consumer<QueueRig> test) {
    QueueRig.run(
        rig -> {
          raiseFloor(rig);
          test.accept(rig);
        });
  }

  private static String takeAndAck(QueueRig rig) {
    Delivery<String> item = rig.await(rig.queue.take());
    rig.await(item.ack());
    return item.payload();
  }

  /** The data of 0.1.0 can have such an item, since its writers did not lower the floor. */
  private static void putBelowTheFloor(QueueRig rig, int number) {
    String id = ItemIds.id(5, 1, "w", number);
    List<Op> item =
        List.of(
            Op.put(LAYOUT.body(id), Bytes.of("below")), Op.put(LAYOUT.ready(id), Bytes.of("0")));
    rig.await(rig.client.txn().then(item).commit());
  }

  @Test
  void anUrgentItemIsTakenFirst() {
    withFloor(
        rig -> {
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

  @Test
  void aDelayedItemKeepsItsPosition() {
    QueueRig.run(
        rig -> {
          rig.await(rig.queue.put("late", ItemOptions.DEFAULT.withDelay(Duration.ofSeconds(5))));
          raiseFloor(rig);
          rig.settle();
          rig.settle();

          assertThat(takeAndAck(rig)).isEqualTo("late");
        });
  }

  @Test
  void theFloorStaysBelowAnItemInProgress() {
    QueueRig.run(
        rig -> {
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

  @ParameterizedTest
  @ValueSource(ints = {1, 40})
  void aNewConsumerFindsAllItemsBelowTheFloor(int count) {
    withFloor(
        rig -> {
          IntStream.range(0, count).forEach(number -> putBelowTheFloor(rig, number));
          WorkQueue<String> started = rig.other();

          for (int i = 0; i <= count; i++) {
            Delivery<String> item = rig.await(started.tryTake()).orElseThrow();
            assertThat(item.payload()).isEqualTo(i < count ? "below" : "above");
            rig.await(item.ack());
          }
        });
  }

  @Test
  void anIdleConsumerSendsNothing() {
    withFloor(
        rig -> {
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
    withFloor(
        rig -> {
          rig.await(rig.client.kv().put(LAYOUT.floor(), Bytes.of(value)));

          assertThat(rig.drain()).containsExactly("above");
        });
  }

  @Test
  void theFloorFollowsABacklogOfUrgentItems() {
    QueueRig.run(
        rig -> {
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

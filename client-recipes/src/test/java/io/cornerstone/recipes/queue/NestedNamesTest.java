package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.sync.Counter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recipes whose names lie below that of the queue {@code q} are none of its items. */
class NestedNamesTest {
  private static final QueueOptions TWO_ITEMS = QueueOptions.DEFAULT.withCapacity(2);
  private static final ItemOptions DELAYED = ItemOptions.DEFAULT.withDelay(Duration.ofHours(1));
  private static final int MORE_THAN_A_PAGE = 40;

  @ParameterizedTest
  @ValueSource(strings = {"ready", "later", "dead", "taken", "mail", "ready/7", "dead/alerts"})
  void theyTakeNoRoomAndAreNotCounted(String name) {
    QueueRig.run(
        TWO_ITEMS,
        rig -> {
          fill(rig, "q/" + name);
          rig.await(new Counter(rig.client, "q/" + name + "/count").increment());
          rig.await(new Group(rig.client, "q/" + name).join(rig.sessions, Bytes.of("1")).joined());
          assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(0, 0, 0, 0));

          assertThat(rig.await(rig.queue.offer("a", ItemOptions.DEFAULT))).isTrue();
          rig.await(rig.queue.put("b", DELAYED));
          assertThat(rig.await(rig.queue.offer("c", ItemOptions.DEFAULT))).isFalse();
          assertThat(rig.await(rig.queue.take()).payload()).isEqualTo("a");
          assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(0, 1, 1, 0));
        });
  }

  @Test
  void itemsOfEveryPriorityAreCountedBetweenThem() {
    QueueRig.run(rig -> {
      fill(rig, "q/ready");
      for (int priority : List.of(Integer.MAX_VALUE, 70_000, 0, -70_000, Integer.MIN_VALUE)) {
        for (int i = 0; i < 3; i++) {
          rig.await(rig.queue.put("job", ItemOptions.DEFAULT.withPriority(priority)));
        }
      }

      assertThat(rig.await(rig.queue.counts()).waiting()).isEqualTo(15);
    });
  }

  @Test
  void aConsumerThatHasToReadThemWarnsOnce() {
    QueueRig.run(rig -> {
      try (CapturedLog log = new CapturedLog()) {
        fill(rig, "q/ready");
        for (int i = 0; i < 2; i++) {
          rig.await(rig.queue.put("job"));
          rig.await(rig.await(rig.queue.take()).ack());
        }

        assertThat(log.lines("of the queue q,"))
            .singleElement()
            .asString()
            .contains("q/ready/body/");
      }
    });
  }

  /** Leaves items in every state. */
  private static void fill(QueueRig rig, String name) {
    WorkQueue<String> nested =
        new WorkQueue<>(rig.sessions, name, Codec.UTF8, QueueOptions.DEFAULT.withDeliveriesMax(1));
    for (int i = 0; i < MORE_THAN_A_PAGE; i++) {
      rig.await(nested.put("1", ItemOptions.DEFAULT.withDeduplicationKey("key" + i)));
    }
    rig.await(nested.put("1", DELAYED));
    rig.await(rig.await(nested.take()).nack());
    rig.await(nested.take());
  }
}

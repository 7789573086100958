package io.cornerstone.recipes.queue;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.promises.Scene;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** A put treats a timeout of zero as its shortest one. */
class ZeroTimeoutTest {
  private static final QueueOptions ONE = QueueOptions.DEFAULT.withCapacity(1);

  @Test
  void aPutSucceedsIfThereIsRoomAndTimesOutInAFullQueue() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = scene.anna.coordinator.queue("q", Codec.UTF8, ONE);
      String id = queue.put("first", ZERO);

      assertThatThrownBy(() -> queue.put("second", ItemOptions.DEFAULT, ZERO))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining("the queue is full");

      assertThat(queue.cancel(id)).isTrue();
      scene.pass(5);
      assertThat(queue.counts()).isEqualTo(new QueueCounts(0, 0, 0, 0));
    });
  }

  @Test
  void aPutBehindOneThatWaitsForRoomTimesOutAndAnOfferIsRefused() {
    QueueRig.run(
        ONE,
        rig -> {
          rig.await(rig.queue.put("first"));
          var waiting = rig.queue.put("second");
          rig.settle();

          assertThat(rig.failureOf(rig.queue.submit("third", ItemOptions.DEFAULT, ZERO)))
              .isInstanceOf(TimeoutException.class);
          assertThat(rig.failureOf(rig.queue.put("third", ZERO)))
              .isInstanceOf(TimeoutException.class);
          assertThat(rig.await(rig.queue.offer("fourth", ItemOptions.DEFAULT))).isFalse();

          rig.await(rig.await(rig.queue.take()).ack());
          rig.await(waiting);
          assertThat(rig.drain()).containsExactly("second");
        });
  }

  @Test
  void aNegativeTimeoutAndAHandlersTimeoutOfZeroAreRefused() {
    Duration negative = Duration.ofNanos(-1);
    QueueRig.run(rig -> {
      assertThatIllegalArgumentException().isThrownBy(() -> rig.queue.put("item", negative));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> rig.queue.submit("item", ItemOptions.DEFAULT, negative));
    });
    assertThatIllegalArgumentException().isThrownBy(() -> ONE.withTimeout(ZERO));
  }
}

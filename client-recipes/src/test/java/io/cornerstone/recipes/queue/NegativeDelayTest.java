package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The time until a deadline that has passed counts as no delay. */
class NegativeDelayTest {
  private static final Duration PASSED = Duration.ofSeconds(Long.MIN_VALUE);

  @Test
  void anItemIsReadyAtOnce() {
    ItemOptions late = ItemOptions.DEFAULT.withDelay(PASSED);
    assertThat(late.delay()).isZero();
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("late", late));
      assertThat(rig.drain()).containsExactly("late");
    });
  }

  @Test
  void aNackReturnsTheItemAtOnce() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("late"));
      rig.await(rig.await(rig.queue.take()).nack(PASSED));
      assertThat(rig.drain()).containsExactly("late");
    });
  }
}

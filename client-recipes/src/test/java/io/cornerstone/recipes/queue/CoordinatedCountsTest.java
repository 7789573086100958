package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CoordinatedCountsTest {
  @Test
  void anotherInstanceCountsTheItemsInEachState() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          cluster.awaitReady();
          CoordinatedQueue<String> queue =
              Coordinator.of(cluster.newClient()).queue("jobs", Codec.UTF8);
          CoordinatedQueue<String> observed =
              Coordinator.of(cluster.newClient()).queue("jobs", Codec.UTF8);
          assertThat(observed.counts()).isEqualTo(new QueueCounts(0, 0, 0, 0));

          for (int i = 0; i < 7; i++) {
            queue.put("now");
          }
          for (int i = 0; i < 3; i++) {
            queue.put("later", ItemOptions.DEFAULT.withDelay(Duration.ofHours(1)));
          }
          var taken = world.await(queue.async().takeBatch(3));
          world.await(taken.get(0).fail(new PermanentFailureException("a bad item")));

          assertThat(observed.counts()).isEqualTo(new QueueCounts(4, 2, 3, 1));
        });
  }
}

package io.cornerstone.recipes.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.simulation.Simulation;
import org.junit.jupiter.api.Test;

class CounterSimulationTest {
  @Test
  void oneOfTwoRacingComparisonsWins() {
    Simulation.run(
        2,
        world -> {
          var cluster = world.cluster(1);
          cluster.awaitReady();
          Client client = cluster.newClient();
          Counter counter = new Counter(client, "c");
          assertThat(world.await(counter.compareAndSet(1, 9))).isFalse();
          var first = counter.compareAndSet(0, 5);
          var second = new Counter(client, "c").compareAndSet(0, 5);
          assertThat(world.await(first)).isNotEqualTo(world.await(second));
          assertThat(world.await(counter.get())).isEqualTo(5);
          world.await(client.kv().put("c", "7\n"));
          assertThat(world.await(counter.compareAndSet(7, 8))).isTrue();
        });
  }
}

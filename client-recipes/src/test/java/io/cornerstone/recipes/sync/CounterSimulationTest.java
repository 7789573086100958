package io.cornerstone.recipes.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedCounter;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.Simulation;
import org.junit.jupiter.api.Test;

class CounterSimulationTest {
  @Test
  void additionsOfAllInstancesContinueFromANumberThatWasSet() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          cluster.awaitReady();
          Client client = cluster.newClient();
          CoordinatedCounter own = Coordinator.of(client).counter("c");
          CoordinatedCounter other = Coordinator.of(cluster.newClient()).counter("c");
          own.set(41);
          assertThat(own.increment()).isEqualTo(42);
          assertThat(other.increment()).isEqualTo(43);

          world.await(client.kv().put("c", "no number"));
          own.set(-7);
          assertThat(other.get()).isEqualTo(-7);
          assertThat(own.increment()).isEqualTo(-6);
          assertThat(other.increment()).isEqualTo(-5);
        });
  }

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

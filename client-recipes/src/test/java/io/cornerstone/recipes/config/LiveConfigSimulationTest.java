package io.cornerstone.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.testkit.simulation.Simulation;
import org.junit.jupiter.api.Test;

class LiveConfigSimulationTest {
  @Test
  void usesTheDefaultWhileThereIsNoValidValue() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          cluster.awaitReady();
          Client client = cluster.newClient();
          var config =
              world.await(LiveConfig.openWithDefault(client, "k", Codec.DECIMAL, 1L).ready());
          assertThat(config.get()).isEqualTo(1);
          world.await(client.kv().put("k", "2"));
          world.await("the stored value", () -> config.get() == 2);
          world.await(client.kv().delete("k"));
          world.await("the default", () -> config.get() == 1);
          world.await(client.kv().put("k", "no number"));
          world.await(client.kv().put("k", "3"));
          world.await("the next valid value", () -> config.get() == 3);
        });
  }
}

package io.cornerstone.recipes.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A service and the keys of longer names, which lie under its prefix. */
class NestedServiceSimulationTest {
  @Test
  void leavesOutTheInstancesOfALongerName() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          Coordinator provider = Coordinator.of(cluster.newClient());
          Coordinator caller = Coordinator.of(cluster.newClient());
          var own = provider.service("orders", Codec.UTF8);
          var early = caller.service("orders", Codec.UTF8);

          provider.service("orders/admin", Codec.UTF8).register("admin:1");
          assertThat(own.instances()).isEmpty();
          own.register("orders:1");

          world.await("the instance", () -> early.instances().contains("orders:1"));
          assertThat(early.instances()).containsExactly("orders:1");
          assertThat(caller.service("orders", Codec.UTF8).instances()).containsExactly("orders:1");
          assertThat(caller.service("orders/admin", Codec.UTF8).instances())
              .containsExactly("admin:1");
        });
  }

  @Test
  void tellsOurFormFromTheKeysOfOtherToolsWithoutANote() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          LeaseId lease = new LeaseId(0xabc);
          world.await(client.leases().grant(lease, Duration.ofHours(1)));
          PutOptions leased = PutOptions.DEFAULT.withLease(lease);
          String id = lease.hex();
          List<String> foreign = List.of("eu/10.0.0.7:80", "eu/db-1", "eu/" + id);
          for (String name : foreign) {
            world.await(client.kv().put(Bytes.of("orders/" + name), Bytes.of(name), leased));
          }
          world.await(
              client.kv().put(Bytes.of("orders/eu/" + id + "-1"), Bytes.of("ours:1"), leased));

          var view = world.await(new Service<>(client, "orders", Codec.UTF8).discover().ready());

          assertThat(view.instances()).containsExactlyInAnyOrderElementsOf(foreign);
        });
  }
}

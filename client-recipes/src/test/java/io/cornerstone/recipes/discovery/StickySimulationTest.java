package io.cornerstone.recipes.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StickySimulationTest {
  @Test
  void callersStayWhenAnInstanceReportsAnotherLoad() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          List.of("a", "b", "c").forEach(host -> world.await(client.kv().put("s/" + host, host)));
          var view = world.await(new Service<>(client, "s", Codec.UTF8).discover().ready());
          List<Character> before = hosts(view);
          assertThat(before).contains('a', 'b', 'c');

          world.await(client.kv().put("s/b", "b, load 7"));
          world.await("the load", () -> view.instances().contains("b, load 7"));

          assertThat(hosts(view)).isEqualTo(before);
        });
  }

  private static List<Character> hosts(ServiceView<String> view) {
    return IntStream.range(0, 100)
        .mapToObj(caller -> view.choose(Balancer.sticky(caller)).orElseThrow().charAt(0))
        .toList();
  }
}

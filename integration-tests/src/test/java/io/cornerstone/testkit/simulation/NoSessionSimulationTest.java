package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.RoutedClient.Route;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The timeout of each wait names the endpoint that fails. */
class NoSessionSimulationTest {
  private static final Duration WAIT = Duration.ofSeconds(3);

  @ParameterizedTest
  @ValueSource(strings = {"lock", "double barrier", "barrier", "once", "bounded queue"})
  void aTimeoutSaysWhyThereIsNoSession(String recipe) {
    Simulation.run(
        1,
        world -> {
          world.cluster(1).awaitLeader();
          SimulatedMember member = world.members().get(0);
          member.kill();
          Coordinator app = Coordinator.of(new RoutedClient(world, Route.LIST, member).client);
          assertThatThrownBy(() -> waitFor(app, recipe))
              .isInstanceOf(TimeoutException.class)
              .hasMessageContaining("there is no session with the cluster: " + member.endpoint());
        });
  }

  private static void waitFor(Coordinator app, String recipe) throws Exception {
    switch (recipe) {
      case "lock" -> app.lock("a").acquire(WAIT).close();
      case "double barrier" -> app.doubleBarrier("a", 2).enter(WAIT);
      case "barrier" -> app.barrier("a").await(WAIT);
      case "once" -> app.once("a", WAIT, hold -> {});
      default ->
          app.queue("a", Codec.UTF8, QueueOptions.DEFAULT.withCapacity(1))
              .put("item", ItemOptions.DEFAULT, WAIT);
    }
  }
}

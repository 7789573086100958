package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UnaskedHoldSimulationTest {
  @Test
  void theFirstQuestionKnowsOfALossASecondAgo() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          Session session = world.await(Session.open(client));
          Hold hold = world.await(new Mutex(session, "job").acquire());
          world.await(client.kv().delete(hold.key()));
          world.advance(Duration.ofSeconds(1));

          assertThat(hold.isHeld()).isFalse();
        });
  }
}

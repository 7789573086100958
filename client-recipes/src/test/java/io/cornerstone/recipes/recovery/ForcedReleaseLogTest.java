package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ForcedReleaseLogTest {
  @Test
  void theHolderLogsWhyItLosesItsLock() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          Session holder = world.await(Session.open(cluster.newClient()));
          Session asker = world.await(Session.open(cluster.newClient()));
          Hold hold = world.await(new Mutex(holder, "job").acquire());
          assertThat(hold.lost()).isNotDone();

          try (CapturedLog log = new CapturedLog()) {
            world.await(new Mutex(asker, "job").requestRelease("stuck", Duration.ofSeconds(1)));
            assertThat(log.lines("was released by force")).hasSize(1);
          }
        });
  }
}

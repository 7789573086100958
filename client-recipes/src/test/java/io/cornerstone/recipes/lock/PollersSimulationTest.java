package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PollersSimulationTest {
  @Test
  void oneOfEightPollersGetsAFreeLockEachTime() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          List<Mutex> pollers =
              Stream.generate(() -> new Mutex(world.await(Session.open(cluster.newClient())), "m"))
                  .limit(8)
                  .toList();
          for (int round = 0; round < 10; round++) {
            var tries = pollers.stream().map(Mutex::tryAcquire).toList();
            List<Hold> holds = tries.stream().flatMap(one -> world.await(one).stream()).toList();

            assertThat(holds).hasSize(1);
            world.await(holds.get(0).release());
          }
        });
  }
}

package io.cornerstone.spring.internal.methods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

class LeaderGateTest {
  @Test
  void drainsWithAnEndlessCloseTimeout() {
    Simulation.run(
        1,
        world -> {
          Coordinator coordinator = Coordinator.of(world.cluster(1).newClient());
          CoordinatedHold hold = coordinator.lock("leader").acquire(Duration.ofSeconds(10));
          LeaderGate gate = new LeaderGate(coordinator.client(), () -> world.elapsed().toNanos());
          Runnable whileOpen =
              () -> {
                assertThat(gate.isLeader()).isTrue();
                gate.drain(ChronoUnit.FOREVER.getDuration());
                assertThat(gate.isLeader()).isFalse();
                Thread.currentThread().interrupt();
              };

          assertThatThrownBy(() -> gate.serve(hold, whileOpen))
              .isInstanceOf(InterruptedException.class);
        });
  }
}

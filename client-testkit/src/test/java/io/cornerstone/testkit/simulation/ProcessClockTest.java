package io.cornerstone.testkit.simulation;

import static java.time.temporal.ChronoUnit.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.cornerstone.internal.environment.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The wall clocks of all processes show the time of the world, apart from drift and jumps. */
class ProcessClockTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void aLaterProcessStartsAtTheTimeOfTheWorld() {
    Simulation.run(world -> {
      SimulatedProcess first = world.process("first");
      Instant start = first.clock().instant();
      world.advance(MINUTE);

      Instant later = world.process("later").clock().instant();

      assertThat(start).isEqualTo("2030-01-01T00:00:00Z");
      assertThat(later).isEqualTo(start.plus(MINUTE));
      assertThat(first.clock().instant()).isCloseTo(later, within(601, MILLIS));
    });
  }

  @Test
  void aRestartKeepsTheTimeOfTheWorldAndForgetsAJump() {
    Simulation.run(world -> {
      List<Instant> starts = new ArrayList<>();
      SimulatedProcess process = world.process("anna", it -> starts.add(it.clock().instant()));
      process.jumpClock(Duration.ofDays(1));
      world.advance(MINUTE);
      process.kill();
      world.advance(MINUTE);

      process.restart();

      assertThat(starts).containsExactly(starts.get(0), starts.get(0).plusSeconds(120));
    });
  }

  @Test
  void aLaterClientStartsAtTheTimeOfTheWorld() {
    Simulation.run(world -> {
      Instant start = world.process("first").clock().instant();
      SimulatedCluster cluster = world.cluster(1);
      world.advance(MINUTE);

      Instant later = Environment.of(cluster.newClient()).clock().instant();

      assertThat(later).isEqualTo(start.plusMillis(world.elapsed().toMillis()));
    });
  }
}

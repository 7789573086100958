package io.cornerstone.testkit.simulation;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

/** The executor of a simulated process ends as that of the JDK does. */
class ProcessExecutorTest {
  @Test
  void closeWaitsForQueuedTasksAndSingleTimers() {
    Simulation.run(world -> {
      List<String> ran = new ArrayList<>();
      try (ScheduledExecutorService executor = world.process("app").executor()) {
        executor.execute(() -> ran.add("task"));
        var _ = executor.schedule(() -> ran.add("timer"), 5, SECONDS);
        var _ = executor.scheduleAtFixedRate(() -> ran.add("periodic"), 1, 1, SECONDS);
        executor.schedule(() -> ran.add("cancelled"), 3_600, SECONDS).cancel(false);
      }

      assertThat(ran).containsExactly("task", "timer");
      assertThat(world.elapsed().toSeconds()).isBetween(4L, 5L);
    });
  }

  @Test
  void aWaitForTheEndHasItsTimeout() {
    Simulation.run(world -> {
      ScheduledExecutorService executor = world.process("app").executor();
      var _ = executor.schedule(() -> {}, 5, SECONDS);
      executor.shutdown();

      assertThat(executor.awaitTermination(1, SECONDS)).isFalse();
      assertThat(executor.isTerminated()).isFalse();
      assertThat(executor.awaitTermination(10, SECONDS)).isTrue();
      assertThat(executor.isTerminated()).isTrue();
    });
  }

  @Test
  void closeDoesNotWaitForTheTasksOfAKilledProcess() {
    Simulation.run(world -> {
      SimulatedProcess app = world.process("app");
      ScheduledExecutorService executor = app.executor();
      var _ = executor.schedule(() -> {}, 3_600, SECONDS);
      var _ = world.process("killer").executor().schedule(app::kill, 2, SECONDS);

      executor.close();

      assertThat(world.elapsed().toSeconds()).isBetween(1L, 2L);
    });
  }
}

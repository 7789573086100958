package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Collections2;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.work.SimulatedWorker.Threads;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On a virtual thread, the interrupt waits for the actions of {@link CurrentWork#onStop}. */
class StopActionsSimulationTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private enum Action {
    HANGS,
    THROWS,
    WORKS
  }

  private interface Scenario {
    void run(World world, SimulatedWorker app, CoordinatedAccess lock) throws Exception;
  }

  private static void run(Scenario scenario) {
    Simulation.run(
        1,
        world -> {
          CoordinatorOptions options = CoordinatorOptions.DEFAULT.withInstanceName("a");
          SimulatedWorker app =
              SimulatedWorker.start(world, world.cluster(1), options, Threads.VIRTUAL);
          scenario.run(world, app, app.coordinator().lock("report").withHoldTimeout(TIMEOUT));
        });
  }

  static Collection<List<Action>> orders() {
    return Collections2.permutations(List.of(Action.values()));
  }

  @ParameterizedTest
  @MethodSource("orders")
  void anActionThatHangsDelaysTheInterruptByAQuarterOfTheMargin(List<Action> order) {
    run(
        (world, app, lock) -> {
          List<Long> millis = new ArrayList<>();
          CoordinatedHold.Work<InterruptedException> work =
              hold -> {
                Duration start = world.elapsed();
                Runnable note = () -> millis.add(world.elapsed().minus(start).toMillis());
                order.forEach(action -> CurrentWork.onStop(() -> perform(action, app, note)));
                try {
                  app.sleep(MINUTE);
                } finally {
                  note.run();
                }
              };

          assertThat(world.await(app.run(() -> lock.run(MINUTE, work))))
              .containsInstanceOf(HoldTimeoutException.class);
          assertThat(millis).hasSize(2);
          assertThat(millis.get(0)).as("the action that works").isBetween(1_950L, 2_050L);
          assertThat(millis.get(1)).as("the interrupt").isBetween(2_200L, 2_300L);
        });
  }

  private static void perform(Action action, SimulatedWorker app, Runnable work)
      throws InterruptedException {
    switch (action) {
      case HANGS -> app.sleep(MINUTE);
      case THROWS -> throw new IllegalStateException("the connection is closed");
      case WORKS -> work.run();
    }
  }

  @Test
  void workThatReturnsBeforeItsInterruptIsNotCompleteAndGetsNoInterruptLater() {
    run(
        (world, app, lock) -> {
          CoordinatedHold.Work<InterruptedException> work =
              hold -> {
                CompletableFuture<Void> statement = new CompletableFuture<>();
                CurrentWork.onStop(
                    () -> {
                      statement.complete(null);
                      app.sleep(Duration.ofMillis(100));
                    });
                app.after(MINUTE).await(statement);
              };

          CompletableFuture<Optional<Throwable>> caller =
              app.run(
                  () -> {
                    assertThatThrownBy(() -> lock.run(MINUTE, work))
                        .isInstanceOf(HoldTimeoutException.class)
                        .hasNoCause();
                    app.sleep(TIMEOUT);
                  });

          assertThat(world.await(caller)).isEmpty();
        });
  }
}

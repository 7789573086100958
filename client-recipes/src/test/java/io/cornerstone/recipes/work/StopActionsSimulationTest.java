package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Collections2;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.work.SimulatedWorker.Threads;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.net.SocketException;
import java.sql.SQLRecoverableException;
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
    run((world, app, lock) -> {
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
    run((world, app, lock) -> {
      CoordinatedHold.Work<InterruptedException> work =
          hold -> {
            CompletableFuture<Void> statement = new CompletableFuture<>();
            CurrentWork.onStop(() -> {
              statement.complete(null);
              app.sleep(Duration.ofMillis(100));
            });
            app.after(MINUTE).await(statement);
          };

      CompletableFuture<Optional<Throwable>> caller =
          app.run(() -> {
            assertThatThrownBy(() -> lock.run(MINUTE, work))
                .isInstanceOf(HoldTimeoutException.class)
                .hasNoCause();
            app.sleep(TIMEOUT);
          });

      assertThat(world.await(caller)).isEmpty();
    });
  }

  @Test
  void theTaskOfAPartitionGetsNoInterruptThatWasMeantForItsHandler() {
    run((world, app, lock) -> {
      List<String> events = new ArrayList<>();
      CoordinatedQueue<String> queue =
          app.coordinator().queue("orders", Codec.UTF8, QueueOptions.DEFAULT.withTimeout(TIMEOUT));
      queue.put("order");
      CoordinatedQueue.Handler<String> handler =
          item -> {
            events.add(item);
            CompletableFuture<Void> statement = new CompletableFuture<>();
            CurrentWork.onStop(() -> {
              statement.complete(null);
              app.sleep(MINUTE);
            });
            app.after(events.size() == 2 ? MINUTE : Duration.ZERO).await(statement);
          };
      app.coordinator()
          .partitions(
              "tenants",
              1,
              (partition, hold) -> {
                events.add("task");
                queue.handleInOrder(handler);
              });

      world.advance(MINUTE);

      assertThat(events).containsExactly("task", "order", "order");
    });
  }

  @Test
  void aWarningNamesTheRemedyWhenTheInterruptClosesAConnectionToADatabase() {
    run((world, app, lock) -> {
      try (CapturedLog log = new CapturedLog()) {
        Exception closed = new SocketException("Closed by interrupt");
        for (String name : List.of("sql", "http", "cancelled")) {
          app.coordinator()
              .schedule(
                  name,
                  Schedule.onDemand(),
                  JobOptions.DEFAULT.withTimeout(TIMEOUT),
                  run -> {
                    if (name.equals("cancelled")) {
                      CurrentWork.onStop(() -> {});
                    }
                    assertThatThrownBy(() -> app.sleep(MINUTE));
                    throw name.equals("http") ? closed : new SQLRecoverableException(closed);
                  })
              .runNow();
        }
        world.advance(TIMEOUT.multipliedBy(2));

        assertThat(log.lines("CurrentWork.onStop(statement::cancel)"))
            .singleElement()
            .asString()
            .contains("job sql");
      }
    });
  }
}

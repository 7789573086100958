package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConcurrencyLimitTest {
  @ParameterizedTest
  @CsvSource({
    "0, must be positive",
    "1000001, must be from 1 to 1000000",
    "2147483647, must be from 1 to 1000000"
  })
  void eachWayToStartAWorkerRefusesAnImpossibleConcurrency(int concurrency, String rule) {
    Simulation.run(
        1,
        world -> {
          Coordinator coordinator = Coordinator.of(world.cluster(1).newClient());
          CoordinatedQueue<String> queue = coordinator.queue("q", Codec.UTF8);
          List<ThrowingCallable> starts =
              List.of(
                  () -> queue.onItem(concurrency, item -> {}),
                  () -> queue.startWorker(concurrency, item -> List.of()),
                  () -> Worker.start(queue.async(), concurrency, item -> List.of()),
                  () -> Worker.start(queue.async(), concurrency, Runnable::run, item -> List.of()),
                  () -> coordinator.timers("t", Codec.UTF8).onDue(concurrency, timer -> {}));

          for (ThrowingCallable start : starts) {
            assertThatThrownBy(start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("concurrency %s: %d", rule, concurrency);
          }
        });
  }
}

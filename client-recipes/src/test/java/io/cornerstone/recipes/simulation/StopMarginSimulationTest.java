package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.simulation.LeaderMistakesSimulationTest.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link CoordinatorOptions#withStopMargin}. */
class StopMarginSimulationTest {
  private static final Duration MARGIN = Duration.ofSeconds(5);
  private static final CoordinatorOptions OPTIONS =
      CoordinatorOptions.DEFAULT.withStopMargin(MARGIN).withSessionTtl(MARGIN.multipliedBy(3));

  @ParameterizedTest
  @ValueSource(strings = {"listener", "task", "partition", "locks", "cohort", "job", "item"})
  void workIsStoppedOnceAndTheMarginBeforeItsSessionCanExpire(String kind) {
    Pair.run(pair -> {
      Coordinator one = Coordinator.of(pair.anna.client(), OPTIONS);
      List<Duration> left = new ArrayList<>();
      Runnable stopped = () -> left.add(one.sessions().current().orElseThrow().remaining());
      Pair.Step work =
          () -> {
            try {
              hang(one);
            } finally {
              stopped.run();
            }
          };
      var _ =
          onThread(
              one,
              () -> {
                switch (kind) {
                  case "listener" -> one.lead("a", new Calls(hold -> {}, hold -> stopped.run()));
                  case "task" -> one.lead("a", hold -> work.run());
                  case "partition" ->
                      one.partitions("a", 1, new Calls(hold -> {}, hold -> stopped.run()));
                  case "locks" -> one.locks("a", "b").run(WAIT, hold -> work.run());
                  case "cohort" -> one.cohortLock("a").run(WAIT, hold -> work.run());
                  case "job" -> one.schedule("a", Schedule.every(SECOND), run -> work.run());
                  default -> {
                    one.queue("a", Codec.UTF8).put("item");
                    one.queue("a", Codec.UTF8).onItem(1, item -> work.run());
                  }
                }
              });
      pair.world.advance(WAIT);
      assertThat(left).isEmpty();

      pair.world.isolate(pair.annasProcess);
      pair.world.advance(WAIT);

      assertThat(left).hasSize(1);
      assertThat(left.get(0)).isBetween(MARGIN.minusMillis(100), MARGIN);
    });
  }

  @Test
  void aMarginThatTheTtlCannotSupportIsRefused() {
    Pair.run(pair ->
        assertThatThrownBy(
                () -> Coordinator.of(pair.admin, OPTIONS.withSessionTtl(Duration.ofSeconds(14))))
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContainingAll("5 s", "three times", "14 s"));
    assertThatThrownBy(() -> OPTIONS.withStopMargin(Duration.ofMillis(999)))
        .hasMessageContaining("at least one second");
  }

  @Test
  void theMarginDoesNotShortenAVisibilityTimeout() {
    Pair.run(pair -> {
      Coordinator one = Coordinator.of(pair.admin, OPTIONS);
      var queue = one.queue("a", Codec.UTF8, QueueOptions.DEFAULT.withVisibilityTimeout(MARGIN));
      CompletableFuture<Void> done = new CompletableFuture<>();
      queue.put("item");

      queue.onItem(
          1,
          item -> {
            sleep(one, SECOND.multipliedBy(3));
            done.complete(null);
          });

      pair.world.advance(MARGIN);
      assertThat(done).isDone();
    });
  }
}

package io.cornerstone.recipes.prefetch;

import static io.cornerstone.recipes.prefetch.Backlog.prefetch;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.prefetch.Backlog.Kind;
import io.cornerstone.testkit.simulation.Traffic;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PrefetchCostTest {
  private static final int HANDLERS = 10;
  private static final int PREFETCH = 30;

  @ParameterizedTest
  @CsvSource({"QUEUE, 1000", "QUEUE, 10000", "TIMERS, 1000", "TIMERS, 10000"})
  void anItemOfABacklogCostsAtMostHalfAMessage(Kind kind, int count) {
    Backlog.run(
        kind,
        backlog -> {
          backlog.add(count);
          Traffic traffic = new Traffic();
          Coordinator worker =
              Coordinator.of(
                  traffic.connect(backlog.world, backlog.world.process("worker"), backlog.cluster));

          backlog.handle(worker, prefetch(PREFETCH), HANDLERS, number -> {});
          backlog.awaitRuns(count);
          backlog.pass(2_000);

          Traffic.Counts each = traffic.take().per(count);
          assertThat(each.requests() + each.watchRequests()).isBetween(2.0 / 32, 0.5);
          assertThat(backlog.runs).hasSize(count).doesNotHaveDuplicates();
          assertThat(backlog.left()).isZero();
        });
  }

  /** Besides these, each lane can have an item whose acknowledgement is on its way. */
  @ParameterizedTest
  @EnumSource
  void aWorkerHasNoMoreItemsThanItsHandlersAndItsPrefetch(Kind kind) {
    Backlog.run(
        kind,
        backlog -> {
          backlog.add(1_000);
          var worker = backlog.start("worker");
          backlog.handle(
              worker.coordinator(),
              prefetch(PREFETCH),
              HANDLERS,
              number -> worker.sleep(Duration.ofMillis(number < 500 ? 0 : 600)));

          backlog.awaitRuns(500 + HANDLERS);
          backlog.pass(400);

          assertThat(backlog.taken()).isEqualTo(HANDLERS + PREFETCH);
        });
  }
}

package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.work.WorkerSeries;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers of a series share their concurrency, and take no item for which they have no room. */
class WorkerSeriesTest {
  private static final int CONCURRENCY = 2;

  private WorkerSeries series = new WorkerSeries(CONCURRENCY);

  /** The handlers that have an item. Each lasts until the test runs it. */
  private final Queue<Runnable> calls = new ArrayDeque<>();

  private record Handler(WorkerSeries series)
      implements Worker.Handler<String>, WorkerSeries.Member {
    @Override
    public List<Op> handle(Delivery<String> item) {
      return List.of();
    }
  }

  /** Each seed begins with a new series. */
  private void run(Consumer<QueueRig> test) {
    QueueRig.run(rig -> {
      series = new WorkerSeries(CONCURRENCY);
      calls.clear();
      test.accept(rig);
    });
  }

  private Worker<String> start(QueueRig rig) {
    Worker<String> worker = Worker.start(rig.queue, CONCURRENCY, calls::add, new Handler(series));
    rig.settle();
    return worker;
  }

  private static void put(QueueRig rig, int items) {
    for (int i = 0; i < items; i++) {
      rig.await(rig.queue.put("item"));
    }
  }

  @Test
  void aNewWorkerGetsEachLaneWhenAnEarlierWorkerHasLeftIt() {
    run(rig -> {
      put(rig, 1);
      CompletableFuture<Void> firstEnd = start(rig).closeAsync();
      put(rig, 5);

      start(rig);
      assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(4, 2, 0, 0));

      calls.remove().run();
      rig.settle();
      assertThat(firstEnd).isCompleted();
      assertThat(rig.await(rig.queue.counts())).isEqualTo(new QueueCounts(3, 2, 0, 0));
      assertThat(calls).hasSize(CONCURRENCY);
    });
  }

  @Test
  void workersThatOnlyWaitedEndAtOnceAndLeaveNothingBehind() {
    run(rig -> {
      put(rig, 9);
      start(rig).closeAsync();
      for (int i = 0; i < 5; i++) {
        rig.await(start(rig).closeAsync());
      }
      rig.settle();
      assertThat(series.unfinished()).hasSize(1);
      assertThat(calls).hasSize(CONCURRENCY);

      calls.remove().run();
      calls.remove().run();
      rig.settle();
      assertThat(series.unfinished()).isEmpty();
      assertThat(calls).isEmpty();

      start(rig);
      assertThat(calls).hasSize(CONCURRENCY);
    });
  }

  /** A handler that never returns. */
  private record Hanging(WorkerSeries series, Client client)
      implements Worker.Handler<String>, WorkerSeries.Member {
    @Override
    public List<Op> handle(Delivery<String> item) throws InterruptedException {
      Deadline.never(client).await(new CompletableFuture<>());
      return List.of();
    }
  }

  private Worker<String> startHanging(QueueRig rig) {
    Worker<String> worker = Worker.start(rig.queue, CONCURRENCY, new Hanging(series, rig.client));
    rig.settle();
    return worker;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, CONCURRENCY})
  void oneWarningComesIfAllHandlersHangWhicheverWorkerHasThem(int ofEarlierWorker) {
    run(rig -> {
      try (CapturedLog log = new CapturedLog()) {
        put(rig, ofEarlierWorker);
        startHanging(rig).closeAsync();
        startHanging(rig);
        put(rig, CONCURRENCY - ofEarlierWorker + 3);

        rig.world.advance(Duration.ofMinutes(5));

        assertThat(log.lines("may hang")).singleElement().asString().contains("waiting=3");
      }
    });
  }

  @Test
  void noWarningComesWhileTheBacklogMovesBesideAHandlerOfAnEarlierWorker() {
    run(rig -> {
      try (CapturedLog log = new CapturedLog()) {
        put(rig, 1);
        startHanging(rig).closeAsync();
        put(rig, 20);
        start(rig);

        for (int i = 0; i < 10; i++) {
          rig.world.advance(Duration.ofSeconds(20));
          calls.remove().run();
        }

        assertThat(log.lines("may hang")).isEmpty();
      }
    });
  }
}

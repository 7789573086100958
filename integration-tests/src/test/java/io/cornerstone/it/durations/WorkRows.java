package io.cornerstone.it.durations;

import static io.cornerstone.it.durations.Rig.NAME;
import static io.cornerstone.it.durations.Rig.WHILE;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** The rows of {@link LargestDurationsIT} for queues, jobs and rate limiters. */
record WorkRows(Rows rows) {
  void add() {
    addLimits();
    addWaits();
    addPuts();
    addItems();
    addPostponements();
    addJobs();
  }

  private void addLimits() {
    rows.refused("Schedule.every(Duration)", "100 years", Schedule::every);
    rows.refused(
        "Schedule.every(Duration, Instant)",
        "100 years",
        time -> Schedule.every(time, Instant.EPOCH));
    rows.refused(
        "JobOptions.withRetries(int, Duration)",
        "365 days",
        time -> JobOptions.DEFAULT.withRetries(1, time));
    rows.refused(
        "QueueOptions.withBackoff(Duration, Duration)",
        "365 days",
        time -> QueueOptions.DEFAULT.withBackoff(time, time));
    rows.refused(
        "CoordinatorOptions.withHistoryRetention(Duration)",
        "one year",
        CoordinatorOptions.DEFAULT::withHistoryRetention);
    rows.refusedInSimulation(
        "Coordinator.rateLimiter(String, int, Duration)",
        "366 days",
        (rig, time) -> rig.newCoordinator().rateLimiter(NAME, 1, time));
    rows.refusedInSimulation(
        "Coordinator.rateLimiter(String, int, Duration, int)",
        "366 days",
        (rig, time) -> rig.newCoordinator().rateLimiter(NAME, 1, time, 2));
  }

  private void addWaits() {
    rows.simulated(
        "CoordinatedRateLimiter.tryAcquire(Duration)",
        (rig, time) -> {
          CoordinatedRateLimiter limiter =
              rig.newCoordinator().rateLimiter(NAME, 1, WHILE.multipliedBy(2));
          limiter.acquire();
          assertThat(limiter.tryAcquire(time)).isTrue();
          assertThat(rig.world.elapsed()).isGreaterThan(WHILE);
        });
    rows.simulated(
        "CoordinatedRateLimiter.tryAcquire(int, Duration)",
        (rig, time) -> {
          CoordinatedRateLimiter limiter =
              rig.newCoordinator().rateLimiter(NAME, 1, WHILE.multipliedBy(2));
          limiter.acquire();
          assertThat(limiter.tryAcquire(1, time)).isTrue();
          assertThat(rig.world.elapsed()).isGreaterThan(WHILE);
        });
    rows.simulated(
        "WorkQueue.take(Duration)",
        (rig, time) -> {
          CoordinatedQueue<String> queue = queue(rig, QueueOptions.DEFAULT);
          rig.assertWaits(() -> queue.put("item"), () -> rig.await(queue.async().take(time)));
        });
    rows.simulated(
        "CoordinatedQueue.poll(Duration)",
        (rig, time) -> {
          CoordinatedQueue<String> queue = queue(rig, QueueOptions.DEFAULT);
          rig.assertWaits(() -> queue.put("item"), () -> assertThat(queue.poll(time)).isPresent());
        });
  }

  private void addPuts() {
    rows.simulated(
        "WorkQueue.submit(Object, ItemOptions, Duration)",
        (rig, time) -> {
          CoordinatedQueue<String> queue = queue(rig, QueueOptions.DEFAULT.withCapacity(1));
          String first = queue.put("first");
          rig.assertWaits(
              () -> queue.cancel(first),
              () -> rig.await(queue.async().submit("second", ItemOptions.DEFAULT, time)));
        });
    rows.simulated(
        "WorkQueue.put(Object, Duration)",
        (rig, time) -> {
          CoordinatedQueue<String> queue = queue(rig, QueueOptions.DEFAULT.withCapacity(1));
          String first = queue.put("first");
          rig.assertWaits(
              () -> queue.cancel(first), () -> rig.await(queue.async().put("second", time)));
        });
    rows.simulated(
        "CoordinatedQueue.put(Object, Duration)",
        (rig, time) -> {
          CoordinatedQueue<String> queue = queue(rig, QueueOptions.DEFAULT.withCapacity(1));
          String first = queue.put("first");
          rig.assertWaits(() -> queue.cancel(first), () -> queue.put("second", time));
        });
    rows.simulated(
        "CoordinatedQueue.put(Object, ItemOptions, Duration)",
        (rig, time) -> {
          CoordinatedQueue<String> queue = queue(rig, QueueOptions.DEFAULT.withCapacity(1));
          String first = queue.put("first");
          rig.assertWaits(
              () -> queue.cancel(first), () -> queue.put("second", ItemOptions.DEFAULT, time));
        });
  }

  private void addItems() {
    rows.simulated(
        "ItemOptions.withDelay(Duration)",
        (rig, time) -> {
          WorkQueue<String> queue = queue(rig, QueueOptions.DEFAULT).async();
          String id = rig.await(queue.submit("item", ItemOptions.DEFAULT.withDelay(time)));
          assertOneStaysDelayed(rig, queue);
          assertThat(rig.await(queue.cancel(id))).isTrue();
        });
    rows.simulated(
        "Delivery.nack(Duration)",
        (rig, time) -> {
          WorkQueue<String> queue = queue(rig, QueueOptions.DEFAULT).async();
          rig.await(deliver(rig, queue).nack(time));
          assertOneStaysDelayed(rig, queue);
        });
    rows.simulated(
        "Delivery.extend(Duration)",
        (rig, time) -> {
          QueueOptions options = QueueOptions.DEFAULT.withVisibilityTimeout(Duration.ofSeconds(2));
          Delivery<String> item = deliver(rig, queue(rig, options).async());
          item.extend(time);
          rig.assertPending(item.lost());
          assertThat(item.remaining()).isPositive();
        });
    letsHandlerFinish("QueueOptions.withTimeout(Duration)", QueueOptions.DEFAULT::withTimeout);
    letsHandlerFinish(
        "QueueOptions.withVisibilityTimeout(Duration)",
        QueueOptions.DEFAULT::withVisibilityTimeout);
    rows.simulated(
        "CoordinatorOptions.withCloseTimeout(Duration)",
        (rig, time) -> {
          Coordinator coordinator =
              Coordinator.of(rig.client, CoordinatorOptions.DEFAULT.withCloseTimeout(time));
          AtomicInteger steps = startHandler(rig, coordinator.queue(NAME, Codec.UTF8));
          coordinator.close();
          assertThat(steps).hasValue(2);
        });
  }

  private void addPostponements() {
    rows.simulated(
        "Delivery.postpone(Duration)",
        (rig, time) -> {
          WorkQueue<String> queue = queue(rig, QueueOptions.DEFAULT).async();
          rig.await(deliver(rig, queue).postpone(time));
          assertOneStaysDelayed(rig, queue);
        });
    rows.simulated(
        "PostponeException(Duration)",
        (rig, time) -> {
          WorkQueue<String> queue = queue(rig, QueueOptions.DEFAULT).async();
          rig.await(deliver(rig, queue).fail(new PostponeException(time)));
          assertOneStaysDelayed(rig, queue);
        });
  }

  private void addJobs() {
    rows.simulated(
        "Coordinator.runEvery(String, Duration, Work)",
        (rig, time) -> {
          AtomicInteger runs = new AtomicInteger();
          LeaderTask first =
              rig.newCoordinator().runEvery(NAME, time, hold -> runs.incrementAndGet());
          rig.world.await("the first run", () -> runs.get() > 0);
          LeaderTask successor =
              rig.newCoordinator().runEvery(NAME, time, hold -> runs.incrementAndGet());
          first.close();
          rig.world.advance(WHILE);
          assertThat(successor.isLeader()).isTrue();
          assertThat(runs).hasValue(1);
        });
    rows.simulated(
        "JobOptions.withTimeout(Duration)",
        (rig, time) -> {
          AtomicBoolean hasFinished = new AtomicBoolean();
          schedule(
              rig,
              JobOptions.DEFAULT.withTimeout(time),
              run -> {
                rig.work();
                hasFinished.set(true);
              });
          rig.world.await("the end of a run", hasFinished::get);
        });
    rows.simulated(
        "JobOptions.withGiveUpAfter(Duration)",
        (rig, time) -> {
          AtomicInteger runs = new AtomicInteger();
          JobOptions options =
              JobOptions.DEFAULT.withTimeout(Duration.ofSeconds(1)).withGiveUpAfter(time);
          CoordinatedJob job =
              schedule(
                  rig,
                  options,
                  run -> {
                    runs.incrementAndGet();
                    Deadline.after(WHILE.multipliedBy(2), rig.client)
                        .awaitUninterruptibly(new CompletableFuture<>());
                  });
          rig.world.advance(WHILE);
          assertThat(job.status().orElseThrow().isStuck()).isTrue();
          assertThat(runs).hasValue(1);
        });
  }

  private void letsHandlerFinish(String method, Function<Duration, QueueOptions> options) {
    rows.simulated(
        method,
        (rig, time) -> {
          CoordinatedQueue<String> queue = queue(rig, options.apply(time));
          AtomicInteger steps = startHandler(rig, queue);
          rig.world.advance(WHILE.plusSeconds(5));
          assertThat(steps).hasValue(2);
          assertThat(rig.await(queue.async().counts())).isEqualTo(new QueueCounts(0, 0, 0, 0));
        });
  }

  /** The result counts the starts and the normal ends of the handler. */
  private static AtomicInteger startHandler(Rig rig, CoordinatedQueue<String> queue)
      throws InterruptedException {
    AtomicInteger steps = new AtomicInteger();
    queue.put("item");
    queue.onItem(
        1,
        item -> {
          steps.incrementAndGet();
          rig.work();
          steps.incrementAndGet();
        });
    rig.world.await("the handler", () -> steps.get() > 0);
    return steps;
  }

  private static CoordinatedJob schedule(Rig rig, JobOptions options, JobRun.Work work) {
    return rig.newCoordinator()
        .schedule(NAME, Schedule.every(Duration.ofSeconds(1)), options, work);
  }

  private static CoordinatedQueue<String> queue(Rig rig, QueueOptions options) {
    return rig.newCoordinator().queue(NAME, Codec.UTF8, options);
  }

  private static Delivery<String> deliver(Rig rig, WorkQueue<String> queue) {
    rig.await(queue.put("item"));
    return rig.await(queue.take());
  }

  private static void assertOneStaysDelayed(Rig rig, WorkQueue<String> queue) {
    var taken = queue.take();
    rig.assertPending(taken);
    assertThat(rig.await(queue.counts())).isEqualTo(new QueueCounts(0, 0, 1, 0));
    rig.await(queue.put("sooner", ItemOptions.DEFAULT.withDelay(Duration.ofSeconds(1))));
    assertThat(rig.await(taken).payload()).isEqualTo("sooner");
  }
}

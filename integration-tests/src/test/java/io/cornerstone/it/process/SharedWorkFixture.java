package io.cornerstone.it.process;

import static io.cornerstone.it.process.InstanceFixture.DAY;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.WorkQueue;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * The part of the {@link InstanceFixture} with jobs, partitions, a rate limiter, {@code once} and
 * last errors. It runs on the jar of a release, so it may use only the API of 0.3.0.
 */
final class SharedWorkFixture {
  /** Not due before 2069, so that the fixture reads the same on any day until then. */
  private static final Schedule NEVER = Schedule.every(Duration.ofDays(36_500));

  static final int PARTITIONS = 2;

  private SharedWorkFixture() {}

  static void write(Coordinator coordinator) throws InterruptedException {
    runJobs(coordinator);
    ownPartitions(coordinator);
    coordinator.rateLimiter("partner", 1, DAY).acquire();
    coordinator.once("migration", hold -> {});
    WorkQueue<String> queue = coordinator.queue("mails", Codec.UTF8).async();
    queue.put("bounced").join();
    Delivery<String> item = queue.take().join();
    item.fail(new PermanentFailureException("no such mailbox")).join();
  }

  private static void runJobs(Coordinator coordinator) throws InterruptedException {
    CoordinatedJob paused = coordinator.schedule("paused", NEVER, run -> {});
    runAndAwaitRecord(paused);
    paused.pause();
    runAndAwaitRecord(
        coordinator.schedule(
            "retrying",
            NEVER,
            JobOptions.DEFAULT.withRetries(1, DAY.multipliedBy(365)),
            run -> {
              throw new IllegalStateException("no database");
            }));
    CountDownLatch running = new CountDownLatch(1);
    coordinator.schedule("running", NEVER, run -> reportAndBlock(running)).runNow();
    running.await();
  }

  private static void runAndAwaitRecord(CoordinatedJob job) throws InterruptedException {
    job.runNow();
    Until.holds("a record", Duration.ofMinutes(1), () -> hasEnded(job), () -> "");
  }

  private static boolean hasEnded(CoordinatedJob job) {
    try {
      return !job.history().isEmpty() && job.status().orElseThrow().runningOn().isEmpty();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void ownPartitions(Coordinator coordinator) throws InterruptedException {
    CountDownLatch saved = new CountDownLatch(PARTITIONS);
    coordinator.partitions(
        "tenants",
        PARTITIONS,
        (partition, hold) -> {
          hold.saveCheckpoint(Bytes.of("offset " + partition));
          reportAndBlock(saved);
        });
    saved.await();
  }

  static void reportAndBlock(CountDownLatch begun) throws InterruptedException {
    begun.countDown();
    new CountDownLatch(1).await();
  }
}

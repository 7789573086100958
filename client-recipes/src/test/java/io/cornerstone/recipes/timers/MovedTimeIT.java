package io.cornerstone.recipes.timers;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * The test kit's {@code advance} moves the clock of timers, delays, back-offs and rate limiters.
 */
@WithCluster(needs = Capability.TIME)
class MovedTimeIT {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration WAIT = Duration.ofSeconds(30);

  @Test
  void whatWasDueInADayRuns(TestCluster cluster, Client client) throws Exception {
    List<String> runs = new CopyOnWriteArrayList<>();
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
      timers.set("t", Schedule.at(cluster.time().now().plus(DAY)), "timer");
      timers.onDue(1, timer -> runs.add(timer.payload()));
      CoordinatedQueue<String> queue =
          coordinator.queue("reminders", Codec.UTF8, QueueOptions.DEFAULT.withBackoff(DAY, DAY));
      queue.put("delayed", ItemOptions.DEFAULT.withDelay(DAY));
      queue.put("retried");
      queue.startWorker(
          1,
          item -> {
            if (item.payload().equals("retried") && item.deliveries() == 1) {
              throw new IOException("expected by the test");
            }
            runs.add(item.payload());
            return List.of();
          });
      Eventually.holds(() -> queue.async().counts().join().delayed() == 2);
      assertThat(runs).isEmpty();

      cluster.time().advance(DAY.multipliedBy(2));

      Eventually.holds(() -> runs.size() == 3);
      assertThat(runs).containsExactlyInAnyOrder("timer", "delayed", "retried");
    }
  }

  @Test
  void aLimiterGetsThePermitsOfThatTime(TestCluster cluster, Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedRateLimiter limiter = coordinator.rateLimiter("refilled", 24, DAY);
      assertThat(limiter.tryAcquire(24, WAIT)).isTrue();
      assertThat(limiter.tryAcquire(WAIT)).isFalse();

      cluster.time().advance(Duration.ofHours(3));

      assertThat(limiter.tryAcquire(3, WAIT)).isTrue();
      assertThat(limiter.tryAcquire(WAIT)).isFalse();
    }
  }

  @Test
  void aCallerThatWaitsForAPermitGoesOn(TestCluster cluster, Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedRateLimiter limiter = coordinator.rateLimiter("awaited", 1, DAY);
      limiter.acquire();
      FutureTask<Boolean> second = new FutureTask<>(() -> limiter.tryAcquire(DAY.multipliedBy(9)));
      Thread caller = new Thread(second);
      caller.start();
      Eventually.holds(() -> caller.getState() == Thread.State.TIMED_WAITING);

      cluster.time().advance(DAY);

      assertThat(second.get(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(limiter.tryAcquire(WAIT)).isFalse();
    }
  }

  @Test
  void theBackOffOfAnOrderedQueueEnds(TestCluster cluster, Client client) throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedQueue<String> queue =
          coordinator.queue("ordered", Codec.UTF8, QueueOptions.DEFAULT.withBackoff(DAY, DAY));
      queue.put("item");
      CoordinatedQueue.Handler<String> failsOnce =
          item -> {
            if (attempts.incrementAndGet() == 1) {
              throw new IOException("expected by the test");
            }
          };
      coordinator.lead("consumer", hold -> queue.handleInOrder(failsOnce));
      Eventually.holds(() -> attempts.get() == 1);

      Eventually.holds(() -> {
        cluster.time().advance(Duration.ofHours(6)); // The back-off may not have begun yet.
        return attempts.get() == 2;
      });
    }
  }
}

package io.cornerstone.recipes.timers;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class TimerBurstIT {
  private static final int COUNT = 400;
  private static final int WORKERS = 2;
  private static final int HANDLERS = 32;

  /** The last timers wait for each other, which shows that no worker has got stuck before. */
  @ParameterizedTest
  @ValueSource(strings = {"--max-txn-ops=128", "--max-txn-ops=64", "--max-request-bytes=65536"})
  void aBurstFitsTheLimitsOfTheCluster(String flag) throws InterruptedException {
    List<String> runs = new CopyOnWriteArrayList<>();
    AtomicInteger started = new AtomicInteger();
    CountDownLatch all = new CountDownLatch(COUNT);
    try (CapturedLog log = new CapturedLog();
        TestCluster cluster =
            TestCluster.start(TestClusterConfig.DEFAULT.withMembers(1).withFlags(flag));
        Coordinator coordinator = Coordinator.of(cluster.newClient())) {
      CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
      for (int i = 0; i < COUNT; i++) {
        timers.set("k".repeat(250) + i, Schedule.at(Instant.EPOCH), "" + i);
      }
      for (int i = 0; i < WORKERS; i++) {
        timers.onDue(
            HANDLERS,
            timer -> {
              runs.add(timer.payload());
              all.countDown();
              if (started.incrementAndGet() > COUNT - WORKERS * HANDLERS) {
                all.await();
              }
            });
      }
      all.await();
      assertThat(log.lines("no item can be taken")).isEmpty();
    }
    assertThat(runs).hasSize(COUNT).doesNotHaveDuplicates();
  }
}

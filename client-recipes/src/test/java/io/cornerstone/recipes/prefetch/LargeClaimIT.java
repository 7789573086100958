package io.cornerstone.recipes.prefetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Claims of more than 32 timers, under the limits of a cluster. */
@Timeout(120)
class LargeClaimIT {
  private static final String NAME = "reminders";
  private static final int COUNT = 220;

  /** With 110 operations a claim of 32 fits, which is more than half of a large one. */
  @ParameterizedTest
  @CsvSource({"128, 55", "110, 32", "64, 8"})
  void theLargestTimersAreClaimedWithinTheLimit(int operationsMax, int largest)
      throws InterruptedException {
    List<String> runs = new CopyOnWriteArrayList<>();
    CountDownLatch all = new CountDownLatch(COUNT);
    TestClusterConfig config =
        TestClusterConfig.DEFAULT.withMembers(1).withFlags("--max-txn-ops=" + operationsMax);
    try (CapturedLog log = new CapturedLog();
        TestCluster cluster = TestCluster.start(config)) {
      TappedClient tapped = new TappedClient(cluster.newClient());
      try (Coordinator coordinator = Coordinator.of(tapped.client())) {
        ClaimSizes claims = new ClaimSizes(coordinator.client(), new TimerKeys(NAME).queue());
        var timers = coordinator.timers(NAME, Codec.BYTES, Backlog.prefetch(1));
        Bytes payload = Bytes.of(new byte[TimerStore.PAYLOAD_BYTES_MAX]);
        for (int i = 0; i < COUNT; i++) {
          timers.set("k".repeat(250) + i, Schedule.at(Instant.EPOCH), payload);
        }
        CompletableFuture<Void> allAsk = new CompletableFuture<>();
        tapped.delayEach(
            "commit",
            10,
            send -> {
              var _ = allAsk.thenRun(send);
            });

        timers.onDue(
            COUNT,
            timer -> {
              runs.add(timer.key());
              all.countDown();
              all.await();
            });
        allAsk.complete(null);

        all.await();
        claims.awaitItems(COUNT);
        assertThat(claims.largest()).isEqualTo(largest);
        assertThat(log.lines("no item can be taken")).isEmpty();
      }
    }
    assertThat(runs).hasSize(COUNT).doesNotHaveDuplicates();
  }
}

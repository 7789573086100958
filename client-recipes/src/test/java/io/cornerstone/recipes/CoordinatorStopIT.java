package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Work of a coordinator meets a loss, a delay or the closing. */
@WithCluster
@Timeout(120)
class CoordinatorStopIT {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(400);

  private final List<Coordinator> opened = new ArrayList<>();
  private Client client;
  private TappedClient tap;

  @BeforeEach
  void open(Client client) {
    this.client = client;
    this.tap = new TappedClient(client);
  }

  @AfterEach
  void close() {
    opened.forEach(Coordinator::close);
  }

  @Test
  void nestedWorkLeavesTheInterruptOfALostHoldAroundIt() {
    Coordinator anna = coordinator(WAIT);
    CompletableFuture<Boolean> staysInterrupted = new CompletableFuture<>();
    CoordinatedHold.Work<RuntimeException> loseBoth =
        inner -> {
          client.leases().revoke(anna.sessions().current().orElseThrow().leaseId()).join();
          new CountDownLatch(1).await();
        };
    CoordinatedHold.Work<Exception> outerWork =
        outer -> {
          try {
            anna.lock("inner")
                .run(
                    WAIT,
                    inner -> {
                      try {
                        loseBoth.run(inner);
                      } finally {
                        // Each hold has its own watch, so either can be the first to know.
                        for (Hold hold : List.of(outer, inner)) {
                          CompletableFuture<Void> told = new CompletableFuture<>();
                          var _ = hold.onLost(cause -> told.complete(null));
                          told.join();
                        }
                      }
                    });
          } catch (HoldLostException e) {
            until(() -> Thread.currentThread().isInterrupted());
            staysInterrupted.complete(true);
          }
        };
    assertThatThrownBy(() -> anna.lock("outer").run(WAIT, outerWork))
        .isInstanceOf(HoldLostException.class);
    assertThat(staysInterrupted).isCompleted();
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void workThatReturnsAtTheInterruptOfClosingHasFailed() {
    Coordinator anna = coordinator(SHORT);
    assertThatThrownBy(() -> anna.lock("report").run(WAIT, hold -> pollWhileClosing(anna)))
        .isInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void anItemWhoseHandlerReturnsAtTheInterruptStaysInTheQueue() throws Exception {
    Coordinator anna = coordinator(SHORT);
    CoordinatedQueue<String> jobs = coordinator(WAIT).queue("jobs", Codec.UTF8);
    anna.queue("jobs", Codec.UTF8).onItem(1, item -> pollWhileClosing(anna));
    jobs.put("photo");
    anna.awaitClose();
    assertThat(jobs.async().counts().join()).isNotEqualTo(new QueueCounts(0, 0, 0, 0));
  }

  @Test
  void workThatClosesKeepsItsHoldUntilItEnds() throws Exception {
    Coordinator anna = coordinator(WAIT);
    anna.lock("report")
        .run(
            WAIT,
            hold -> {
              anna.close();
              anna.close();
              assertThat(keys("report/")).isEqualTo(1);
            });
    anna.awaitClose();
    assertThat(keys("report/")).isZero();
  }

  @Test
  void aLeaderThatClosesTooDoesNotStallTheClosing() throws Exception {
    Coordinator anna = coordinator(WAIT);
    CountDownLatch leads = new CountDownLatch(1);
    anna.lead(
        "leader",
        hold -> {
          try {
            leads.countDown();
            new CountDownLatch(1).await();
          } finally {
            anna.close();
          }
        });
    leads.await();
    anna.close();
    assertThat(keys("leader/")).isZero();
  }

  @Test
  void workThatIsFinishingCanLockAndPutButOtherThreadsCannot() throws Exception {
    Coordinator anna = coordinator(WAIT);
    anna.lock("report")
        .run(
            WAIT,
            hold -> {
              new Thread(anna::close).start();
              until(() -> CompletableFuture.supplyAsync(() -> isRefused(anna)).join());
              anna.lock("inner").run(WAIT, inner -> anna.queue("jobs", Codec.UTF8).put("last"));
              assertThat(anna.semaphore("pool", 1).runIfFree(permit -> {})).isTrue();
            });
    assertThat(isRefused(anna)).isTrue();
    anna.awaitClose();
    assertThat(coordinator(WAIT).queue("jobs", Codec.UTF8).async().counts().join())
        .isEqualTo(new QueueCounts(1, 0, 0, 0));
  }

  @Test
  void unlockReportsALossWithoutTheOutcomeOfTheRelease() throws Exception {
    Coordinator anna = coordinator(WAIT);
    Lock lock = anna.lock("report").asLock();
    lock.lock();
    Hold hold = anna.lock("report").call(WAIT, same -> same);
    client.leases().revoke(anna.sessions().current().orElseThrow().leaseId()).join();
    until(() -> !hold.isHeld());
    anna.close(); // From now on, the outcome of a release is not reported.
    assertThatThrownBy(lock::unlock).isInstanceOf(HoldLostException.class);
  }

  @Test
  void aLateMarkOfAPeriodIsReplacedAndItsLeaseRevoked() throws Exception {
    CompletableFuture<Void> granted = new CompletableFuture<>();
    CompletableFuture<Void> gate = tap.holdNextAnswer("grant", granted);
    var _ = granted.thenRun(() -> gate.completeOnTimeout(null, 1100, TimeUnit.MILLISECONDS));
    CompletableFuture<Long> grants = new CompletableFuture<>();
    CompletableFuture<Long> revocations = new CompletableFuture<>();
    coordinator(WAIT)
        .runEvery(
            "job",
            Duration.ofHours(1),
            hold -> { // Counted here, because the mark is replaced again after the run.
              grants.complete(calls("grant"));
              revocations.complete(calls("revoke"));
            });
    assertThat(grants.get()).isGreaterThan(1);
    assertThat(revocations.get()).isEqualTo(grants.get() - 1);
    assertThat(keys("job/due")).isEqualTo(1);
  }

  private Coordinator coordinator(Duration closeTimeout) {
    Coordinator coordinator =
        Coordinator.of(
            tap.client(),
            CoordinatorOptions.DEFAULT
                .withSessionTtl(Duration.ofMinutes(1))
                .withCloseTimeout(closeTimeout));
    opened.add(coordinator);
    return coordinator;
  }

  private static void pollWhileClosing(Coordinator coordinator) {
    new Thread(coordinator::close).start();
    until(() -> Thread.currentThread().isInterrupted());
  }

  private static boolean isRefused(Coordinator coordinator) {
    try {
      var _ = coordinator.queue("probe", Codec.UTF8);
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  private long calls(String method) {
    return tap.calls.stream().filter(method::equals).count();
  }

  private int keys(String prefix) {
    return client.kv().get(KeyRange.prefix(Bytes.of(prefix))).join().kvs().size();
  }

  /** Leaves the interrupt flag as it is. */
  private static void until(BooleanSupplier condition) {
    Eventually.holds("the condition", WAIT, condition);
  }
}

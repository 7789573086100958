package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.sync.CountDown;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the manual's latch, its handler that notices a cancellation, and its put-if-absent. */
@WithCluster
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class PageExamplesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final BlockingQueue<String> sent = new LinkedBlockingQueue<>();
  private final Semaphore answers = new Semaphore(0);

  @Test
  void theLatchOpensAfterTheThirdEvent(Client client) {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CountDown imports = new CountDown(coordinator.client(), "latches/imports");
      imports.start(3).join(); // Only the first call has an effect.
      CompletableFuture<Void> early = imports.await();

      imports.countDown().join();
      assertThat(imports.start(3).join()).isEqualTo(2);
      assertThat(imports.countDown().join()).isOne();
      assertThat(early).isNotDone();
      imports.countDown().join();

      imports.await().orTimeout(10, TimeUnit.MINUTES).join();
      assertThat(early).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void aLongHandlerStopsAtTheStepAfterACancellation(Client client) throws Exception {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT.withInterceptor(work -> {
          work.proceed();
          ended.complete(null);
        });
    try (Coordinator coordinator = Coordinator.of(client, options)) {
      CoordinatedTimers<String> reminders = coordinator.timers("reminders", Codec.UTF8);
      reminders.set("order-7", Schedule.at(Instant.now()), "call back");
      remindAll(reminders, List.of("anna", "bert", "cleo"));
      assertThat(sent.take()).isEqualTo("anna: call back");
      answers.release();
      assertThat(sent.take()).isEqualTo("bert: call back");

      assertThat(reminders.cancel("order-7")).isTrue();
      answers.release(2);

      assertThat(ended).succeedsWithin(PATIENCE);
      assertThat(sent).isEmpty();
    }
  }

  private void remindAll(CoordinatedTimers<String> reminders, List<String> recipients) {
    reminders.onDue(
        4,
        timer -> {
          for (String recipient : recipients) {
            if (reminders.get(timer.key()).isEmpty()) {
              return; // The timer was cancelled.
            }
            send(recipient, timer.payload());
          }
        });
  }

  /** One step of the handler, which lasts until the test lets it end. */
  private void send(String recipient, String text) throws InterruptedException {
    sent.add(recipient + ": " + text);
    answers.acquire();
  }

  @Test
  void onlyTheFirstPutWritesAndEachLeavesALease(Client client) {
    List<LeaseId> before = client.leases().list().join().leases();

    assertThat(putIfAbsent(client)).isTrue();
    assertThat(putIfAbsent(client)).isFalse();

    KeyValue stored = client.kv().get("requests/17").join().first().orElseThrow();
    assertThat(stored.version()).isOne();
    assertThat(client.leases().list().join().leases())
        .filteredOn(lease -> !before.contains(lease))
        .hasSize(2);

    client.leases().revoke(stored.lease()).join(); // As its expiry would.
    assertThat(putIfAbsent(client)).isTrue();
  }

  private static boolean putIfAbsent(Client client) {
    LeaseId lease = client.leases().grant(Duration.ofMinutes(10)).join().id();
    boolean isFirst =
        client
            .txn()
            .when(Compare.missing("requests/17"))
            .then(Op.put("requests/17", "seen", PutOptions.DEFAULT.withLease(lease)))
            .commit()
            .join()
            .succeeded();
    return isFirst;
  }
}

package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@link Lock} view meets an interrupt, or is never unlocked. */
@WithCluster
@Timeout(120)
class LockViewIT {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final CoordinatorOptions OPTIONS =
      CoordinatorOptions.DEFAULT
          .withSessionTtl(Duration.ofMinutes(5))
          .withCloseTimeout(Duration.ofSeconds(1));

  @Test
  void anInterruptedTryGetsAFreeLock(Client client) throws Exception {
    TappedClient tap = new TappedClient(client);
    Thread caller = Thread.currentThread();
    try (Coordinator anna = Coordinator.of(tap.client(), OPTIONS)) {
      anna.lock("warm").run(WAIT, hold -> {});
      for (Lock lock :
          List.of(
              anna.lock("a").asLock(),
              anna.readWriteLock("b").asReadWriteLock().readLock(),
              new Mutex(anna.sessions().current().orElseThrow(), "c").asLock())) {
        tap.beforeNext("commit", caller::interrupt);

        boolean isAcquired = lock.tryLock();

        assertThat(Thread.interrupted()).as("the interrupt stays set").isTrue();
        assertThat(isAcquired).isTrue();
        lock.unlock();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void closingReleasesTheLockOfAThreadThatIsIdleInItsPool(boolean isForkJoin, Client client)
      throws Exception {
    ExecutorService pool = isForkJoin ? new ForkJoinPool(1) : Executors.newSingleThreadExecutor();
    String name = "forgotten-" + isForkJoin;
    try (CapturedLog log = new CapturedLog()) {
      Coordinator anna = Coordinator.of(client, OPTIONS);
      String thread = pool.submit(() -> lock(anna, name)).get();

      anna.close();

      try (Coordinator bert = Coordinator.of(client)) {
        bert.lock(name).run(WAIT, hold -> {});
      }
      assertThat(log.lines("has not unlocked")).singleElement().asString().contains(name, thread);
    } finally {
      pool.shutdown();
    }
  }

  @Test
  void theWarningNamesALockThatStaysHeld(Client client) throws Exception {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    CompletableFuture<Void> end = new CompletableFuture<>();
    try (CapturedLog log = new CapturedLog()) {
      Coordinator anna = Coordinator.of(client, OPTIONS);
      CompletableFuture<String> thread = new CompletableFuture<>();
      pool.execute(() -> {
        thread.complete(lock(anna, "busy"));
        end.join();
      });
      thread.get();

      anna.close();

      assertThat(client.kv().get(KeyRange.prefix("busy/")).get().count()).isOne();
      assertThat(log.lines("ignores its interrupt"))
          .singleElement()
          .asString()
          .contains("lock busy", thread.get());
    } finally {
      end.complete(null);
      pool.shutdown();
    }
  }

  /** Returns the name of the calling thread. */
  @SuppressWarnings("LockNotBeforeTry") // The missing unlock is the subject.
  private static String lock(Coordinator coordinator, String name) {
    coordinator.lock(name).asLock().lock();
    return Thread.currentThread().getName();
  }
}

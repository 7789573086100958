package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.lock.MutexLock;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Answers that are easy to get wrong: after a loss, on a slow network, and for each lookup. */
@WithCluster
@Timeout(120)
class CoordinatorAnswersIT {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final CoordinatorOptions OPTIONS =
      CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofMinutes(10));

  @Test
  void aLostLockCannotBeEnteredAgain(TestCluster cluster, Client client) throws Exception {
    try (Coordinator anna = Coordinator.of(client, OPTIONS)) {
      Lock view = anna.lock("lost/view").asLock();
      MutexLock plain = anna.lock("lost/plain").async().asLock();
      view.lock();
      plain.lock();
      Hold hold = anna.lock("lost/view").call(WAIT, same -> same);

      client.kv().delete(KeyRange.prefix("lost/")).join();
      cluster.await("both know", () -> hold.remaining().isZero() && plain.hold().lost().isDone());

      for (Lock lock : List.of(view, plain)) {
        assertThat(lock.tryLock()).isFalse();
        assertThat(lock.tryLock(1, TimeUnit.MINUTES)).isFalse();
        assertThatThrownBy(lock::lock).isInstanceOf(HoldLostException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(HoldLostException.class);
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
      }
    }
  }

  @Test
  void theLockOfADeadThreadIsReleased(Client client) throws Exception {
    try (Coordinator anna = Coordinator.of(client, OPTIONS)) {
      List<Lock> locks =
          List.of(anna.lock("dead/view").asLock(), anna.lock("dead/plain").async().asLock());
      Thread careless = new Thread(() -> locks.forEach(Lock::lock));
      careless.start();
      careless.join();

      for (Lock lock : locks) {
        assertThat(lock.tryLock(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        lock.unlock();
      }
    }
  }

  @Test
  void aTimeoutNamesTheThreadOfThisProcessThatHoldsTheLock(Client client) throws Exception {
    try (Coordinator anna = Coordinator.of(client, OPTIONS)) {
      CoordinatedLock lock = anna.lock("local");
      FutureTask<Integer> other =
          new FutureTask<>(() -> lock.call(Duration.ofMillis(1), hold -> 1));

      lock.run(
          WAIT,
          hold -> {
            new Thread(other).start();
            assertThatThrownBy(other::get)
                .hasMessageEndingWith("in the thread " + Thread.currentThread().getName());
          });
    }
  }

  @Test
  void theNextThreadOfAProcessQueuesBehindOtherProcesses(Client client) throws Exception {
    List<String> order = new CopyOnWriteArrayList<>();
    try (Coordinator anna = Coordinator.of(client, OPTIONS);
        Coordinator bert = Coordinator.of(client, OPTIONS)) {
      Thread local = new Thread(take(anna, () -> order.add("local")));
      Thread remote = new Thread(take(bert, () -> order.add("remote")));

      anna.lock("order")
          .run(
              WAIT,
              hold -> {
                local.start();
                while (local.getState() != Thread.State.TIMED_WAITING) {
                  assertThat(client.kv().get(KeyRange.prefix("order/")).join().count()).isOne();
                }
                remote.start();
                while (client.kv().get(KeyRange.prefix("order/")).join().count() < 2) {
                  assertThat(order).isEmpty();
                }
              });

      local.join();
      remote.join();
      assertThat(order).containsExactly("remote", "local");
    }
  }

  private static FutureTask<Boolean> take(Coordinator coordinator, BooleanSupplier work) {
    return new FutureTask<>(
        () -> coordinator.lock("order").call(WAIT, hold -> work.getAsBoolean()));
  }

  @Test
  void countersThatAreLookedUpForEachUseShareTheirRequests(Client client) throws Exception {
    TappedClient tap = new TappedClient(client);
    try (Coordinator anna = Coordinator.of(tap.client(), OPTIONS)) {
      CompletableFuture<Void> read = tap.holdNext("get");
      List<CompletableFuture<Long>> sums =
          IntStream.range(0, 32).mapToObj(i -> anna.counter("visits").async().increment()).toList();
      read.complete(null);

      assertThat(sums).extracting(CompletableFuture::join).doesNotHaveDuplicates();
      assertThat(tap.calls).filteredOn("commit"::equals).hasSize(1);
    }
  }
}

package io.cornerstone.recipes.lock;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Locks that stay blocked after their hold, that are taken away, and that come together. */
@WithCluster
class BlockedLocksIT {
  private static final Duration SHORT = Duration.ofSeconds(3);
  private static final Duration LONG = Duration.ofSeconds(60);

  private Client client;
  private Session session;
  private Session other;

  @BeforeEach
  void open(Client client) {
    this.client = client;
    this.session = Session.open(client, Duration.ofSeconds(60)).join();
    this.other = Session.open(client, Duration.ofSeconds(60)).join();
  }

  @AfterEach
  void close() {
    session.close();
    other.close();
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(30, SECONDS);
  }

  @Test
  void aStageThatBlocksDoesNotHoldUpTheWatcherThatWaitersShare() throws Exception {
    Hold holder = get(new Mutex(other, "shared").acquire());
    Mutex mutex = new Mutex(session, "shared");
    CompletableFuture<Hold> first = mutex.acquire();
    Queues.await(client, "shared", 2);
    CompletableFuture<Hold> second = mutex.acquire();
    Queues.await(client, "shared", 3);
    CompletableFuture<String> thread =
        first.thenApply(hold -> {
          hold.release();
          second.join().release();
          return Thread.currentThread().getName();
        });

    holder.release();

    assertThat(get(thread)).startsWith("cornerstone-callback");
  }

  @Test
  void blocksOthersForTheMinimumHold() throws Exception {
    Hold hold = get(new Mutex(session, "job").withMinimumHold(LONG).acquire());
    get(hold.release());

    Mutex sameJob = new Mutex(other, "job").withMinimumHold(LONG);
    assertThat(get(sameJob.tryAcquire())).isEmpty();
    assertThat(get(sameJob.contenders()).get(0).fencingToken()).isEqualTo(hold.fencingToken());
  }

  @Test
  void blocksOthersNoLongerThanForTheMinimumHold() throws Exception {
    long start = System.nanoTime();
    Hold hold = get(new Mutex(session, "short job").withMinimumHold(SHORT).acquire());
    get(hold.release());

    Hold next = get(new Mutex(other, "short job").acquire());
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(SHORT);
    assertThat(next.fencingToken()).isGreaterThan(hold.fencingToken());
    next.close();
  }

  @Test
  void blocksOthersForTheDelayAfterALossOnly() throws Exception {
    Mutex plain = new Mutex(other, "delayed");
    Session dying = get(Session.open(client, Duration.ofSeconds(4)));
    Mutex delayed = new Mutex(dying, "delayed").withDelayAfterLoss(Duration.ofSeconds(1));

    get(get(delayed.acquire()).release());
    get(get(plain.acquire()).release());

    Hold hold = get(delayed.acquire());
    get(client.leases().revoke(dying.leaseId()));
    get(hold.lost());
    assertThat(get(plain.tryAcquire())).isEmpty();
    get(plain.acquire()).close();
    assertThat(get(client.kv().get(KeyRange.prefix("delayed/"))).kvs()).isEmpty();
  }

  @Test
  void asksTheHolderBeforeItTakesTheLockAway() throws Exception {
    Mutex mutex = new Mutex(session, "asked");
    Mutex asking = new Mutex(other, "asked");
    assertThat(get(asking.requestRelease("nobody holds it", SHORT))).isTrue();

    Hold polite = get(mutex.acquire());
    CompletableFuture<ReleaseRequest> received = new CompletableFuture<>();
    polite.onReleaseRequested(request -> {
      received.complete(request);
      polite.release();
    });
    assertThat(get(asking.requestRelease("maintenance", Duration.ofSeconds(30)))).isTrue();
    assertThat(get(received)).isEqualTo(new ReleaseRequest("maintenance", Duration.ofSeconds(30)));

    Hold deaf = get(mutex.acquire());
    CompletableFuture<LossCause> lost = deaf.lost();
    assertThat(get(asking.requestRelease("maintenance", Duration.ofMillis(100)))).isFalse();
    assertThat(get(lost)).isEqualTo(LossCause.KEY_DELETED);
    Queues.await(client, "asked", 0);
  }

  @Test
  void contendersWithOverlappingNamesNeverBlockEachOtherForEver() throws Exception {
    List<String> names = List.of("multi-a", "multi-b", "multi-c");
    SplittableRandom random = new SplittableRandom(Long.getLong("cornerstone.seed", 7));
    List<CompletableFuture<Void>> rounds = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      String left = names.get(random.nextInt(3));
      String right = names.get(random.nextInt(3));
      MultiLock lock = new MultiLock(i % 2 == 0 ? session : other, List.of(left, right));
      rounds.add(lock.acquire().thenCompose(Hold::release).thenAccept(outcome -> {}));
    }
    for (CompletableFuture<Void> round : rounds) {
      get(round);
    }

    Hold one = get(new Mutex(session, "multi-b").acquire());
    MultiLock all = new MultiLock(other, names);
    assertThat(get(all.tryAcquire())).isEmpty();
    assertThat(get(new Mutex(other, "multi-a").tryAcquire())).isPresent();
    one.close();
    assertThatThrownBy(() -> new MultiLock(other, List.of()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void findsTheHolderAmongManyKeysOfOneRevision() throws Exception {
    List<String> names = new ArrayList<>(List.of("nested"));
    for (int i = 0; i < 40; i++) {
      names.add("nested/!" + i); // Before the lease id in the order of keys.
      names.add("nested/~" + i); // Behind it.
    }
    Hold hold = get(new MultiLock(session, names).acquire());

    assertThat(get(new Mutex(other, "nested").tryAcquire())).isEmpty();

    hold.close();
  }

  @Test
  void asksTheHolderAndNotTheKeyThatBlocksAfterIt() throws Exception {
    for (int i = 0; i < 8; i++) { // The order of the two keys depends on random lease ids.
      Mutex mutex = new Mutex(session, "minimum-" + i).withMinimumHold(Duration.ofSeconds(60));
      Hold hold = get(mutex.acquire());
      hold.onReleaseRequested(request -> hold.release());
      assertThat(get(mutex.contenders()).get(0).lease()).isEqualTo(session.leaseId());

      Mutex asking = new Mutex(other, "minimum-" + i);
      assertThat(get(asking.requestRelease("maintenance", Duration.ofSeconds(10)))).isTrue();
    }
  }

  @Test
  void passesOverARequestToAnEarlierHolder() throws Exception {
    Mutex mutex = new Mutex(session, "reused");
    Hold earlier = get(mutex.acquire());
    get(earlier.release());
    String name = earlier.key().utf8().replace("reused/", "reused!release/");
    get(client.kv().put(name, "30000 to the earlier holder"));
    Hold hold = get(mutex.acquire());
    assertThat(hold.key()).isEqualTo(earlier.key());
    CompletableFuture<String> reason = new CompletableFuture<>();
    hold.onReleaseRequested(request -> {
      reason.complete(request.reason());
      hold.release();
    });

    get(new Mutex(other, "reused").requestRelease("to this holder", Duration.ofSeconds(30)));

    assertThat(get(reason)).isEqualTo("to this holder");
  }

  @Test
  void leavesTheLockWithItsHolderIfTheRequestIsCancelled() throws Exception {
    Hold hold = get(new Mutex(session, "spared").acquire());
    CompletableFuture<Boolean> asked =
        new Mutex(other, "spared").requestRelease("maintenance", LONG);
    Queues.await(client, "spared!release/", 1);

    asked.cancel(true);

    Queues.await(client, "spared!release/", 0);
    assertThat(get(client.kv().get(hold.key())).count()).isEqualTo(1);
  }
}

package io.cornerstone.recipes.lock;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Contenders that die, only try, disagree, or need many keys. */
@WithCluster
class ContentionIT {
  private static final Duration TTL = Duration.ofMinutes(5);

  private Client client;
  private Session session;

  @BeforeEach
  void open(Client client) {
    this.client = client;
    this.session = Session.open(client, TTL).join();
  }

  @AfterEach
  void close() {
    session.close();
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(20, SECONDS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void aDeadWaiterBlocksOnePermit(int waitersBefore) throws Exception {
    String name = "dead-" + waitersBefore;
    Semaphore semaphore = new Semaphore(session, name, 3);
    List<Hold> holds = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      holds.add(get(semaphore.acquire()));
    }
    for (int i = 0; i < waitersBefore; i++) {
      var _ = semaphore.acquire().thenAccept(Hold::release);
    }
    Queues.await(client, name + "/", 3 + waitersBefore);
    Session dead = get(Session.open(client, TTL));
    var _ = new Semaphore(dead, name, 3).acquire();
    Queues.await(client, name + "/", 4 + waitersBefore);
    CompletableFuture<Hold> healthy = semaphore.acquire();
    Queues.await(client, name + "/", 5 + waitersBefore);
    dead.detach();

    holds.forEach(Hold::close);

    assertThat(get(healthy).isHeld()).isTrue();
  }

  @Test
  void threadsOfCohortsAndOfAPlainMutexExcludeEachOther() throws Exception {
    CohortMutex first = new CohortMutex(session, "cohorts");
    CohortMutex second = new CohortMutex(session, "cohorts", Duration.ofMillis(1));
    Mutex plain = new Mutex(session, "cohorts");
    List<Supplier<CompletableFuture<Hold>>> threads = new ArrayList<>();
    threads.addAll(Collections.nCopies(4, first::acquire));
    threads.addAll(Collections.nCopies(4, second::acquire));
    threads.add(plain::acquire);
    AtomicInteger inside = new AtomicInteger();
    List<Long> tokens = new CopyOnWriteArrayList<>();
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (Supplier<CompletableFuture<Hold>> acquire : threads) {
      Runnable rounds =
          () -> {
            for (int i = 0; i < 10; i++) {
              try (Hold hold = acquire.get().join()) {
                assertThat(inside.incrementAndGet()).isOne();
                tokens.add(hold.fencingToken());
                inside.decrementAndGet();
              }
            }
          };
      ends.add(CompletableFuture.runAsync(rounds, task -> new Thread(task).start()));
    }

    for (CompletableFuture<Void> end : ends) {
      get(end);
    }
    assertThat(tokens).hasSize(90).isSorted();
    Queues.await(client, "cohorts/", 0);
  }

  @Test
  void aFailedTryWritesNothing() throws Exception {
    get(new Mutex(session, "m").acquire());
    ReadWriteLock shared = new ReadWriteLock(session, "rw");
    get(shared.acquireWrite());
    Semaphore semaphore = new Semaphore(session, "s", 2);
    get(semaphore.acquire());
    long revision = get(semaphore.tryAcquire()).orElseThrow().fencingToken();

    assertThat(get(new Mutex(session, "m").tryAcquire())).isEmpty();
    assertThat(get(new MultiLock(session, List.of("free", "m")).tryAcquire())).isEmpty();
    assertThat(get(shared.tryAcquireRead())).isEmpty();
    assertThat(get(shared.tryAcquireWrite())).isEmpty();
    assertThat(get(semaphore.tryAcquire())).isEmpty();

    assertThat(get(client.kv().get("m")).revision()).isEqualTo(revision);
  }

  @Test
  void tryLockWithoutTimeGetsAFreeLock() throws Exception {
    MutexLock lock = new Mutex(session, "zero").asLock();

    assertThat(lock.tryLock(0, SECONDS)).isTrue();
    assertThat(new Mutex(session, "zero").asLock().tryLock(0, SECONDS)).isFalse();
  }

  @Test
  void aWaiterWhoseKeyWasDeletedQueuesAgain() throws Exception {
    Mutex mutex = new Mutex(session, "again");
    Hold holder = get(mutex.acquire());
    CompletableFuture<Hold> waiter = mutex.acquire();
    Queues.await(client, "again/", 2);

    long deletedAt = get(client.kv().delete(KeyRange.prefix("again/"))).revision();

    assertThat(get(waiter).fencingToken()).isGreaterThan(deletedAt);
    holder.close();
  }

  @Test
  void theGreatestMultiLockGuardsATransaction() throws Exception {
    List<String> names = IntStream.range(0, MultiLock.NAMES_MAX).mapToObj(i -> "n" + i).toList();
    MultiLock lock = new MultiLock(session, names);
    get(lock.tryAcquire()).orElseThrow().close();
    Hold hold = get(lock.acquire());
    var write = client.txn().guardedBy(hold).then(Op.put("guarded", ""));

    assertThat(get(write.commit()).succeeded()).isTrue();
    get(client.kv().delete(KeyRange.prefix("n99/")));
    assertThat(get(write.commit()).succeeded()).isFalse();
  }

  @Test
  void eachContenderAppliesItsOwnNumberOfPermits() throws Exception {
    get(new Semaphore(session, "numbers", 2).acquire(2));
    Semaphore other = new Semaphore(session, "numbers", 3);

    assertThat(get(new Semaphore(session, "numbers", 2).tryAcquire())).isEmpty();
    assertThat(get(other.tryAcquire())).isPresent();
    assertThat(get(other.tryAcquire())).isEmpty();
  }

  @Test
  void severalPermitsComeAllOrNotAtAll() throws Exception {
    Semaphore semaphore = new Semaphore(session, "several", 5);
    Hold three = get(semaphore.acquire(3));
    assertThat(get(semaphore.tryAcquire(3, Duration.ZERO))).isEmpty();
    assertThat(get(semaphore.tryAcquire(3, Duration.ofMillis(20)))).isEmpty();
    Queues.await(client, "several/", 3);
    Hold two = get(semaphore.tryAcquire(2, Duration.ZERO)).orElseThrow();
    CompletableFuture<Hold> four = semaphore.acquire(4);
    Queues.await(client, "several/", 9);
    CompletableFuture<Hold> one = semaphore.acquire();
    Queues.await(client, "several/", 10);

    three.close();
    assertThat(four).isNotDone();
    assertThat(one).isNotDone();
    two.close();

    assertThat(get(four).isHeld()).isTrue();
    assertThat(get(one).isHeld()).isTrue();
    assertThatThrownBy(() -> semaphore.acquire(6)).isInstanceOf(IllegalArgumentException.class);
  }
}

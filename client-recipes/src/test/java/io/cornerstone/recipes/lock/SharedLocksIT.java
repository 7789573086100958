package io.cornerstone.recipes.lock;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Locks that more than one contender can hold, and the views of a mutex. */
@WithCluster
class SharedLocksIT {
  private Client client;
  private Session session;

  @BeforeEach
  void open(Client client) {
    this.client = client;
    this.session = Session.open(client, Duration.ofSeconds(60)).join();
  }

  @AfterEach
  void close() {
    session.close();
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(30, SECONDS);
  }

  @Test
  void readersShareAndNeitherSideStarves() throws Exception {
    ReadWriteLock lock = new ReadWriteLock(session, "rw");
    Hold reader = get(lock.acquireRead());
    Hold another = get(lock.acquireRead());
    CompletableFuture<WriteHold> writer = lock.acquireWrite();
    Queues.await(client, "rw/", 3);
    CompletableFuture<Hold> late = lock.acquireRead();
    Queues.await(client, "rw/", 4);
    assertThat(get(lock.tryAcquireRead())).as("behind a writer that waits").isEmpty();

    reader.close();
    assertThat(writer).isNotDone();
    another.close();
    WriteHold writing = get(writer);
    assertThat(late).isNotDone();
    assertThat(get(lock.tryAcquireWrite())).isEmpty();
    writing.close();
    get(late).close();
  }

  @Test
  void aWriterThatBecomesAReaderLetsReadersInAndKeepsWritersOut() throws Exception {
    ReadWriteLock lock = new ReadWriteLock(session, "down");
    WriteHold first = get(lock.acquireWrite());
    CompletableFuture<Hold> reader = lock.acquireRead();
    Queues.await(client, "down/", 2);
    CompletableFuture<WriteHold> writer = lock.acquireWrite();
    Queues.await(client, "down/", 3);

    get(first.downgrade());

    Hold reading = get(reader);
    assertThat(first.isHeld()).isTrue();
    assertThat(get(client.txn().guardedBy(first).then(Op.put("x", "y")).commit()).succeeded())
        .isTrue();
    assertThat(writer).isNotDone();
    reading.close();
    assertThat(writer).isNotDone();
    first.close();
    get(writer).close();
    assertThatThrownBy(() -> get(first.downgrade())).hasCauseInstanceOf(HoldLostException.class);
  }

  @Test
  void aSemaphoreAdmitsInOrderWhateverPermitIsReturned() throws Exception {
    Semaphore semaphore = new Semaphore(session, "sem", 3);
    List<Hold> permits = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      permits.add(get(semaphore.acquire()));
    }
    assertThat(get(semaphore.tryAcquire())).isEmpty();
    List<CompletableFuture<Hold>> waiting = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      waiting.add(semaphore.acquire());
      Queues.await(client, "sem/", 4 + i);
    }

    permits.remove(2).close();
    permits.add(get(waiting.get(0)));
    assertThat(waiting.get(1)).isNotDone();
    permits.remove(1).close();
    permits.remove(0).close();
    permits.add(get(waiting.get(1)));
    permits.add(get(waiting.get(2)));
    assertThat(waiting.get(3)).isNotDone();
    permits.forEach(Hold::close);
    get(waiting.get(3)).close();
    Queues.await(client, "sem/", 0);
  }

  @Test
  void aSemaphoreRefusesABadNumberOfPermits() {
    assertThatThrownBy(() -> new Semaphore(session, "sem", 0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("permits must be from 1 to 10000: 0");
  }

  @Test
  void contendersDescribeThemselvesInOrder() throws Exception {
    Hold hold = get(new Mutex(session, "who", "host-1").acquire());
    CompletableFuture<Hold> waiting = new Mutex(session, "who", "host-2").acquire();
    Queues.await(client, "who/", 2);

    List<ContenderView> contenders = get(new Mutex(session, "who").contenders());

    assertThat(contenders)
        .extracting(ContenderView::description)
        .containsExactly("host-1", "host-2");
    assertThat(contenders.get(0).fencingToken()).isEqualTo(hold.fencingToken());
    assertThat(contenders.get(0).lease()).isEqualTo(session.leaseId());
    waiting.cancel(true);
  }

  @Test
  void aRestartedProcessFindsItsLockAgain() throws Exception {
    Session before = get(Session.open(client, Duration.ofSeconds(60)));
    Hold held = get(new Mutex(before, "kept").acquire());
    CompletableFuture<Hold> unfinished = new Mutex(before, "kept").acquire();
    Queues.await(client, "kept/", 2);
    LeaseId stored = before.leaseId();
    before.detach();
    assertThat(unfinished).failsWithin(Duration.ofSeconds(30));

    Session after = get(Session.resume(client, stored));
    Mutex mutex = new Mutex(after, "kept");
    Optional<Hold> found = get(mutex.resume());

    assertThat(found)
        .hasValueSatisfying(hold -> {
          assertThat(hold.fencingToken()).isEqualTo(held.fencingToken());
          assertThat(hold.isHeld()).isTrue();
        });
    Queues.await(client, "kept/", 1);
    CompletableFuture<Hold> next = mutex.acquire();
    Queues.await(client, "kept/", 2);
    assertThat(get(mutex.resume()).map(Hold::key))
        .as("its own requests are left alone")
        .hasValue(held.key());
    found.orElseThrow().close();
    get(next).close();
    after.close();
  }

  @Test
  void aMutexIsAReentrantLockOfOneThread() throws Exception {
    MutexLock lock = new Mutex(session, "juc").asLock();
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    lock.lock();
    lock.lockInterruptibly();
    assertThat(lock.tryLock()).isTrue();
    lock.unlock();
    lock.unlock();
    assertThat(lock.hold().isHeld()).isTrue();

    boolean isLockedElsewhere = get(CompletableFuture.supplyAsync(() -> lock.tryLock()));
    assertThat(isLockedElsewhere).isFalse();
    MutexLock elsewhere = new Mutex(session, "juc").asLock();
    assertThat(elsewhere.tryLock()).isFalse();
    assertThat(elsewhere.tryLock(50, TimeUnit.MILLISECONDS)).isFalse();
    Thread.currentThread().interrupt();
    assertThatThrownBy(elsewhere::lockInterruptibly).isInstanceOf(InterruptedException.class);

    lock.unlock();
    assertThat(elsewhere.tryLock(30, SECONDS)).isTrue();
    get(client.kv().delete(elsewhere.hold().key()));
    assertThatThrownBy(elsewhere::unlock).isInstanceOf(HoldLostException.class);
    Queues.await(client, "juc/", 0);
  }

  @Test
  void admitsTheNextContenderWhileACallbackBlocks() throws Exception {
    Semaphore semaphore = new Semaphore(session, "busy", 2);
    Hold first = get(semaphore.acquire());
    Hold second = get(semaphore.acquire());
    CompletableFuture<Hold> last = new CompletableFuture<>();
    CompletableFuture<Void> blocked = semaphore.acquire().thenAccept(permit -> last.join());
    Queues.await(client, "busy/", 3);
    var _ = semaphore.acquire().thenAccept(last::complete);
    Queues.await(client, "busy/", 4);

    first.close();
    second.close();

    get(last);
    get(blocked);
  }
}

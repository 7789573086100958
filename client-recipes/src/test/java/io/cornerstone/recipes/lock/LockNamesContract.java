package io.cornerstone.recipes.lock;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lock.LockResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.RealEtcd;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which keys under the name of a lock contend for it, and which do not. */
abstract class LockNamesContract {
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final int MORE_THAN_A_PAGE = 20;

  private static final int DATA_KEYS = 1_200;

  private Client client;
  private Session session;

  /** Where the cluster under test serves. */
  protected abstract List<String> endpoints();

  @BeforeEach
  void open() {
    client =
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(endpoints())
                .withCallTimeout(Duration.ofSeconds(30)));
    session = Session.open(client, TTL).join();
  }

  @AfterEach
  void close() {
    session.close();
    client.close();
  }

  @Test
  void otherKeysUnderTheNameDoNotBlockTheLock() throws Exception {
    putData("data", MORE_THAN_A_PAGE);
    Hold nested = new Mutex(session, "data/b").acquire().get(20, SECONDS);

    Hold hold = new Mutex(session, "data").acquire().get(20, SECONDS);

    assertThat(hold.fencingToken()).isGreaterThan(nested.fencingToken());
    assertThat(new Mutex(session, "data/b").tryAcquire().get(20, SECONDS)).isEmpty();
  }

  @Test
  void aContenderIsFoundBehindNewerKeys() throws Exception {
    Mutex mutex = new Mutex(session, "behind");
    Hold first = mutex.acquire().get(20, SECONDS);
    putData("behind", MORE_THAN_A_PAGE);

    assertThat(mutex.tryAcquire().get(20, SECONDS)).isEmpty();
    CompletableFuture<Hold> second = mutex.acquire();
    first.release().get(20, SECONDS);

    assertThat(second.get(20, SECONDS).isHeld()).isTrue();
  }

  @Test
  void aSemaphoreCountsItsHoldersAmongOtherKeys() throws Exception {
    Semaphore semaphore = new Semaphore(session, "permits", 2);
    Hold first = semaphore.acquire().get(20, SECONDS);
    putData("permits", MORE_THAN_A_PAGE);
    assertThat(semaphore.tryAcquire().get(20, SECONDS)).isPresent();

    assertThat(semaphore.tryAcquire().get(20, SECONDS)).isEmpty();
    CompletableFuture<Hold> third = semaphore.acquire();
    first.release().get(20, SECONDS);

    assertThat(third.get(20, SECONDS).isHeld()).isTrue();
  }

  @Test
  void aSemaphoreCountsMoreHoldersThanItReads() throws Exception {
    Semaphore semaphore = new Semaphore(session, "counted", MORE_THAN_A_PAGE);
    semaphore.acquire(MORE_THAN_A_PAGE - 1).get(20, SECONDS);
    Hold last = semaphore.acquire().get(20, SECONDS);
    assertThat(semaphore.tryAcquire().get(20, SECONDS)).isEmpty();
    CompletableFuture<Hold> first = semaphore.acquire();
    Queues.await(client, "counted/", MORE_THAN_A_PAGE + 1);
    CompletableFuture<Hold> second = semaphore.acquire();
    Queues.await(client, "counted/", MORE_THAN_A_PAGE + 2);
    assertThat(first).isNotDone();

    last.release().get(20, SECONDS);

    Hold admitted = first.get(20, SECONDS);
    assertThat(semaphore.tryAcquire().get(20, SECONDS)).isEmpty();
    assertThat(second).isNotDone();
    admitted.release().get(20, SECONDS);
    second.get(20, SECONDS);
  }

  @Test
  void aWriterFindsAReader() throws Exception {
    ReadWriteLock lock = new ReadWriteLock(session, "shared");
    Hold reader = lock.acquireRead().get(20, SECONDS);

    assertThat(lock.tryAcquireWrite().get(20, SECONDS)).isEmpty();
    reader.release().get(20, SECONDS);
    assertThat(lock.tryAcquireWrite().get(20, SECONDS)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"u", ""})
  void dataBelowTheNameIsNotDownloaded(String start) throws Exception {
    String name = "users" + start;
    TappedClient tap = new TappedClient(client).countingKeys();
    LeaseId lease = client.leases().grant(TTL).join().id();
    Bytes foreign = client.lockService().lock(Bytes.of(name), lease).get(20, SECONDS).key();
    for (int from = 0; from < DATA_KEYS; from += 100) {
      client
          .txn()
          .then(
              IntStream.range(from, from + 100)
                  .mapToObj(i -> Op.put(name + "/" + start + i, "data"))
                  .toList())
          .commit()
          .join();
    }
    try (Session own = Session.open(tap.client(), TTL).join()) {
      Mutex mutex = new Mutex(own, name);

      assertThat(mutex.tryAcquire().get(20, SECONDS)).isEmpty();
      assertThat(mutex.contenders().get(20, SECONDS))
          .extracting(ContenderView::lease)
          .containsExactly(lease);
      CompletableFuture<Hold> waiter = mutex.acquire();
      assertThatThrownBy(new Mutex(session, name).acquire(Duration.ofMillis(1))::join)
          .hasCauseInstanceOf(TimeoutException.class);
      assertThat(waiter).isNotDone();
      client.lockService().unlock(foreign).get(20, SECONDS);
      waiter.get(20, SECONDS).close();
      new Semaphore(own, name, 2).acquire().get(20, SECONDS).close();
      new ReadWriteLock(own, name).acquireWrite().get(20, SECONDS).close();
      assertThat(tap.keysReceived.get()).isLessThan(DATA_KEYS / 4);

      tap.keysReceived.set(0);
      mutex.acquire().get(20, SECONDS).close();
      assertThat(tap.keysReceived.get()).as("one page and the own key").isLessThanOrEqualTo(9);
    }
  }

  @Test
  void aContenderIsFoundAmongDataWithSimilarNames() throws Exception {
    LeaseId lease = client.leases().grant(TTL).join().id();
    Hold first = new Mutex(session, "dense").acquire().get(20, SECONDS);
    String near = first.key().utf8().replaceAll("-[0-9]+$", "");
    for (int length = 1; length <= 16; length++) { // Data at each level of the search.
      String start = near.substring(0, Math.min(near.length(), "dense/".length() + length));
      client
          .txn()
          .then(IntStream.range(0, 10).mapToObj(i -> Op.put(start + "x" + i, "")).toList())
          .commit()
          .join();
    }
    client.kv().put(Bytes.of("dense/7"), Bytes.EMPTY, PutOptions.DEFAULT.withLease(lease)).join();

    assertThat(new Mutex(session, "dense").tryAcquire().get(20, SECONDS)).isEmpty();
    first.close();
    assertThat(new Mutex(session, "dense").tryAcquire().get(20, SECONDS)).isPresent();
  }

  @Test
  void theNotesOfALockDoNotBlockAnother() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      coordinator
          .lock("a")
          .run(
              TTL,
              hold -> {
                assertThat(
                        coordinator
                            .lock("a!about")
                            .runIfFree(other ->
                                assertThat(new Mutex(session, "a!about").tryAcquire().join())
                                    .isEmpty()))
                    .isTrue();
                assertThat(coordinator.leader("a!about")).isEmpty();
              });
    }
  }

  /** Names that are numbers look like leases. */
  private void putData(String lock, int count) {
    for (int i = 0; i < count; i++) {
      client.kv().put(Bytes.of(lock + "/" + i), Bytes.of("data")).join();
    }
  }

  @Test
  void excludesTheLockServiceOfTheServer() throws Exception {
    LeaseId lease = client.leases().grant(TTL).join().id();
    Mutex mutex = new Mutex(session, "service");
    Hold first = mutex.acquire().get(20, SECONDS);

    CompletableFuture<LockResult> second = client.lockService().lock(Bytes.of("service"), lease);
    Queues.await(client, "service/", 2);
    CompletableFuture<Hold> third = mutex.acquire();
    Queues.await(client, "service/", 3);
    assertThat(second).isNotDone();
    first.release().get(20, SECONDS);

    Bytes key = second.get(20, SECONDS).key();
    assertThat(mutex.tryAcquire().get(20, SECONDS)).isEmpty();
    assertThat(third).isNotDone();
    client.lockService().unlock(key).get(20, SECONDS);
    third.get(20, SECONDS);
  }

  @Test
  void excludesEtcdctl() throws Exception {
    assumeTrue(RealEtcd.isAvailable(), "no etcdctl on the PATH");
    Mutex mutex = new Mutex(session, "ctl");
    Hold first = mutex.acquire().get(20, SECONDS);
    Process etcdctl = lockWithEtcdctl("ctl");
    try (BufferedReader output = etcdctl.inputReader()) {
      Queues.await(client, "ctl/", 2);
      CompletableFuture<Hold> third = mutex.acquire();
      Queues.await(client, "ctl/", 3);
      assertThat(output.ready()).as("etcdctl has the lock").isFalse();
      first.release().get(20, SECONDS);

      assertThat(output.readLine()).startsWith("ctl/");
      assertThat(mutex.tryAcquire().get(20, SECONDS)).isEmpty();
      assertThat(third).isNotDone();
      etcdctl.destroy(); // Etcdctl gives the lock back when it is asked to end.
      third.get(20, SECONDS);
    } finally {
      etcdctl.destroyForcibly();
    }
  }

  private Process lockWithEtcdctl(String name) throws IOException {
    String etcdctl = RealEtcd.find().orElseThrow().etcdctl().toString();
    ProcessBuilder command =
        new ProcessBuilder(etcdctl, "--endpoints=" + String.join(",", endpoints()), "lock", name);
    return command.redirectErrorStream(true).start();
  }
}

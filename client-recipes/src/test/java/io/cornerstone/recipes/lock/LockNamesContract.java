package io.cornerstone.recipes.lock;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lock.LockResult;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.RealEtcd;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which keys under the name of a lock contend for it, and which do not. */
abstract class LockNamesContract {
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final int MORE_THAN_A_PAGE = 20;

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
    command.environment().put("ETCDCTL_API", "3");
    return command.redirectErrorStream(true).start();
  }
}

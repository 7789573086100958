package io.cornerstone.recipes.lock;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.PatientClient;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The lock when calls fail, are late, or are given up by the caller. */
@WithCluster(isolation = Isolation.CLUSTER)
class MutexFaultIT {
  private static final EtcdException TOO_MANY =
      refusal(EtcdError.REQUEST_TOO_MANY_REQUESTS, StatusCode.RESOURCE_EXHAUSTED);
  private static final EtcdException DENIED =
      refusal(EtcdError.PERMISSION_DENIED, StatusCode.PERMISSION_DENIED);
  private static final EtcdException LOST =
      new IndeterminateException(StatusCode.UNAVAILABLE, null, "connection lost");

  private Client client;
  private TappedClient tapped;
  private Session session;
  private Mutex mutex;

  private static EtcdException refusal(EtcdError error, StatusCode code) {
    return new EtcdException(code, error, error.message());
  }

  @BeforeEach
  void open(TestCluster cluster) {
    client = PatientClient.of(cluster);
    tapped = new TappedClient(client);
    session = Session.open(tapped.client(), Duration.ofSeconds(60)).join();
    mutex = new Mutex(session, "lock");
    tapped.calls.clear();
  }

  @AfterEach
  void close(TestCluster cluster) {
    session.close();
    client.close();
    // A test that has closed its client leaves its key, which would block the next test.
    try (Client cleaner = PatientClient.of(cluster)) {
      cleaner.kv().delete(KeyRange.prefix(Bytes.of("lock/"))).join();
    }
  }

  @Test
  void acquireAndReleaseCostOneCallEachLikeAPut() throws Exception {
    Hold hold = mutex.acquire().get(10, SECONDS);
    assertThat(tapped.calls).containsExactly("commit");
    hold.release().get(10, SECONDS);
    assertThat(tapped.calls).containsExactly("commit", "delete");
    assertThat(mutex.acquire().get(10, SECONDS).key())
        .as("the name is used again, since the store remembers each one")
        .isEqualTo(hold.key());
  }

  @Test
  void theLossIsToldInACallbackOfAcquire() throws Exception {
    CompletableFuture<Void> told =
        mutex
            .acquire()
            .thenAccept(hold -> {
              client.kv().delete(hold.key()).join();
              hold.lost().orTimeout(10, SECONDS).join();
            });
    told.get(20, SECONDS);
  }

  @Test
  void aTryThatIsCancelledLeavesTheQueue() {
    CompletableFuture<Void> answer = tapped.holdNextAnswer("commit");
    CompletableFuture<Optional<Hold>> attempt = mutex.tryAcquire();
    Queues.await(client, "lock/", 1);

    attempt.cancel(true);
    answer.complete(null);

    Queues.await(client, "lock/", 0);
  }

  @Test
  void anAcquireThatIsCancelledBeforeItsPutArrivesLeavesTheQueue() {
    long before = revision();
    CompletableFuture<Void> request = tapped.holdNext("commit");
    CompletableFuture<Hold> acquired = mutex.acquire();

    acquired.cancel(true);
    request.complete(null);

    Queues.awaitOneMoreThatGoes(client, "lock/", before);
  }

  @Test
  void aPutThatWasTakenForLostAndArrivesAfterTheReleaseIsRemoved() throws Exception {
    CompletableFuture<Void> late = tapped.delayNext("commit", LOST);
    Hold first = mutex.acquire().get(10, SECONDS);
    first.release().get(10, SECONDS);
    Hold next = mutex.acquire().get(10, SECONDS);
    assertThat(next.key()).isNotEqualTo(first.key());
    next.release().get(10, SECONDS);
    long released = revision();

    late.complete(null);

    Queues.awaitOneMoreThatGoes(client, "lock/", released);
  }

  @Test
  void aLostAnswerCostsNoSecondPlace() throws Exception {
    tapped.loseNextAnswer("commit", LOST);
    Hold hold = mutex.acquire().get(10, SECONDS);
    assertThat(client.kv().get(hold.key()).join().first().orElseThrow().createRevision())
        .isEqualTo(hold.fencingToken());
    hold.release().get(10, SECONDS);
    Queues.await(client, "lock/", 0);
  }

  @Test
  void anOverloadedClusterIsAskedAgainWithinTheDeadline() throws Exception {
    tapped.failNext("commit", TOO_MANY);
    tapped.failNext("commit", TOO_MANY);
    Hold hold = mutex.acquire(Duration.ofSeconds(20)).get(20, SECONDS);
    tapped.failNext("delete", TOO_MANY);
    hold.release().get(10, SECONDS);
    Queues.await(client, "lock/", 0);

    for (int i = 0; i < 10; i++) {
      tapped.failNext("commit", TOO_MANY);
    }
    assertThatThrownBy(() -> mutex.acquire(Duration.ofMillis(1)).get(20, SECONDS))
        .cause()
        .isInstanceOf(TimeoutException.class)
        .hasCause(TOO_MANY);
  }

  @Test
  void aRefusalEndsTheAcquireAndTheReleaseThatMeetsIt() throws Exception {
    tapped.failNext("commit", DENIED);
    assertThatThrownBy(() -> mutex.acquire().get(10, SECONDS)).hasCause(DENIED);

    Hold hold = mutex.acquire().get(10, SECONDS);
    tapped.failNext("delete", DENIED);
    assertThatThrownBy(() -> hold.release().get(10, SECONDS)).hasCause(DENIED);
    assertThat(hold.isHeld()).isFalse();
    Queues.await(client, "lock/", 1);

    hold.release().get(10, SECONDS);
    Queues.await(client, "lock/", 0);
  }

  @Test
  @SuppressWarnings("NullAway") // Callers without a checker can do this.
  void badArgumentsAreRefusedBeforeAnythingIsSent() {
    assertThatThrownBy(() -> mutex.acquire(null)).isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> mutex.acquire(Duration.ofNanos(-1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Mutex(null, "lock")).isInstanceOf(NullPointerException.class);
    assertThat(tapped.calls).isEmpty();
  }

  @Test
  void aTimeoutBeyondAllTimeIsNone() throws Exception {
    mutex.acquire(Duration.ofSeconds(Long.MAX_VALUE)).get(10, SECONDS).close();
    Queues.await(client, "lock/", 0);
  }

  @Test
  void closingTheClientLosesWhatItHeld() throws Exception {
    Hold hold = mutex.acquire().get(10, SECONDS);
    CompletableFuture<LossCause> holdLost = hold.lost();
    CompletableFuture<Void> sessionLost = session.lost();

    client.close();

    holdLost.get(10, SECONDS);
    sessionLost.get(10, SECONDS);
    assertThat(hold.isHeld()).isFalse();
    hold.release().get(10, SECONDS);
  }

  @Test
  void whoGetsNoLockHasLeftTheQueueWhenTheCallerHearsOfIt() throws Exception {
    Hold holder = mutex.acquire().get(10, SECONDS);

    CompletableFuture<Void> answer = tapped.holdNextAnswer("commit");
    CompletableFuture<Void> tried = heardWithKeys(mutex.tryAcquire(), 1);
    answer.complete(null);
    tried.get(30, SECONDS);

    heardWithKeys(mutex.acquire(Duration.ofMillis(100)), 1).get(30, SECONDS);

    tapped.loseNextAnswer("commit", LOST);
    tapped.failNext("commit", DENIED);
    heardWithKeys(mutex.acquire(), 1).get(30, SECONDS);
    holder.release().get(10, SECONDS);
  }

  /**
   * Done once a callback of the request has seen this many keys of the lock; it blocks until then.
   */
  private CompletableFuture<Void> heardWithKeys(CompletableFuture<?> request, int keys) {
    return request.handle((result, failure) -> {
      Queues.await(client, "lock/", keys);
      return null;
    });
  }

  @Test
  void aSessionThatIsOverGetsNoHold() throws Exception {
    AtomicReference<CompletableFuture<Void>> callbacks =
        new AtomicReference<>(CompletableFuture.allOf());
    ClientConfig config =
        client
            .config()
            .withCallbackExecutor(task -> requireNonNull(callbacks.get()).thenRunAsync(task));
    try (Client slow = Client.connect(config)) {
      TappedClient late = new TappedClient(slow);
      Session over = Session.open(late.client(), Duration.ofSeconds(60)).join();
      CompletableFuture<Void> answer = late.holdNextAnswer("commit");
      CompletableFuture<Hold> acquired = new Mutex(over, "late").acquire();
      Queues.await(slow, "late/", 1);

      CompletableFuture<Void> pause = new CompletableFuture<>();
      callbacks.set(pause); // Nobody can be told that the session ends.
      over.closeAsync();
      answer.complete(null);
      pause.complete(null);

      assertThatThrownBy(() -> acquired.get(10, SECONDS))
          .hasCauseInstanceOf(SessionExpiredException.class);
    }
  }

  private long revision() {
    return client.kv().get(KeyRange.prefix("lock/")).join().revision();
  }

  @Test
  void reportsARefusalOfATryForSeveralNames() {
    tapped.failNext("commit", DENIED);
    CompletableFuture<Optional<Hold>> attempt =
        new MultiLock(session, List.of("lock", "other")).tryAcquire();

    assertThatThrownBy(() -> attempt.get(10, SECONDS)).hasCause(DENIED);
  }

  @Test
  void sendsNothingInASessionThatIsOver() {
    session.detach();

    assertThatThrownBy(() -> mutex.acquire().get(10, SECONDS))
        .hasCauseInstanceOf(SessionExpiredException.class);
    assertThatThrownBy(() -> new MultiLock(session, List.of("lock")).acquire().get(10, SECONDS))
        .hasCauseInstanceOf(SessionExpiredException.class);

    assertThat(tapped.calls).doesNotContain("commit");
  }

  @Test
  void reportsWorkThatCannotBeStarted() throws Exception {
    Hold hold = mutex.acquire().get(10, SECONDS);
    IllegalStateException failure = new IllegalStateException("work of the test that throws");

    CompletableFuture<Void> work =
        hold.callAsync(() -> {
          throw failure;
        });

    assertThatThrownBy(() -> work.get(10, SECONDS)).hasCause(failure);
  }
}

package io.cornerstone.recipes.session;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.PatientClient;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessions that are given up early, meet failures, or serve many short uses. */
@WithCluster(isolation = Isolation.CLUSTER)
class SessionFaultIT {
  private static final Duration TTL = Duration.ofSeconds(60);

  private Client client;
  private TappedClient tapped;

  @BeforeEach
  void connect(TestCluster cluster) {
    client = PatientClient.of(cluster);
    tapped = new TappedClient(client);
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void anOpenThatIsCancelledKeepsNoLease() {
    CompletableFuture<Void> answer = tapped.holdNextAnswer("grantAndKeepAlive");
    CompletableFuture<Session> opened = Session.open(tapped.client(), TTL);
    await(() -> leases().size() == 1 && diagnosis().leases().kept() == 1);

    opened.cancel(true);
    answer.complete(null);

    await(() -> leases().isEmpty() && diagnosis().leases().kept() == 0);
  }

  @Test
  void letsTheLeaseExpireIfAResumeIsCancelled() {
    Session former = Session.open(client, Duration.ofSeconds(2)).join();
    former.detach();
    CompletableFuture<Void> answer = tapped.holdNextAnswer("get");
    CompletableFuture<Session> resumed = Session.resume(tapped.client(), former.leaseId());
    client.kv().get("any").join(); // Gives the answer time to arrive.

    answer.complete(null); // Starts the renewal on this thread.
    if (!resumed.cancel(true)) {
      var _ = resumed.thenAccept(Session::detach); // The cluster was faster.
    }

    await(() -> leases().isEmpty());
  }

  @Test
  void anOverloadedClusterIsAskedAgainToEndTheLease() throws Exception {
    Session session = Session.open(tapped.client(), TTL).join();
    EtcdError tooMany = EtcdError.REQUEST_TOO_MANY_REQUESTS;
    tapped.failNext(
        "revoke", new EtcdException(StatusCode.RESOURCE_EXHAUSTED, tooMany, tooMany.message()));

    session.closeAsync().get(10, SECONDS);

    assertThat(leases()).isEmpty();
    assertThat(tapped.calls).endsWith("revoke", "revoke");
  }

  @Test
  @SuppressWarnings("NullAway") // Callers without a checker can do this.
  void aTtlThatIsNotPositiveIsRefusedAtOnce() {
    assertThatThrownBy(() -> Session.open(tapped.client(), Duration.ZERO))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Session.open(tapped.client(), null))
        .isInstanceOf(NullPointerException.class);
    assertThat(tapped.calls).isEmpty();
  }

  @Test
  void aListenerIsCalledOnceWheneverItWasAdded() throws Exception {
    Session session = Session.open(client, TTL).join();
    CompletableFuture<LeaseState> early = new CompletableFuture<>();
    AtomicInteger removed = new AtomicInteger();
    session.onEnded(last -> {
      throw new IllegalStateException("a listener of the test that throws");
    });
    session.onEnded(early::complete);
    Registration registration = session.onEnded(last -> removed.incrementAndGet());
    registration.close();

    session.close();

    assertThat(early.get(10, SECONDS)).isInstanceOf(LeaseState.Closed.class);
    CompletableFuture<LeaseState> late = new CompletableFuture<>();
    session.onEnded(late::complete);
    assertThat(late.get(10, SECONDS)).isInstanceOf(LeaseState.Closed.class);
    await(() -> session.listeners() == 0);
    assertThat(removed).hasValue(0);
  }

  @Test
  void locksLeaveNothingBehindInTheirSession() throws Exception {
    Session session = Session.open(client, TTL).join();
    Mutex mutex = new Mutex(session, "many");
    for (int round = 1; round <= 100; round++) {
      Hold hold = mutex.acquire(Duration.ofHours(1)).get(20, SECONDS);
      if (round % 10 == 0) {
        useWhileContended(mutex, hold);
      }
      hold.release().get(20, SECONDS);
    }
    await(() -> session.listeners() == 0 && diagnosis().watchers().running() == 0);
    session.close();
  }

  private static void useWhileContended(Mutex mutex, Hold hold) throws Exception {
    assertThat(hold.isHeld()).isTrue();
    assertThat(hold.lost()).isNotDone();
    CompletableFuture<Hold> cancelled = mutex.acquire();
    assertThat(mutex.tryAcquire().get(20, SECONDS)).isEmpty();
    cancelled.cancel(true);
  }

  private List<LeaseId> leases() {
    return client.leases().list().join().leases();
  }

  private Diagnosis diagnosis() {
    return client.diagnose().join();
  }

  private static void await(BooleanSupplier condition) {
    Eventually.holds(condition);
  }
}

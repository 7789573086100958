package io.cornerstone.recipes.election;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

@WithCluster
class ElectionIT {
  private static final Duration TTL = Duration.ofSeconds(30);

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(30, SECONDS);
  }

  private static <T> T next(BlockingQueue<T> queue) throws Exception {
    T next = queue.poll(30, SECONDS);
    assertThat(next).isNotNull();
    return next;
  }

  @Test
  void observersFollowTheLeaderAndWhatItProclaims(Client client) throws Exception {
    Election election = new Election(client, "observed");
    get(client.kv().put("observed/config", "data that is no candidate"));
    BlockingQueue<Optional<String>> seen = new LinkedBlockingQueue<>();
    LeaderObservation observation =
        election.observe(leader -> seen.add(leader.map(Leader::value).map(Bytes::utf8)));
    assertThat(next(seen)).isEmpty();

    try (Session first = Session.open(client, TTL).join();
        Session second = Session.open(client, TTL).join()) {
      Leadership leadership = get(election.campaign(first, "one"));
      assertThat(next(seen)).hasValue("one");
      CompletableFuture<Leadership> successor = election.campaign(second, "two");
      CompletableFuture<Void> early = leadership.proclaim("one, ready");
      get(leadership.proclaim("one, busy"));
      get(early);
      assertThat(get(election.leader())).map(Leader::value).hasValue(Bytes.of("one, busy"));
      assertThat(leadership.isHeld()).isTrue();

      leadership.close();
      Leadership next = get(successor);
      Optional<String> last = next(seen);
      while (!last.equals(Optional.of("two"))) {
        last = next(seen);
      }
      assertThatThrownBy(() -> get(leadership.proclaim("late")))
          .hasCauseInstanceOf(HoldLostException.class);
      next.close();
      assertThat(next(seen)).isEmpty();
    }
    observation.close();
    assertThat(observation.ended()).isCompleted();
  }

  @Test
  void aCandidateComesBackAfterEachLoss(Client client) throws Exception {
    Election election = new Election(client, "again");
    BlockingQueue<Leadership> elected = new LinkedBlockingQueue<>();
    BlockingQueue<LossCause> lost = new LinkedBlockingQueue<>();
    Candidate.Listener listener =
        new Candidate.Listener() {
          @Override
          public void onElected(Leadership leadership) {
            elected.add(leadership);
          }

          @Override
          public void onLost(Leadership leadership, LossCause cause) {
            lost.add(cause);
          }
        };
    try (SessionKeeper sessions = SessionKeeper.start(client, TTL);
        Candidate candidate = Candidate.start(election, sessions, Bytes.of("host-1"), listener)) {
      Leadership first = next(elected);
      assertThat(candidate.leadership()).contains(first);

      get(client.kv().delete(first.key()));
      assertThat(next(lost)).isEqualTo(LossCause.KEY_DELETED);
      Leadership second = next(elected);

      get(client.leases().revoke(sessions.current().orElseThrow().leaseId()));
      next(lost);
      Leadership third = next(elected);
      assertThat(third.fencingToken()).isGreaterThan(second.fencingToken());

      get(third.release());
      assertThat(next(elected).fencingToken()).isGreaterThan(third.fencingToken());
      assertThat(lost).isEmpty();
    }
    assertThat(get(election.candidates())).isEmpty();
  }

  /** With a direct executor, the first campaign runs on the test's thread, within the start. */
  @Test
  void aSlowCampaignOfALostSessionDoesNotHideTheLeadership(TestNamespace keys, Client client)
      throws Exception {
    try (Client direct = Client.connect(client.config().withCallbackExecutor(Runnable::run))) {
      TappedClient tapped = new TappedClient(direct);
      Election election = new Election(direct, keys.prefix() + "slow");
      CompletableFuture<Leadership> elected = new CompletableFuture<>();
      try (SessionKeeper sessions = SessionKeeper.start(tapped.client(), TTL)) {
        await(() -> sessions.current().isPresent());
        Session lost = sessions.current().orElseThrow();
        tapped.beforeNext(
            "commit",
            () -> {
              direct.leases().revoke(lost.leaseId()).join();
              SessionAccess.get().leaseIsGone(lost);
              elected.orTimeout(30, SECONDS).join(); // With the next session.
            });

        try (Candidate candidate =
            Candidate.start(election, sessions, Bytes.of("host-1"), elected::complete)) {
          assertThat(candidate.leadership()).contains(get(elected));
        }
      }
    }
  }

  @Test
  void candidatesThatReleaseTakeTurns(Client client) throws Exception {
    Election election = new Election(client, "turns");
    BlockingQueue<String> order = new LinkedBlockingQueue<>();
    try (SessionKeeper sessions = SessionKeeper.start(client, TTL);
        Candidate one = candidate(election, sessions, "one", order)) {
      assertThat(next(order)).isEqualTo("one");
      try (Candidate two = candidate(election, sessions, "two", order)) {
        assertThat(next(order)).isEqualTo("two");
        assertThat(next(order)).isEqualTo("one");
        assertThat(next(order)).isEqualTo("two");
      }
    }
  }

  /** A candidate that leads until another one waits. */
  private static Candidate candidate(
      Election election, SessionKeeper sessions, String name, BlockingQueue<String> order) {
    return Candidate.start(
        election,
        sessions,
        Bytes.of(name),
        leadership -> {
          order.add(name);
          while (leadership.isHeld() && election.candidates().join().size() < 2) {
            Thread.onSpinWait();
          }
          leadership.release();
        });
  }

  @Test
  void aPreferredLeaderTakesOver(Client client) throws Exception {
    Election election = new Election(client, "preferred");
    try (SessionKeeper sessions = SessionKeeper.start(client, TTL);
        Session preferred = Session.open(client, TTL).join();
        Session stubborn = Session.open(client, TTL).join()) {
      BlockingQueue<Leadership> elected = new LinkedBlockingQueue<>();
      try (Candidate candidate =
          Candidate.start(election, sessions, Bytes.of("willing"), elected::add)) {
        next(elected);
        CompletableFuture<Leadership> unwilling = election.campaign(stubborn, "unwilling");
        await(() -> election.candidates().join().size() == 2);

        Leadership leadership =
            get(election.takeOver(preferred, Bytes.of("preferred"), Duration.ofSeconds(3)));

        assertThat(get(get(unwilling).lost())).isEqualTo(LossCause.KEY_DELETED);
        assertThat(candidate.leadership()).isEmpty();
        leadership.close();
        next(elected);
      }
    }
  }

  @Test
  void informsAnObserverThatThrowsOfTheNextChange(Client client) throws Exception {
    Election election = new Election(client, "throwing");
    BlockingQueue<Optional<Leader>> seen = new LinkedBlockingQueue<>();
    election.observe(leader -> {
      seen.add(leader);
      throw new IllegalStateException("an observer of the test that throws");
    });
    assertThat(next(seen)).isEmpty();

    try (Session session = Session.open(client, TTL).join()) {
      get(election.campaign(session, "one"));
      assertThat(next(seen)).isPresent();
    }
  }

  @Test
  void campaignsAgainOnlyWhenTheListenerKnowsOfTheLoss(Client client) throws Exception {
    Election election = new Election(client, "ordered");
    BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    Candidate.Listener listener =
        new Candidate.Listener() {
          @Override
          public void onElected(Leadership leadership) {
            calls.add("elected");
          }

          @Override
          public void onLost(Leadership leadership, LossCause cause) {
            for (int i = 0; i < 50; i++) { // Time enough for an election.
              election.candidates().join();
            }
            calls.add("lost");
          }
        };
    try (SessionKeeper sessions = SessionKeeper.start(client, TTL);
        Candidate candidate = Candidate.start(election, sessions, Bytes.of("host-1"), listener)) {
      assertThat(next(calls)).isEqualTo("elected");
      get(client.kv().delete(candidate.leadership().orElseThrow().key()));
      assertThat(next(calls)).isEqualTo("lost");
      assertThat(next(calls)).isEqualTo("elected");
    }
  }

  @Test
  void takesOverThroughTransientFailures(Client client) throws Exception {
    TappedClient tapped = new TappedClient(client);
    Election election = new Election(tapped.client(), "shaken");
    EtcdError tooMany = EtcdError.REQUEST_TOO_MANY_REQUESTS;
    tapped.failNext(
        "get", new EtcdException(StatusCode.RESOURCE_EXHAUSTED, tooMany, tooMany.message()));
    try (Session first = Session.open(client, TTL).join();
        Session second = Session.open(client, TTL).join()) {
      get(election.campaign(first, "first"));

      get(election.takeOver(second, Bytes.of("second"), Duration.ofMillis(100)));
    }
  }

  private static void await(BooleanSupplier condition) {
    Eventually.holds(condition);
  }
}

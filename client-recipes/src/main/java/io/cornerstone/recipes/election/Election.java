package io.cornerstone.recipes.election;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.Contenders;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.ReleaseRequests;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Elects one leader at a time among any number of processes.
 *
 * <pre>{@code
 * Election election = new Election(client, "services/scheduler");
 * Leadership leadership = election.campaign(session, "host-1").join(); // Waits for its turn.
 * leadership.onLost(cause -> stopScheduling());
 * }</pre>
 *
 * <p>Candidates lead in the order in which they started to campaign. The next one is elected when
 * the leader resigns or its session ends; after a crash this takes at most the session's TTL.
 * {@link Candidate} campaigns again after each loss.
 *
 * <p>A former leader may not have noticed yet that it was replaced. Therefore, write the leader's
 * data in a transaction {@linkplain io.cornerstone.client.txn.Txn#guardedBy guarded by the
 * leadership}, or let the resource check the {@linkplain Leadership#fencingToken fencing token}.
 *
 * <p>The keys are those of etcd's own election ({@code etcdctl elect}, {@code concurrency.Election}
 * in Go): one key {@code name/<lease>...} per candidate. Both can take part in the same election.
 * Thread-safe.
 */
public final class Election {
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final Client client;
  private final String name;

  /**
   * Creates an election object. Sends no request.
   *
   * @param name what candidates agree on; not empty
   */
  public Election(Client client, String name) {
    this.client = requireNonNull(client, "client");
    this.name = Arguments.requireName(name);
  }

  /**
   * Waits until this candidate is elected or its session ends. Cancelling the future ends the
   * candidacy.
   *
   * <p>Fails with {@link io.cornerstone.recipes.session.SessionExpiredException} when the session
   * has ended, and with {@link io.cornerstone.client.EtcdException} when the cluster refuses the
   * request.
   *
   * @param value the value that observers receive, such as the address of the leader
   */
  public CompletableFuture<Leadership> campaign(Session session, Bytes value) {
    return counted(this.<Leadership>candidacy(session, value, LeaderKey::won).acquire());
  }

  /** As {@link #campaign(Session, Bytes)}, for text. */
  public CompletableFuture<Leadership> campaign(Session session, String value) {
    return campaign(session, Bytes.of(value));
  }

  /**
   * Waits for a limited time; then fails with {@link java.util.concurrent.TimeoutException}, and no
   * longer campaigns.
   *
   * @throws IllegalArgumentException if the timeout is negative
   */
  public CompletableFuture<Leadership> campaign(Session session, Bytes value, Duration timeout) {
    return counted(this.<Leadership>candidacy(session, value, LeaderKey::won).acquire(timeout));
  }

  private CompletableFuture<Leadership> counted(CompletableFuture<Leadership> campaign) {
    if (client.recipeObserver().isPresent()) {
      Registration candidate = countCandidate();
      var _ = campaign.whenComplete((won, failure) -> candidate.close());
    }
    return campaign;
  }

  /** Tells the observers of a candidate. The caller closes the result once, when that has left. */
  Registration countCandidate() {
    Optional<RecipeObserver> observer = client.recipeObserver();
    observer.ifPresent(all -> all.candidateEntered(name));
    return () -> observer.ifPresent(all -> all.candidateLeft(name));
  }

  <T> Acquirer<T> candidacy(
      Session session, Bytes value, BiFunction<ContenderKey, Long, T> leadership) {
    requireNonNull(session, "session");
    requireNonNull(value, "value");
    session.client().recipeObserver().ifPresent(observer -> observer.campaignStarted(name));
    return new Acquirer<>(
        session, QueueRule.exclusive(RecipeKind.ELECTION, name, value), leadership);
  }

  Client client() {
    return client;
  }

  /**
   * Campaigns, and asks each leader to resign until this candidate is elected. For a preferred
   * process, which should lead whenever it is running. A {@link Candidate} resigns when it is
   * asked, unless its listener decides otherwise, and then campaigns again, after all other
   * candidates. A leader that does not resign loses its leadership at the end of the grace period.
   * The next one is elected when that leader has stopped its work and acknowledged the loss, which
   * it does by itself, or else after one TTL of its session.
   *
   * @param grace how long each leader may take; positive
   */
  public CompletableFuture<Leadership> takeOver(Session session, Bytes value, Duration grace) {
    ReleaseRequest request = new ReleaseRequest("another candidate takes over", grace);
    Acquirer.Request<Leadership> own =
        this.<Leadership>candidacy(session, value, LeaderKey::won).request();
    CompletableFuture<Leadership> elected = counted(own.hold());
    askLeader(session, own.key(), request, elected);
    return elected;
  }

  private void askLeader(
      Session session,
      Bytes ownKey,
      ReleaseRequest request,
      CompletableFuture<Leadership> elected) {
    if (elected.isDone()) {
      return;
    }
    Bytes prefix = Bytes.of(name + "/");
    var _ =
        Retry.untilAnswered(
                client,
                () -> Contenders.read(client, prefix, kv -> kv),
                failure -> elected.isDone())
            .thenCompose(candidates -> {
              if (candidates.stream().map(KeyValue::key).noneMatch(ownKey::equals)) {
                return pause(); // The key of this candidate does not exist yet.
              }
              KeyValue leader = candidates.get(0);
              return leader.key().equals(ownKey)
                  ? elected.thenApply(leadership -> true)
                  : untilElected(ReleaseRequests.sendTo(session, leader, request), elected);
            })
            .whenComplete((done, failure) -> {
              if (failure == null) {
                askLeader(session, ownKey, request, elected);
              } else {
                elected.completeExceptionally(Failures.unwrap(failure));
              }
            });
  }

  private static CompletableFuture<Boolean> untilElected(
      CompletableFuture<Boolean> request, CompletableFuture<Leadership> elected) {
    var _ = elected.whenComplete((leadership, failure) -> request.cancel(true));
    return request;
  }

  private CompletableFuture<Boolean> pause() {
    CompletableFuture<Boolean> over = new ParkingFuture<>();
    Environment.of(client).after(PAUSE, () -> over.complete(true));
    return over;
  }

  /** The current leader; empty if there is no candidate. */
  public CompletableFuture<Optional<Leader>> leader() {
    return Contenders.oldest(client, Bytes.of(name + "/"))
        .thenApply(oldest -> oldest.map(Leader::of));
  }

  /** The current leader, followed by the waiting candidates in their order. */
  public CompletableFuture<List<Leader>> candidates() {
    return Contenders.read(client, Bytes.of(name + "/"), Leader::of);
  }

  /**
   * Follows the election. The listener receives the current leader first, and then each change of
   * the leader or its value, in order; empty if there is no candidate. Several quick changes may be
   * reported as one. The observation continues after lost connections; {@link
   * LeaderObservation#ended} reports a refusal of the cluster.
   *
   * @param listener called on the client's callback executor, one call after the other
   * @return ends the observation
   */
  public LeaderObservation observe(Consumer<? super Optional<Leader>> listener) {
    return LeaderObservation.start(
        client, Bytes.of(name + "/"), requireNonNull(listener, "listener"));
  }
}

package io.cornerstone.recipes.lock;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.JointAcquirer;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.JointHold;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A request for a {@link Mutex} that can stay blocked after its hold has ended. It puts a second
 * key with its own lease at the same position of the queue. The lock is free when both keys are
 * gone. If the second lease ends during the wait, the request queues again with a new one.
 */
abstract class AfterHold implements JointAcquirer.Entry {
  /** The second lease lasts half as long again as the {@linkplain #delay delay}. */
  static final Duration DELAY_MAX = TimeLimits.TTL_MAX.multipliedBy(2).dividedBy(3);

  private final Session session;
  private final QueueRule rule;
  private volatile Optional<Session> second = Optional.empty();

  private AfterHold(Session session, QueueRule rule) {
    this.session = session;
    this.rule = rule;
  }

  /** Blocks the lock for a minimum time after it was acquired. */
  static AfterHold minimum(Session session, QueueRule rule, Duration minimum) {
    return new AfterHold(session, rule) {
      @Override
      CompletableFuture<Duration> ttl(Client client) {
        return ParkingFuture.completedFuture(minimum);
      }

      @Override
      Hold admitted(Session blocker, List<OwnedKey> keys) {
        blocker.detach();
        // Restarts the time of the lease, which began with its last renewal.
        var _ = session.client().leases().keepAliveOnce(blocker.leaseId());
        return keys.get(0);
      }
    };
  }

  /** Blocks the lock for a delay after it was lost, but not after it was released. */
  static AfterHold delay(Session session, QueueRule rule, Duration delay) {
    return new AfterHold(session, rule) {
      @Override
      CompletableFuture<Duration> ttl(Client client) {
        return client
            .leases()
            .timeToLive(session.leaseId())
            // Either lease may have been renewed a third of its TTL before the other.
            .thenApply(lease -> delay.plus(lease.granted()).multipliedBy(3).dividedBy(2));
      }

      @Override
      Hold admitted(Session blocker, List<OwnedKey> keys) {
        JointHold hold = new JointHold(session.client(), keys, false, blocker::closeAsync);
        hold.onLost(cause -> blocker.detach());
        keys.get(0).onWorkAbandoned(blocker::detach); // A release has removed that listener.
        return hold;
      }
    };
  }

  /** The lifetime of the second key after its last renewal. */
  abstract CompletableFuture<Duration> ttl(Client client);

  abstract Hold admitted(Session blocker, List<OwnedKey> keys);

  @Override
  public CompletableFuture<List<JointAcquirer.Part>> open() {
    Client client = session.client();
    return Retry.untilAnswered(
            client,
            () -> ttl(client).thenCompose(ttl -> Session.open(client, ttl)),
            failure -> session.state().isFinal())
        .exceptionallyCompose(failure ->
            ParkingFuture.failedFuture(
                session.state().isFinal() ? SessionAccess.get().expired(session) : failure))
        .thenApply(opened -> {
          second = Optional.of(opened);
          Bytes prefix = rule.ownPrefix();
          return List.of(
              new JointAcquirer.Part(rule, new ContenderKey(session, rule)),
              new JointAcquirer.Part(rule, ContenderKey.single(opened, prefix, rule.value())));
        });
  }

  @Override
  public Hold admitted(List<OwnedKey> keys) {
    return admitted(second.orElseThrow(), keys);
  }

  @Override
  public void withdrawn() {
    second.ifPresent(Session::closeAsync);
  }
}

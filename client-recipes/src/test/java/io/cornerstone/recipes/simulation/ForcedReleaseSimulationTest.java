package io.cornerstone.recipes.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.internal.hold.ReleaseRequests;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A holder that does not release within the grace period. */
class ForcedReleaseSimulationTest {
  private static final Duration TTL = ofSeconds(20);
  private static final Duration GRACE = ofSeconds(1);
  private static final IndeterminateException CONNECTION_LOST =
      new IndeterminateException(StatusCode.UNAVAILABLE, null, "connection lost");

  /** The session of the holder, and that of the process that asks. */
  private record Scene(World world, SimulatedProcess holding, Session holder, Session asker) {
    @CanIgnoreReturnValue
    Hold acquire() {
      return world.await(new Mutex(holder, "job").acquire());
    }

    CompletableFuture<Boolean> requestRelease() {
      return new Mutex(asker, "job").requestRelease("test", GRACE);
    }

    Mutex heldByAnother(TappedClient tapped) {
      acquire();
      return new Mutex(world.await(Session.open(tapped.client())), "job");
    }

    long count(String prefix) {
      return world.await(asker.client().kv().get(KeyRange.prefix(prefix))).count();
    }
  }

  private static void run(Consumer<Scene> scenario) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedProcess holding = world.process("holder");
          Session holder = world.await(Session.open(holding.connect(cluster), TTL));
          Session asker = world.await(Session.open(cluster.newClient()));
          scenario.accept(new Scene(world, holding, holder, asker));
        });
  }

  @Test
  void aLeaderThatIsCutOffNeverLeadsBesideItsSuccessor() {
    run(scene -> {
      World world = scene.world;
      Hold old =
          world.await(new Election(scene.holder.client(), "e").campaign(scene.holder, "old"));
      world.isolate(scene.holding);

      Leadership next =
          world.await(
              new Election(scene.asker.client(), "e")
                  .takeOver(scene.asker, Bytes.of("next"), GRACE));

      assertThat(next.isHeld()).isTrue();
      assertThat(old.isHeld()).isFalse();
    });
  }

  @Test
  void aLiveHolderAcknowledgesAndKeepsItsSession() {
    run(scene -> {
      Hold hold = scene.acquire();
      Duration start = scene.world.elapsed();

      assertThat(scene.world.await(scene.requestRelease())).isFalse();

      assertThat(hold.lost()).isCompletedWithValue(LossCause.KEY_DELETED);
      assertThat(scene.world.elapsed().minus(start)).isLessThan(GRACE.multipliedBy(2));
      assertThat(scene.world.await(hold.release())).isEqualTo(ReleaseOutcome.ALREADY_LOST);
      scene.world.advance(TTL);
      assertThat(scene.holder.isAlive()).isTrue();
      assertThat(scene.count("job")).isZero();
    });
  }

  @Test
  void aHolderOfTheSameSessionIsAskedAndThenForced() {
    run(scene -> {
      Mutex mutex = new Mutex(scene.holder, "job");
      Hold willing = scene.acquire();
      var _ = willing.onReleaseRequested(request -> willing.release());
      assertThat(scene.world.await(mutex.requestRelease("test", TTL))).isTrue();
      assertThat(willing.isHeld()).isFalse();

      Hold deaf = scene.acquire();
      assertThat(scene.world.await(mutex.requestRelease("test", GRACE))).isFalse();

      assertThat(deaf.isHeld()).isFalse();
      scene.world.advance(TTL);
      assertThat(scene.holder.isAlive()).isTrue();
      assertThat(scene.count("job")).isZero();
    });
  }

  @Test
  void aCandidateTakesOverFromTheSameSessionAndNeverAsksItself() {
    run(scene -> {
      Election election = new Election(scene.holder.client(), "e");
      Hold old = scene.world.await(election.campaign(scene.holder, "old"));

      CompletableFuture<Leadership> next = election.takeOver(scene.holder, Bytes.of("next"), GRACE);
      scene.world.advance(TTL.multipliedBy(2));

      assertThat(old.isHeld()).isFalse();
      assertThat(next).isCompletedWithValueMatching(Hold::isHeld);
    });
  }

  @Test
  void aHolderThatNeverAcknowledgesKeepsItsKeyForOneTtl() {
    run(scene -> {
      Client client = scene.holder.client();
      Bytes key = Bytes.of("job/" + scene.holder.leaseId().hex()); // As etcd's own lock.
      PutOptions attached = PutOptions.DEFAULT.withLease(scene.holder.leaseId());
      long token = scene.world.await(client.kv().put(key, Bytes.of("v"), attached)).revision();

      CompletableFuture<Boolean> released = scene.requestRelease();
      scene.world.advance(TTL);

      KeyValue kept = scene.world.await(client.kv().get(key)).first().orElseThrow();
      assertThat(kept.createRevision()).isEqualTo(token);
      assertThat(kept.lease()).isEqualTo(scene.holder.leaseId());
      assertThat(kept.value()).isEqualTo(Bytes.of("v"));
      scene.world.advance(GRACE.multipliedBy(2));
      assertThat(released).isCompletedWithValue(false);
      assertThat(scene.count("job")).isZero();
      assertThat(scene.holder.isAlive()).isTrue();
    });
  }

  @Test
  void theWaitStartsAgainIfTheMarkerWasRemoved() {
    run(scene -> {
      Client client = scene.holder.client();
      String lease = scene.holder.leaseId().hex();
      PutOptions attached = PutOptions.DEFAULT.withLease(scene.holder.leaseId());
      scene.world.await(client.kv().put(Bytes.of("job/" + lease), Bytes.EMPTY, attached));
      CompletableFuture<Boolean> released = scene.requestRelease();
      scene.world.advance(TTL.dividedBy(2));

      scene.world.await(client.kv().delete("job!force/" + lease));
      scene.world.advance(TTL);

      assertThat(scene.count("job/")).isOne();
      assertThat(scene.world.await(released)).isFalse();
    });
  }

  @Test
  void theGracePeriodStartsWhenTheRequestIsStored() {
    run(scene -> {
      Hold hold = scene.acquire();
      TappedClient tapped = new TappedClient(scene.asker.client());
      Session slow = scene.world.await(Session.open(tapped.client()));
      CompletableFuture<Void> request = tapped.holdNext("commit");
      CompletableFuture<Boolean> released = new Mutex(slow, "job").requestRelease("test", GRACE);
      scene.world.advance(GRACE.multipliedBy(3));

      request.complete(null);
      scene.world.advance(GRACE.dividedBy(2));

      assertThat(hold.isHeld()).isTrue();
      assertThat(scene.world.await(released)).isFalse();
    });
  }

  @Test
  void aWithdrawalIsRepeatedUntilTheRequestIsGone() {
    run(scene -> {
      TappedClient tapped = new TappedClient(scene.asker.client());
      Mutex mutex = scene.heldByAnother(tapped);
      CompletableFuture<Boolean> released = mutex.requestRelease("test", TTL);
      scene.world.advance(GRACE);
      assertThat(scene.count("job!release/")).isOne();
      tapped.failNext("commit", CONNECTION_LOST);
      tapped.failNext("commit", CONNECTION_LOST);

      released.cancel(true);

      scene.world.advance(GRACE);
      assertThat(scene.count("job!release/")).isZero();
    });
  }

  @Test
  void aLateWithdrawalSparesTheNextRequestOfTheSession() {
    run(scene -> {
      TappedClient tapped = new TappedClient(scene.asker.client());
      Mutex mutex = scene.heldByAnother(tapped);
      CompletableFuture<Boolean> first = mutex.requestRelease("first", TTL);
      scene.world.advance(GRACE);
      CompletableFuture<Void> withdrawal = tapped.holdNext("commit");
      first.cancel(true);
      scene.world.advance(GRACE);
      CompletableFuture<Boolean> second = mutex.requestRelease("second", TTL);
      scene.world.advance(GRACE);

      withdrawal.complete(null);

      scene.world.advance(GRACE);
      assertThat(second).isNotDone();
      assertThat(scene.count("job!release/")).isOne();
    });
  }

  @Test
  void aLateWithdrawalOfARequestInDoubtSparesTheNextOne() {
    run(scene -> {
      scene.acquire();
      TappedClient tapped = new TappedClient(scene.asker.client());
      Mutex mutex = new Mutex(scene.world.await(Session.open(tapped.client())), "job");
      CompletableFuture<Void> withdrawal = cancelInDoubt(scene, tapped, mutex);
      CompletableFuture<Boolean> second = mutex.requestRelease("test", TTL);
      scene.world.advance(GRACE);

      withdrawal.complete(null);

      scene.world.advance(GRACE);
      assertThat(scene.count("job!release/")).isOne();
      second.cancel(true);
      scene.world.advance(GRACE);
      assertThat(scene.count("job!release/")).isZero();
    });
  }

  @Test
  void aRequestInDoubtIsWithdrawn() {
    run(scene -> {
      Bytes request = ReleaseRequests.requestKey(scene.acquire().key());
      TappedClient tapped = new TappedClient(scene.asker.client());
      Session session = scene.world.await(Session.open(tapped.client()));
      CompletableFuture<Void> withdrawal = cancelInDoubt(scene, tapped, new Mutex(session, "job"));
      PutOptions attached = PutOptions.DEFAULT.withLease(session.leaseId());
      scene.world.await(scene.asker.client().kv().put(request, Bytes.of("1 late"), attached));

      withdrawal.complete(null);

      scene.world.advance(GRACE);
      assertThat(scene.count("job!release/")).isZero();
    });
  }

  @Test
  void twoRequestsOfOneSessionAreWithdrawnAlthoughTheFirstWasWrittenLast() {
    run(scene -> {
      TappedClient tapped = new TappedClient(scene.asker.client());
      Mutex mutex = scene.heldByAnother(tapped);
      tapped.failNext("commit", CONNECTION_LOST);
      CompletableFuture<Void> repetition = tapped.holdNext("commit");
      CompletableFuture<Boolean> first = mutex.requestRelease("first", TTL);
      scene.world.await("two attempts", () -> commits(tapped) == 2);
      CompletableFuture<Object> written = tapped.nextAnswer("commit");
      CompletableFuture<Boolean> second = mutex.requestRelease("second", TTL);
      scene.world.await(written);
      repetition.complete(null);
      scene.world.advance(TTL.dividedBy(4));
      assertThat(scene.count("job!release/")).isOne();

      first.cancel(true);
      second.cancel(true);

      scene.world.advance(TTL.dividedBy(4));
      assertThat(scene.count("job!release/")).isZero();
    });
  }

  /** The withdrawal spares the key, since its revision could be that of a later request. */
  @Test
  void aLateAttemptOfACancelledRequestForcesNobodyAndEndsWithItsSession() {
    run(scene -> {
      Hold hold = scene.acquire();
      TappedClient tapped = new TappedClient(scene.asker.client());
      Session session = scene.world.await(Session.open(tapped.client()));
      CompletableFuture<Void> firstAttempt = tapped.delayNext("commit", CONNECTION_LOST);
      CompletableFuture<Object> secondAttempt = tapped.nextAnswer("commit");
      CompletableFuture<Boolean> released = new Mutex(session, "job").requestRelease("test", TTL);
      scene.world.await(secondAttempt);
      firstAttempt.complete(null);
      scene.world.advance(TTL.dividedBy(4));

      released.cancel(true);

      scene.world.advance(TTL.multipliedBy(3));
      assertThat(hold.isHeld()).isTrue();
      assertThat(scene.count("job!force/")).isZero();
      assertThat(scene.count("job!release/")).isOne();
      session.close();
      scene.world.advance(TTL.dividedBy(4));
      assertThat(scene.count("job!release/")).isZero();
    });
  }

  private static int commits(TappedClient tapped) {
    return Collections.frequency(tapped.calls, "commit");
  }

  /** Cancels a request whose write has no response. Completing the result sends the withdrawal. */
  private static CompletableFuture<Void> cancelInDoubt(
      Scene scene, TappedClient tapped, Mutex mutex) {
    RareDelays.switchOff(scene.world); // The withdrawal is timed.
    for (int attempt = 0; attempt < 3; attempt++) {
      tapped.failNext("commit", CONNECTION_LOST);
    }
    CompletableFuture<Boolean> released = mutex.requestRelease("test", TTL);
    scene.world.await("three attempts", () -> commits(tapped) == 3);
    CompletableFuture<Void> withdrawal = tapped.holdNext("commit");
    released.cancel(true);
    scene.world.advance(GRACE);
    return withdrawal;
  }

  @Test
  void aRenewalAfterAnOutageDoesNotVouchForTheKey() {
    run(scene -> {
      World world = scene.world;
      TappedClient tapped = new TappedClient(scene.holder.client());
      Session session = world.await(Session.open(tapped.client(), TTL));
      Hold hold = world.await(new Mutex(session, "job").acquire());
      world.advance(ofMillis(500));
      world.isolate(scene.holding);
      CompletableFuture<Boolean> released = scene.requestRelease();
      world.advance(ofSeconds(13));
      for (int i = 0; i < 3; i++) { // The holder cannot find out what has happened to its key.
        var _ = tapped.holdNext("get");
      }
      world.heal();

      world.advance(ofMillis(7_500));

      assertThat(released).isNotDone();
      assertThat(session.isAlive()).isTrue();
      assertThat(hold.isHeld()).isFalse();
    });
  }
}

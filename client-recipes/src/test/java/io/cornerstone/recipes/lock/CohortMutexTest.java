package io.cornerstone.recipes.lock;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Hand-overs within a process, in the simulation. */
@SuppressWarnings("NullAway.Init") // Each run of the simulation sets the fields.
class CohortMutexTest {
  private static final Duration TURN = Duration.ofSeconds(10);
  private static final Duration MOMENT = Duration.ofSeconds(1);

  private World world;
  private Client client;
  private TappedClient tapped;
  private Session session;
  private CohortMutex cohort;
  private Mutex plain;

  private void simulate(Runnable scenario) {
    Simulation.run(
        2,
        created -> {
          world = created;
          SimulatedCluster cluster = world.cluster(1);
          cluster.awaitReady();
          client = cluster.newClient();
          tapped = new TappedClient(cluster.newClient());
          session = world.await(Session.open(tapped.client()));
          cohort = new CohortMutex(session, "job", TURN);
          plain = new Mutex(world.await(Session.open(client)), "job");
          scenario.run();
        });
  }

  @CanIgnoreReturnValue
  private <T> CompletableFuture<T> waiting(CompletableFuture<T> request) {
    world.advance(MOMENT);
    assertThat(request).isNotDone();
    return request;
  }

  private Throwable failureOf(CompletableFuture<?> future) {
    return world.await(future.handle((value, failure) -> failure));
  }

  private boolean writes(Hold hold) {
    return world.await(client.txn().guardedBy(hold).then(Op.put("k", "")).commit()).succeeded();
  }

  @Test
  void aTurnCostsTheSameForAnyNumberOfCallers() {
    simulate(() -> {
      for (int callers : new int[] {10, 100}) {
        tapped.calls.clear();
        var requests = Stream.generate(cohort::acquire).limit(callers).toList();
        for (CompletableFuture<Hold> request : requests) {
          Hold hold = world.await(request);
          assertThat(requests.stream().filter(r -> r.isDone() && r.join().isHeld())).hasSize(1);
          assertThat(world.await(hold.release())).isEqualTo(ReleaseOutcome.RELEASED);
        }
        assertThat(tapped.calls).hasSize(2);
      }
    });
  }

  @Test
  void anotherProcessWaitsForOneTurn() {
    simulate(() -> {
      Hold first = world.await(cohort.acquire());
      CompletableFuture<Hold> other = waiting(plain.acquire());
      CompletableFuture<Hold> second = waiting(cohort.acquire());
      CompletableFuture<Hold> third = waiting(cohort.acquire());
      first.release();
      assertThat(world.await(second).fencingToken()).isEqualTo(first.fencingToken());
      world.advance(TURN);
      assertThat(other).isNotDone();

      second.join().release();

      assertThat(world.await(other).fencingToken()).isGreaterThan(first.fencingToken());
      waiting(third);
      other.join().release();
      assertThat(world.await(third).fencingToken()).isGreaterThan(other.join().fencingToken());
    });
  }

  @Test
  void aReleasedHoldHasNoPartInTheRestOfTheTurn() {
    simulate(() -> {
      Hold first = world.await(cohort.acquire());
      CompletableFuture<LossCause> lost = first.lost();
      CompletableFuture<Hold> next = waiting(cohort.acquire());
      first.release();
      Hold second = world.await(next);
      world.await(first.release());

      assertThat(first.remaining()).isZero();
      assertThat(writes(first)).isFalse();
      assertThat(writes(second)).isTrue();
      world.await(client.kv().delete(second.key()));
      assertThat(world.await(second.lost())).isEqualTo(LossCause.KEY_DELETED);
      waiting(lost);
    });
  }

  @Test
  void waitersDoNotNeedTheReleaseOfALostHold() {
    simulate(() -> {
      Hold first = world.await(cohort.acquire());
      CompletableFuture<Hold> second = waiting(cohort.acquire());
      CompletableFuture<Hold> third = waiting(cohort.acquire());

      world.await(client.kv().delete(first.key()));

      assertThat(world.await(second).fencingToken()).isGreaterThan(first.fencingToken());
      assertThat(world.await(first.release())).isEqualTo(ReleaseOutcome.ALREADY_LOST);
      waiting(third);
      world.await(client.leases().revoke(session.leaseId()));
      assertThat(failureOf(third)).isInstanceOf(SessionExpiredException.class);
    });
  }

  @Test
  void aTryDoesNotWaitForALostHoldEither() {
    simulate(() -> {
      Hold first = world.await(cohort.tryAcquire()).orElseThrow();
      assertThat(world.await(cohort.tryAcquire())).isEmpty();
      assertThat(world.await(plain.tryAcquire())).isEmpty();

      world.await(client.kv().delete(first.key()));
      world.await(first.lost());

      assertThat(world.await(cohort.tryAcquire())).isPresent();
    });
  }

  @Test
  void callersThatGiveUpLeaveNothing() {
    simulate(() -> {
      Hold other = world.await(plain.acquire());
      assertThat(world.await(cohort.tryAcquire())).isEmpty();
      assertThat(failureOf(cohort.acquire(MOMENT))).isInstanceOf(TimeoutException.class);
      world.advance(MOMENT);
      assertThat(world.await(plain.contenders())).hasSize(1);
      waiting(cohort.acquire()).cancel(false);
      CompletableFuture<Hold> patient = cohort.acquire();
      CompletableFuture<Hold> cancelled = waiting(cohort.acquire());
      other.release();
      world.await(patient).release();
      cancelled.cancel(false);
      var _ = cancelled.thenAccept(Hold::release);

      world.await(plain.acquire());
    });
  }

  @Test
  void aReleaseStopsTheWorkBeforeTheNextCallerStarts() {
    simulate(() -> {
      Hold first = world.await(cohort.acquire());
      CompletableFuture<Void> work = new CompletableFuture<>();
      CompletableFuture<Void> call = first.callAsync(() -> work);
      CompletableFuture<Boolean> isStopped = cohort.acquire().thenApply(h -> work.isDone());

      first.release();

      assertThat(world.await(isStopped)).isTrue();
      assertThat(failureOf(call)).isInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void aForcedReleaseEndsTheTurn() {
    simulate(() -> {
      Hold first = world.await(cohort.acquire());
      CompletableFuture<Void> call = first.callAsync(CompletableFuture::new);
      CompletableFuture<Hold> other = waiting(plain.acquire());
      CompletableFuture<Hold> second = waiting(cohort.acquire());

      assertThat(world.await(plain.requestRelease("now", MOMENT))).isFalse();

      assertThat(failureOf(call)).isInstanceOf(HoldLostException.class);
      world.await(other);
      first.release();
      waiting(second);
      other.join().release();
      assertThat(world.await(second).isHeld()).isTrue();
    });
  }

  @Test
  void aRefusedReleaseCanBeRepeated() {
    simulate(() -> {
      Hold hold = world.await(cohort.acquire());
      EtcdException refusal = new EtcdException(StatusCode.PERMISSION_DENIED, null, "refused");
      tapped.failNext("delete", refusal);
      assertThat(failureOf(hold.release())).hasCause(refusal);
      CompletableFuture<Hold> next = waiting(cohort.acquire());

      assertThat(world.await(hold.release())).isEqualTo(ReleaseOutcome.RELEASED);
      assertThat(world.await(next).isHeld()).isTrue();
    });
  }

  @Test
  void aClosedClientEndsAllWaits() {
    simulate(() -> {
      world.await(cohort.acquire());
      CompletableFuture<Hold> waiter = waiting(cohort.acquire());

      session.client().close();

      assertThat(failureOf(waiter)).isNotNull();
      assertThat(failureOf(cohort.acquire())).isNotNull();
      assertThatThrownBy(() -> new CohortMutex(session, "job", Duration.ZERO))
          .hasMessageContaining("turn must be positive");
    });
  }

  @Test
  void oneCallerHoldsTheLockWhileMembersAndNetworkFail() {
    Simulation.run(
        2,
        created -> {
          world = created;
          SimulatedCluster cluster = world.cluster(3);
          List<Hold> admitted = new ArrayList<>();
          List<Hold> overlapped = new ArrayList<>();
          for (String name : List.of("anna", "bert")) {
            world.process(
                name,
                process ->
                    new Callers(process.connect(cluster), process, admitted, overlapped).start());
          }
          world.randomFaults();
          world.advance(Duration.ofSeconds(30));
          world.heal();
          int before = admitted.size();
          world.await("work after the faults", () -> admitted.size() > before + 20);
          assertThat(admitted.stream().map(Hold::fencingToken).toList()).isSorted();
          assertThat(overlapped).isEmpty();
        });
  }

  /** Three callers of one process that acquire and release again and again. */
  private record Callers(
      Client client, SimulatedProcess process, List<Hold> admitted, List<Hold> overlapped) {
    void start() {
      var _ =
          Session.open(client, Duration.ofSeconds(5))
              .thenCompose(session -> {
                CohortMutex mutex = new CohortMutex(session, "job", MOMENT);
                return CompletableFuture.allOf(loop(mutex), loop(mutex), loop(mutex))
                    .whenComplete((never, failure) -> session.closeAsync());
              })
              .whenComplete((never, failure) -> {
                var _ = process.executor().schedule(this::start, 1, SECONDS);
              });
    }

    private CompletableFuture<Void> loop(CohortMutex mutex) {
      return mutex.acquire().thenCompose(this::work).thenCompose(done -> loop(mutex));
    }

    private CompletableFuture<?> work(Hold hold) {
      if (hold.isHeld()) {
        admitted.add(hold);
      }
      CompletableFuture<Void> pause = new CompletableFuture<>();
      var _ = process.executor().schedule(() -> pause.complete(null), 200, MILLISECONDS);
      return pause.thenCompose(done -> {
        int index = admitted.indexOf(hold);
        if (hold.isHeld() && index >= 0 && index < admitted.size() - 1) {
          overlapped.add(hold);
        }
        return hold.release();
      });
    }
  }
}

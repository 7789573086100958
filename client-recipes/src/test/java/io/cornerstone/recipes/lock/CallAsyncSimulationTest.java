package io.cornerstone.recipes.lock;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of {@link Mutex#callAsync}, for each kind of lock. */
class CallAsyncSimulationTest {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final Duration MOMENT = Duration.ofSeconds(2);

  enum Kind {
    MUTEX,
    COHORT,
    MULTI,
    READ,
    WRITE,
    SEMAPHORE
  }

  private interface Lock {
    CompletableFuture<String> call(Duration wait, Function<Hold, CompletionStage<String>> work);
  }

  /** One lock in two sessions. The rival excludes the other, also if that is a reader. */
  private static final class Rig {
    final World world;
    final SimulatedCluster cluster;
    final Client admin;
    final TappedClient tapped;
    final Session session;
    final Lock lock;
    final Lock rival;
    final CompletableFuture<String> work = new CompletableFuture<>();

    Rig(World world, Kind kind, int members) {
      this.world = world;
      this.cluster = world.cluster(members);
      this.admin = cluster.newClient();
      this.tapped = new TappedClient(cluster.newClient());
      this.session = world.await(Session.open(tapped.client(), WAIT));
      this.lock = lockOf(kind, session);
      this.rival =
          lockOf(kind == Kind.READ ? Kind.WRITE : kind, world.await(Session.open(admin, WAIT)));
    }

    CompletableFuture<String> beginWork(Lock under) {
      var result = under.call(WAIT, hold -> work);
      world.advance(MOMENT);
      return result;
    }

    long contenders() {
      return world.await(admin.kv().get(KeyRange.prefix("a/"))).count();
    }

    Throwable failureOf(CompletableFuture<String> result) {
      return world.await(result.handle((value, failure) -> failure));
    }
  }

  private static Lock lockOf(Kind kind, Session session) {
    return switch (kind) {
      case MUTEX -> new Mutex(session, "a")::callAsync;
      case COHORT -> new CohortMutex(session, "a")::callAsync;
      case MULTI -> new MultiLock(session, List.of("a", "b"))::callAsync;
      case READ -> new ReadWriteLock(session, "a")::callReadAsync;
      case WRITE -> new ReadWriteLock(session, "a")::callWriteAsync;
      case SEMAPHORE -> new Semaphore(session, "a", 1)::callAsync;
    };
  }

  private static void run(Kind kind, Consumer<Rig> script) {
    Simulation.run(1, world -> script.accept(new Rig(world, kind, 1)));
  }

  @ParameterizedTest
  @EnumSource
  void theResultFollowsTheRelease(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.beginWork(rig.lock);
          var deletions = List.of(rig.tapped.holdNext("commit"), rig.tapped.holdNext("delete"));
          rig.work.complete("done");
          rig.world.advance(MOMENT);
          assertThat(result).isNotDone();
          deletions.forEach(deletion -> deletion.complete(null));
          assertThat(rig.world.await(result)).isEqualTo("done");
          assertThat(rig.contenders()).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource
  @SuppressWarnings("NullAway") // One piece of work returns null on purpose.
  void releasesAfterAFailureAThrowAndANull(Kind kind) {
    run(
        kind,
        rig -> {
          Error broken = new AssertionError("broken");
          assertThat(
                  rig.failureOf(rig.lock.call(WAIT, hold -> CompletableFuture.failedStage(broken))))
              .isSameAs(broken);
          assertThat(
                  rig.failureOf(
                      rig.lock.call(
                          WAIT,
                          hold -> {
                            throw broken;
                          })))
              .isSameAs(broken);
          assertThat(rig.failureOf(rig.lock.call(WAIT, hold -> null)))
              .hasMessage("the work returned no stage");
          assertThat(rig.contenders()).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource
  void anEarlyEndWithdrawsTheWait(Kind kind) {
    run(
        kind,
        rig -> {
          var first = rig.beginWork(rig.rival);
          assertThat(rig.failureOf(rig.lock.call(MOMENT, hold -> rig.work)))
              .isInstanceOf(TimeoutException.class);
          var cancelled = rig.beginWork(rig.lock);
          var late = rig.beginWork(rig.lock);
          assertThat(rig.contenders()).isGreaterThan(1);
          cancelled.cancel(true);
          late.completeExceptionally(new TimeoutException());
          rig.world.advance(MOMENT);
          assertThat(rig.contenders()).isOne();
          assertThat(first).isNotDone();
        });
  }

  /** The JDK runs the newest stage first, so this one delays the withdrawal. */
  @ParameterizedTest
  @EnumSource
  void aHoldThatArrivesAfterAnEarlyEndIsReleasedUnused(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.lock.call(WAIT, hold -> rig.work);
          var _ = result.whenComplete((value, failure) -> rig.world.advance(MOMENT));
          result.cancel(true);
          assertThat(rig.contenders()).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource
  void workThatHasBegunKeepsTheLockAfterAnEarlyEnd(Kind kind) {
    run(
        kind,
        rig -> {
          rig.beginWork(rig.lock).cancel(true);
          var next = rig.rival.call(WAIT, hold -> completedFuture("next"));
          rig.world.advance(Duration.ofSeconds(20));
          assertThat(next).isNotDone();
          assertThat(rig.work.complete("done")).isTrue();
          assertThat(rig.world.await(next)).isEqualTo("next");
        });
  }

  @ParameterizedTest
  @EnumSource
  void aLossIsReportedWhenTheWorkHasEnded(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.beginWork(rig.lock);
          rig.world.await(rig.admin.leases().revoke(rig.session.leaseId()));
          rig.world.advance(MOMENT);
          assertThat(result).isNotDone();
          assertThat(rig.work.complete("done")).isTrue();
          assertThat(rig.failureOf(result)).isInstanceOf(HoldLostException.class);
        });
  }

  @ParameterizedTest
  @EnumSource
  void aLossThatOnlyTheReleaseFindsIsReported(Kind kind) {
    run(
        kind,
        rig -> {
          var result =
              rig.lock.call(
                  WAIT,
                  hold ->
                      rig.admin.kv().delete(KeyRange.single(hold.key())).thenApply(gone -> "done"));
          assertThat(rig.failureOf(result)).isInstanceOf(HoldLostException.class);
        });
  }

  @Test
  void aLossThatOnlyTheReleaseFindsIsReportedWithADelayAfterLoss() {
    run(
        Kind.MUTEX,
        rig -> {
          RareDelays.switchOff(rig.world); // During a slow request, the hold would watch its key.
          var result =
              new Mutex(rig.session, "a")
                  .withDelayAfterLoss(MOMENT)
                  .callAsync(
                      WAIT,
                      hold ->
                          rig.admin.kv().delete(KeyRange.single(hold.key())).thenApply(gone -> ""));
          assertThat(rig.failureOf(result)).hasMessageContaining("lost before its release");
        });
  }

  @ParameterizedTest
  @EnumSource
  void workThatHasEndedKeepsItsResultIfTheSessionExpiresDuringTheRelease(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.beginWork(rig.lock);
          rig.cluster.awaitLeader().kill();
          rig.work.complete("done");
          assertThat(rig.world.await(result)).isEqualTo("done");
          assertThat(rig.session.state()).isInstanceOf(LeaseState.Lost.class);
        });
  }

  @ParameterizedTest
  @EnumSource
  void workThatHasEndedKeepsItsResultIfTheClientClosesDuringTheRelease(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.beginWork(rig.lock);
          rig.cluster.awaitLeader().kill();
          rig.work.complete("done");
          rig.world.advance(MOMENT);
          rig.session.client().close();
          assertThat(rig.world.await(result)).isEqualTo("done");
        });
  }

  @ParameterizedTest
  @EnumSource
  void workThatOutlastsItsSessionInAnOutageIsLost(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.beginWork(rig.lock);
          rig.cluster.awaitLeader().kill();
          rig.world.advance(WAIT);
          rig.work.complete("done");
          assertThat(rig.failureOf(result))
              .isInstanceOf(HoldLostException.class)
              .hasMessageNotContaining("released");
        });
  }

  @ParameterizedTest
  @EnumSource
  void theFailureOfWorkThatReleasesItsHoldNamesTheRelease(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.lock.call(WAIT, hold -> rig.work.thenApply(done -> released(hold)));
          rig.world.advance(MOMENT);
          rig.work.complete("done");
          assertThat(rig.failureOf(result))
              .isInstanceOf(HoldLostException.class)
              .hasMessageEndingWith("it was released while the work ran");
        });
  }

  @ParameterizedTest
  @EnumSource
  void aReleaseAfterALossIsNotNamedAsItsCause(Kind kind) {
    run(
        kind,
        rig -> {
          var result = rig.lock.call(WAIT, hold -> hold.lost().thenApply(cause -> released(hold)));
          rig.world.advance(MOMENT);
          rig.world.await(rig.admin.leases().revoke(rig.session.leaseId()));
          assertThat(rig.failureOf(result))
              .isInstanceOf(HoldLostException.class)
              .hasMessageNotContaining("released");
        });
  }

  private static String released(Hold hold) {
    hold.release();
    return "done";
  }

  @Test
  void aRefusedReleaseIsReportedAndRepeated() {
    run(
        Kind.MUTEX,
        rig -> {
          var result = rig.beginWork(rig.lock);
          var denied =
              new EtcdException(
                  StatusCode.PERMISSION_DENIED, EtcdError.PERMISSION_DENIED, "denied");
          rig.tapped.failNext("delete", denied);
          rig.work.complete("done");
          assertThat(rig.failureOf(result)).isSameAs(denied);
          rig.world.advance(WAIT);
          assertThat(rig.contenders()).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource
  void leavesNoHoldUnderLostAnswersAndLeaderChanges(Kind kind) {
    Simulation.run(1, world -> raceUnderFaults(new Rig(world, kind, 3), kind == Kind.READ));
  }

  private static void raceUnderFaults(Rig rig, boolean isShared) {
    World world = rig.world;
    var timers = world.process("timers").executor();
    List<Integer> holders = new ArrayList<>(); // How many worked, at the start of each.
    AtomicInteger working = new AtomicInteger();
    Function<Hold, CompletionStage<String>> work =
        hold -> {
          holders.add(working.incrementAndGet());
          CompletableFuture<String> end = new CompletableFuture<>();
          timers.schedule(() -> end.complete("done"), 20, TimeUnit.MILLISECONDS);
          return end.whenComplete((value, failure) -> working.decrementAndGet());
        };
    List<CompletableFuture<String>> results = new ArrayList<>();
    for (int i = 0; i < 90; i++) {
      if (i % 30 == 10) {
        rig.cluster.awaitLeader().pause(Duration.ofSeconds(3));
      } else if (i % 7 == 0) {
        rig.tapped.loseNextAnswer(
            "commit", new IndeterminateException(StatusCode.UNAVAILABLE, null, "no answer"));
      }
      var result = (i % 3 == 0 ? rig.rival : rig.lock).call(WAIT, work);
      results.add(result);
      if (i % 2 == 0) {
        timers.schedule(
            () -> result.cancel(true), world.random().nextInt(30), TimeUnit.MILLISECONDS);
      }
      world.advance(Duration.ofMillis(world.random().nextInt(400)));
    }
    world.advance(WAIT);
    assertThat(results)
        .allMatch(CompletableFuture::isDone)
        .anyMatch(CompletableFuture::isCancelled);
    assertThat(holders).hasSizeBetween(40, 89).allMatch(count -> isShared || count == 1);
    assertThat(rig.session.state().isFinal()).isFalse();
    assertThat(rig.contenders()).isZero();
  }
}

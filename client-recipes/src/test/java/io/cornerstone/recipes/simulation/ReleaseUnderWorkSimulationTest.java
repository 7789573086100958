package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.blockUntil;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.lock.WriteHold;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No voluntary release lets a successor start beside work that ignores its interrupt. */
class ReleaseUnderWorkSimulationTest {
  private static final String NAME = "a";
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration LONG_TTL = Duration.ofMinutes(10);

  /** Anna's query, which no interrupt ends, and the recipe that she gives up meanwhile. */
  private static final class Scene {
    final Pair pair;
    final Session anna;
    final Session bert;
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    final CompletableFuture<Void> answer = new CompletableFuture<>();

    Scene(Pair pair) {
      this.pair = pair;
      this.anna = pair.anna.sessions().current().orElseThrow();
      this.bert = pair.bert.sessions().current().orElseThrow();
    }

    boolean query() {
      begun.complete(null);
      blockUntil(pair.anna, answer);
      return true;
    }

    <H extends Hold> H queryUnder(CompletableFuture<H> acquired) {
      H hold = pair.world.await(acquired);
      var _ = onThread(pair.anna, () -> hold.call(this::query));
      pair.world.await(begun);
      return hold;
    }

    Delivery<String> queryUnderItem(QueueOptions options) throws Exception {
      var queue = pair.anna.queue(NAME, Codec.UTF8, options);
      queue.put("item");
      return queryUnder(queue.async().take());
    }

    CompletableFuture<?> nextItem() {
      return pair.bert.queue(NAME, Codec.UTF8).async().take();
    }

    CompletableFuture<?> nextOwner() {
      CompletableFuture<Void> started = new CompletableFuture<>();
      pair.bert.partitions(
          NAME,
          1,
          (partition, hold) -> {
            started.complete(null);
            hang(pair.bert);
          });
      return started;
    }

    /** Calls a blocking method in Anna's process, which must return in time. */
    void close(AutoCloseable closeable) {
      CompletableFuture<Void> closed = onThread(pair.anna, closeable::close);
      pair.world.advance(CALL_TIMEOUT.plus(SECOND));
      assertThat(closed).isCompleted();
    }

    void assertWaitsForTheQuery(CompletableFuture<?> successor) {
      pair.world.advance(WAIT);
      assertThat(successor).isNotDone();
      answer.complete(null);
      Duration end = pair.world.elapsed();
      pair.world.await(successor);
      assertThat(pair.world.elapsed().minus(end)).isLessThan(CALL_TIMEOUT);
    }
  }

  private interface Way {
    /** Starts the query, gives up its hold, and returns the start of the successor. */
    CompletableFuture<?> giveUp(Scene scene) throws Exception;
  }

  private static Partitions.Listener listener(
      Consumer<PartitionHold> assigned, Consumer<PartitionHold> revoked) {
    return new Partitions.Listener() {
      @Override
      public void onAssigned(int partition, PartitionHold hold) {
        assigned.accept(hold);
      }

      @Override
      public void onRevoked(int partition, PartitionHold hold) {
        revoked.accept(hold);
      }
    };
  }

  private static Named<Way> way(String name, Way way) {
    return Named.of(name, way);
  }

  static Stream<Named<Way>> ways() {
    return Stream.concat(waysOfLocks(), waysOfOtherRecipes());
  }

  private static Stream<Named<Way>> waysOfLocks() {
    return Stream.of(
        way(
            "a lock",
            scene -> {
              scene.close(scene.queryUnder(new Mutex(scene.anna, NAME).acquire()));
              return new Mutex(scene.bert, NAME).acquire();
            }),
        way(
            "a cohort lock",
            scene -> {
              scene.close(scene.queryUnder(new CohortMutex(scene.anna, NAME).acquire()));
              return new Mutex(scene.bert, NAME).acquire();
            }),
        way(
            "several locks",
            scene -> {
              scene.close(
                  scene.queryUnder(new MultiLock(scene.anna, List.of(NAME, "b")).acquire()));
              return new Mutex(scene.bert, "b").acquire();
            }),
        way(
            "permits",
            scene -> {
              scene.close(scene.queryUnder(new Semaphore(scene.anna, NAME, 3).acquire(3)));
              return new Semaphore(scene.bert, NAME, 3).acquire();
            }),
        way(
            "a downgrade",
            scene -> {
              WriteHold hold = scene.queryUnder(new ReadWriteLock(scene.anna, NAME).acquireWrite());
              var _ = hold.downgrade();
              return new ReadWriteLock(scene.bert, NAME).acquireRead();
            }));
  }

  private static Stream<Named<Way>> waysOfOtherRecipes() {
    return Stream.of(
        way(
            "a candidate",
            scene -> {
              CompletableFuture<Hold> won = new CompletableFuture<>();
              Election election = new Election(scene.anna.client(), NAME);
              Candidate candidate =
                  Candidate.start(
                      election, scene.pair.anna.sessions(), Bytes.of("anna"), won::complete);
              var _ = scene.queryUnder(won);
              scene.close(candidate);
              return new Election(scene.bert.client(), NAME).campaign(scene.bert, "bert");
            }),
        way(
            "an item",
            scene -> {
              scene.close(scene.queryUnderItem(QueueOptions.DEFAULT));
              return scene.nextItem();
            }),
        way(
            "the task of a partition",
            scene -> {
              Partitions share = scene.pair.anna.partitions(NAME, 1, (p, hold) -> scene.query());
              scene.pair.world.await(scene.begun);
              scene.close(share);
              return scene.nextOwner();
            }),
        way(
            "onRevoked of a partition",
            scene -> {
              Partitions share =
                  scene.pair.anna.partitions(NAME, 1, listener(hold -> {}, hold -> scene.query()));
              scene.pair.world.advance(CALL_TIMEOUT);
              scene.close(share);
              return scene.nextOwner();
            }));
  }

  @ParameterizedTest
  @MethodSource("ways")
  void theSuccessorWaitsAndTheStackIsLoggedOnce(Way way) {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      try (CapturedLog log = new CapturedLog()) {
        scene.assertWaitsForTheQuery(way.giveUp(scene));
        assertThat(log.lines("Scene.query(")).hasSize(1);
        assertThat(log.lines("still runs")).hasSize(1);
      }
    });
  }

  @ParameterizedTest
  @MethodSource("ways")
  void onlyTheExpiryOfAClosedSessionOvertakesTheWork(Way way) {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      CompletableFuture<?> successor = way.giveUp(scene);
      pair.world.advance(CALL_TIMEOUT.plus(SECOND));
      Duration guaranteedUntil = pair.world.elapsed().plus(scene.anna.remaining());

      CompletableFuture<Void> closed = pair.anna.sessions().closeAsync();

      pair.world.await(successor);
      assertThat(pair.world.elapsed()).isGreaterThan(guaranteedUntil.minus(SECOND));
      pair.world.await(closed);
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClosedSessionIsRevokedWhenItsWorkHasEnded(boolean isReleasedFirst) {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Session session = pair.world.await(Session.open(pair.anna.client(), LONG_TTL));
      Hold hold = scene.queryUnder(new Mutex(session, NAME).acquire());
      if (isReleasedFirst) {
        scene.close(hold);
      }
      scene.close(session);
      scene.assertWaitsForTheQuery(new Mutex(scene.bert, NAME).acquire());
    });
  }

  @Test
  void closingASessionStopsWorkThatObeysAndDeletesItsKey() {
    Pair.run(pair -> {
      Session session = pair.world.await(Session.open(pair.anna.client(), LONG_TTL));
      Hold hold = pair.world.await(new Mutex(session, NAME).acquire());
      CompletableFuture<Void> work =
          onThread(pair.anna, () -> hold.call(() -> hangAndReturn(pair)));
      pair.world.advance(SECOND);

      pair.world.await(session.closeAsync());

      assertThat(work).isCompletedExceptionally();
      assertThat(pair.keys(NAME + "/")).isZero();
    });
  }

  private static boolean hangAndReturn(Pair pair) throws InterruptedException {
    hang(pair.anna);
    return true;
  }

  @Test
  void workCanCloseItsOwnSession() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Session session = pair.world.await(Session.open(pair.anna.client(), LONG_TTL));
      Hold hold = pair.world.await(new Mutex(session, NAME).acquire());
      var _ =
          onThread(
              pair.anna,
              () ->
                  hold.call(() -> {
                    session.close();
                    return scene.query();
                  }));
      pair.world.await(scene.begun);
      assertThat(pair.keys(NAME + "/")).isZero();
    });
  }

  @Test
  void workDoesNotWaitForADowngradeThatWaitsForIt() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      WriteHold hold = pair.world.await(new ReadWriteLock(scene.anna, NAME).acquireWrite());
      Callable<Boolean> work =
          () -> {
            try {
              return hangAndReturn(pair);
            } finally {
              blockUntil(pair.anna, hold.downgrade());
            }
          };
      var _ = onThread(pair.anna, () -> hold.call(work));
      pair.world.advance(SECOND);

      CompletableFuture<Void> downgraded = hold.downgrade();

      pair.world.advance(WAIT);
      assertThat(downgraded).isCompleted();
    });
  }

  @Test
  void aCoordinatorKeepsTheKeyOfAClosedHoldWhoseWorkStillRuns() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Hold hold = pair.anna.lock(NAME).acquire(WAIT);
      scene.queryUnder(CompletableFuture.completedFuture(hold)).release();
      scene.close(pair.anna);
      assertThat(pair.keys(NAME + "/")).isOne();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aForcedReleaseDoesNotWaitForTheTtl(boolean isReleasedFirst) {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Session session = pair.world.await(Session.open(pair.anna.client(), LONG_TTL));
      Hold hold = scene.queryUnder(new Mutex(session, NAME).acquire());
      if (isReleasedFirst) {
        scene.close(hold);
      }
      var _ = new Mutex(scene.bert, NAME).requestRelease("test", SECOND);
      pair.world.advance(WAIT);
      assertThat(pair.keys(NAME + "/")).isZero();
    });
  }

  @Test
  void aForcedReleaseOfOneLockDoesNotWaitForTheOthersOfItsHold() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Session session = pair.world.await(Session.open(pair.anna.client(), LONG_TTL));
      scene.close(scene.queryUnder(new MultiLock(session, List.of(NAME, "b")).acquire()));
      var _ = new Mutex(scene.bert, NAME).requestRelease("test", SECOND);
      pair.world.advance(WAIT);
      assertThat(pair.keys(NAME + "/")).isZero();
      scene.assertWaitsForTheQuery(new Mutex(scene.bert, "b").acquire());
    });
  }

  @Test
  void theDelayAfterALossBeginsAlthoughAReleaseWaits() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Mutex mutex = new Mutex(scene.anna, NAME).withDelayAfterLoss(SECOND);
      scene.close(scene.queryUnder(mutex.acquire()));
      pair.endSessionOf(pair.anna);
      pair.world.await(new Mutex(scene.bert, NAME).acquire(WAIT.multipliedBy(2)));
    });
  }

  @Test
  void aVisibilityTimeoutEndsTheWaitOfARelease() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      scene.queryUnderItem(QueueOptions.DEFAULT.withVisibilityTimeout(WAIT)).release();
      CompletableFuture<?> next = scene.nextItem();
      pair.world.advance(WAIT.minus(CALL_TIMEOUT));
      assertThat(next).isNotDone();
      pair.world.advance(CALL_TIMEOUT.multipliedBy(2));
      assertThat(next).isCompleted();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallbackCanWaitForTheReleaseOfItsOwnPartition(boolean isOnRevoked) {
    Pair.run(pair -> {
      CompletableFuture<Void> returned = new CompletableFuture<>();
      Consumer<PartitionHold> waits =
          hold -> {
            blockUntil(pair.anna, hold.release());
            returned.complete(null);
          };
      pair.anna.partitions(
          NAME,
          1,
          isOnRevoked ? listener(PartitionHold::release, waits) : listener(waits, hold -> {}));
      pair.world.advance(WAIT);
      assertThat(returned).isDone();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReleaseInOnAssignedStillWaitsForOnRevoked(boolean isClose) {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Consumer<PartitionHold> release = isClose ? PartitionHold::close : PartitionHold::release;
      Partitions share = pair.anna.partitions(NAME, 1, listener(release, hold -> scene.query()));
      pair.world.await(scene.begun);
      scene.close(share);
      scene.assertWaitsForTheQuery(scene.nextOwner());
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallbackThatReleasesItsOwnPartitionIsAwaited(boolean isOnRevoked) {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Consumer<PartitionHold> releases =
          hold -> {
            hold.release();
            scene.query();
          };
      Partitions share =
          pair.anna.partitions(
              NAME,
              1,
              isOnRevoked
                  ? listener(PartitionHold::close, releases)
                  : listener(releases, hold -> {}));
      pair.world.await(scene.begun);
      scene.close(share);
      scene.assertWaitsForTheQuery(scene.nextOwner());
    });
  }

  @Test
  void aClosedSessionIsRevokedWhenAnotherThreadHasUnlocked() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Session session = pair.world.await(Session.open(pair.anna.client(), LONG_TTL));
      Lock lock = new Mutex(session, NAME).asLock();
      var _ =
          onThread(
              pair.anna,
              () -> {
                lock.lock();
                try {
                  scene.query();
                } finally {
                  lock.unlock();
                }
              });
      pair.world.await(scene.begun);
      scene.close(session);
      scene.assertWaitsForTheQuery(new Mutex(scene.bert, NAME).acquire());
    });
  }

  @Test
  void aThreadCanCloseTheSessionOfItsOwnLock() {
    Pair.run(pair -> {
      Scene scene = new Scene(pair);
      Session session = pair.world.await(Session.open(pair.anna.client(), LONG_TTL));
      var _ =
          onThread(
              pair.anna,
              () -> {
                new Mutex(session, NAME).asLock().lock();
                session.close();
                scene.query();
              });
      pair.world.await(scene.begun);
      assertThat(pair.keys(NAME + "/")).isZero();
    });
  }
}

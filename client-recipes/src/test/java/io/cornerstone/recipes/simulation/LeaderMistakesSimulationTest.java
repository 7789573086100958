package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.blockUntil;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.election.internal.LeaderLoop;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaders whose code throws, hangs or polls. */
class LeaderMistakesSimulationTest {
  private static final String NAME = "leaders/consumer";

  record Calls(CoordinatedHold.Work<Exception> start, CoordinatedHold.Work<Exception> stop)
      implements LeaderTask.Listener, Partitions.Listener {
    @Override
    public void onElected(CoordinatedHold hold) throws Exception {
      start.run(hold);
    }

    @Override
    public void onAssigned(int partition, PartitionHold hold) throws Exception {
      start.run(hold);
    }

    @Override
    public void onRevoked(CoordinatedHold hold) throws Exception {
      stop.run(hold);
    }

    @Override
    public void onRevoked(int partition, PartitionHold hold) throws Exception {
      stop.run(hold);
    }
  }

  private static Calls recording(List<String> calls, String name) {
    return new Calls(hold -> calls.add(name + " started"), hold -> calls.add(name + " stopped"));
  }

  private static void failIf(boolean isDown, String what) {
    if (isDown) {
      throw new IllegalStateException(what);
    }
  }

  @Test
  void failedStartsAreStoppedAndRepeatedLessOften() {
    Pair.run(pair -> {
      AtomicBoolean isDown = new AtomicBoolean(true);
      List<String> calls = new ArrayList<>();
      Calls listener =
          new Calls(
              hold -> {
                calls.add("(");
                failIf(isDown.get(), "no database");
              },
              hold -> calls.add(")"));
      try (CapturedLog log = new CapturedLog(LeaderLoop.class.getName())) {
        LeaderTask anna = pair.anna.lead(NAME, listener);
        LeaderTask bert = pair.bert.lead(NAME, listener);
        pair.world.advance(WAIT);
        assertThat(String.join("", calls)).isEqualTo("()".repeat(12));
        assertThat(log.lines("ERROR")).hasSize(12);
        assertThat(log.lines("no longer certain")).isEmpty();

        bert.close();
        isDown.set(false);
        anna.awaitLeadership(SECOND.multipliedBy(9));
        anna.resign();
        anna.awaitLeadership(SECOND.multipliedBy(2));
      }
    });
  }

  @Test
  void aFailedOnRevokedDoesNotHideWhyTheStartFailed() {
    Pair.run(pair -> {
      try (CapturedLog log = new CapturedLog()) {
        pair.anna.lead(
            NAME,
            new Calls(hold -> failIf(true, "no database"), hold -> failIf(true, "no consumer")));
        pair.world.advance(SECOND);
        assertThat(log.lines("no database")).hasSize(1);
        assertThat(log.lines("no consumer")).hasSize(1);
      }
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void theCallsStayPairedWhereverAnInterceptorThrows(int failingStep) {
    Pair.run(pair -> {
      for (boolean isLeader : List.of(true, false)) {
        List<String> calls = new ArrayList<>();
        AtomicInteger steps = new AtomicInteger();
        CoordinatorOptions options =
            CoordinatorOptions.DEFAULT.withInterceptor(work -> {
              failIf(steps.incrementAndGet() == failingStep, "before");
              work.proceed();
              failIf(steps.incrementAndGet() == failingStep, "after");
            });
        try (Coordinator carl = Coordinator.of(pair.admin, options)) {
          Calls listener = new Calls(hold -> calls.add("("), hold -> calls.add(")"));
          var _ = isLeader ? carl.lead(NAME, listener) : carl.partitions("parts", 1, listener);
          pair.world.advance(SECOND.multipliedBy(10));
        }
        assertThat(String.join("", calls)).isEqualTo(failingStep == 2 ? "()()" : "()");
      }
    });
  }

  /** Polls as a consumer does, and ignores interrupts. */
  private static void pollWhileLeader(Pair pair, LeaderTask task) {
    while (task.isLeader()) {
      Deadline.after(Duration.ofMillis(100), pair.anna.client())
          .awaitUninterruptibly(new CompletableFuture<>());
    }
  }

  @Test
  void aThreadThatPollsIsLeaderEndsWhileOnRevokedWaitsForIt() {
    Pair.run(pair -> {
      CompletableFuture<LeaderTask> own = new CompletableFuture<>();
      List<CompletableFuture<Void>> threads = new ArrayList<>();
      own.complete(
          pair.anna.lead(
              NAME,
              new Calls(
                  hold -> {
                    threads.add(onThread(pair.anna, () -> pollWhileLeader(pair, own.join())));
                    sleep(pair.anna, SECOND);
                  },
                  hold -> {
                    blockUntil(pair.anna, threads.get(0));
                    hold.write(Op.put("offset", "7"));
                  })));
      own.join().awaitLeadership(WAIT);
      assertThat(threads.get(0)).isNotDone();
      LeaderTask bert = pair.bert.lead(NAME, new Calls(hold -> {}, hold -> {}));

      own.join().resign();

      bert.awaitLeadership(SECOND);
      assertThat(pair.keys("offset")).isOne();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void inAnOutageIsLeaderTurnsFalseWithTimeToStop(boolean isTask) {
    Pair.run(pair -> {
      CompletableFuture<LeaderTask> own = new CompletableFuture<>();
      CompletableFuture<Duration> left = new CompletableFuture<>();
      CoordinatedHold.Work<Exception> loop =
          hold -> {
            pollWhileLeader(pair, own.join());
            left.complete(hold.remaining());
          };
      own.complete(
          isTask ? pair.anna.lead(NAME, loop) : pair.anna.lead(NAME, new Calls(loop, hold -> {})));
      pair.world.advance(SECOND);

      pair.world.isolate(pair.annasProcess);

      assertThat(pair.world.await(left)).isBetween(Duration.ofMillis(800), SECOND);
    });
  }

  @Test
  void anOnElectedThatHangsIsLoggedAndNeverOverlapsOnRevoked() {
    Pair.run(pair -> {
      CompletableFuture<Void> answer = new CompletableFuture<>();
      CompletableFuture<CoordinatedHold> revoked = new CompletableFuture<>();
      try (CapturedLog log = new CapturedLog()) {
        LeaderTask anna =
            pair.anna.lead(
                NAME, new Calls(hold -> blockUntil(pair.anna, answer), revoked::complete));
        pair.world.advance(WAIT);
        assertThat(log.lines("WARN")).singleElement().asString().contains("onElected", NAME);
        assertThat(log.lines("Pair.blockUntil")).isNotEmpty();
        anna.close();
      }
      assertThat(revoked).isNotDone();
      answer.complete(null);
      pair.world.await(revoked);
    });
  }

  @Test
  void candidatesThatAreClosedInAnOutageLeaveNoCallsBehind() {
    Pair.run(pair -> {
      List<String> calls = new ArrayList<>();
      LeaderTask old = pair.anna.lead(NAME, recording(calls, "old"));
      old.awaitLeadership(WAIT);
      LeaderTask follower = pair.anna.lead(NAME, recording(calls, "follower"));
      pair.world.advance(SECOND);
      pair.world.isolate(pair.annasProcess);
      follower.close();
      old.close();

      pair.anna.lead(NAME, recording(calls, "new"));
      pair.world.heal();
      pair.world.advance(WAIT);

      assertThat(calls).containsExactly("old started", "old stopped", "new started");
    });
  }
}

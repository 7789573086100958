package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.blockUntil;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaders that start something and stop it later, and those that watch them. */
class LeaderListenerSimulationTest {
  private static final String NAME = "leaders/consumer";

  private final List<String> calls = new ArrayList<>();

  private LeaderTask lead(Coordinator coordinator, String name) {
    return lead(coordinator, name, hold -> {}, hold -> {});
  }

  private LeaderTask lead(
      Coordinator coordinator,
      String name,
      CoordinatedHold.Work<Exception> start,
      CoordinatedHold.Work<Exception> stop) {
    return coordinator.lead(
        NAME,
        new LeaderTask.Listener() {
          @Override
          public void onElected(CoordinatedHold hold) throws Exception {
            start.run(hold);
            calls.add(name + " started");
          }

          @Override
          public void onRevoked(CoordinatedHold hold) throws Exception {
            stop.run(hold);
            calls.add(name + " stopped");
          }
        });
  }

  @Test
  void aListenerLeadsUntilItResignsAndThenCampaignsAgain() {
    Pair.run(pair -> {
      calls.clear();
      try (CapturedLog log = new CapturedLog()) {
        LeaderTask anna =
            lead(
                pair.anna,
                "anna",
                hold -> sleep(pair.anna, SECOND),
                hold -> sleep(pair.anna, SECOND));
        anna.awaitLeadership(WAIT);
        assertThat(calls).containsExactly("anna started");
        LeaderTask bert = lead(pair.bert, "bert");
        bert.resign(); // It does not lead.
        pair.world.advance(WAIT);

        anna.resign();
        assertThat(anna.isLeader()).isFalse();
        bert.awaitLeadership(WAIT);
        bert.close();
        anna.awaitLeadership(WAIT);

        assertThat(calls)
            .containsExactly(
                "anna started", "anna stopped", "bert started", "bert stopped", "anna started");
        assertThat(log.lines("WARN")).isEmpty();
      }
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"resign", "close", "release", "close the hold", "take over"})
  void theNextLeaderWaitsForASlowOnRevoked(String ending) {
    Pair.run(pair -> {
      calls.clear();
      CompletableFuture<CoordinatedHold> held = new CompletableFuture<>();
      CompletableFuture<Void> stopped = new CompletableFuture<>();
      LeaderTask anna =
          lead(pair.anna, "anna", held::complete, hold -> blockUntil(pair.anna, stopped));
      anna.awaitLeadership(WAIT);
      LeaderTask bert = lead(pair.bert, "bert");
      try (CapturedLog log = new CapturedLog()) {
        switch (ending) {
          case "resign" -> anna.resign();
          case "close" -> anna.close();
          case "release" -> held.join().release();
          case "close the hold" -> held.join().close();
          default -> {
            var _ =
                new Mutex(pair.bert.sessions().current().orElseThrow(), NAME)
                    .requestRelease("maintenance", Duration.ofHours(1));
          }
        }
        pair.world.advance(WAIT.multipliedBy(2));
        assertThat(log.lines("is stuck")).singleElement().asString().contains("onRevoked");
      }
      assertThat(calls).containsExactly("anna started");

      stopped.complete(null);

      bert.awaitLeadership(WAIT);
      assertThat(calls).containsExactly("anna started", "anna stopped", "bert started");
    });
  }

  @Test
  void inAnOutageTheListenerStopsBeforeItsSessionCanExpire() {
    Pair.run(pair -> {
      calls.clear();
      List<Duration> left = new ArrayList<>();
      LeaderTask anna = lead(pair.anna, "anna", hold -> {}, hold -> left.add(hold.remaining()));
      anna.awaitLeadership(WAIT);
      LeaderTask bert = lead(pair.bert, "bert");

      pair.world.isolate(pair.annasProcess);

      bert.awaitLeadership(WAIT);
      assertThat(calls).containsExactly("anna started", "anna stopped", "bert started");
      assertThat(left.get(0)).isGreaterThan(Duration.ofMillis(900));
      pair.world.heal();
      bert.close();
      anna.awaitLeadership(WAIT);
    });
  }

  @Test
  void closingTheCoordinatorStopsTheListenerFirst() {
    Pair.run(pair -> {
      calls.clear();
      // That is most of the close timeout, and far more than the grace of other work.
      lead(pair.anna, "anna", hold -> {}, hold -> sleep(pair.anna, Duration.ofMillis(4_500)))
          .awaitLeadership(WAIT);
      LeaderTask bert = lead(pair.bert, "bert");

      pair.anna.close();

      bert.awaitLeadership(SECOND);
      assertThat(calls).containsExactly("anna started", "anna stopped", "bert started");
    });
  }

  @Test
  void aListenerThatThrowsResigns() {
    Pair.run(pair -> {
      calls.clear();
      CoordinatedHold.Work<Exception> fail =
          hold -> {
            calls.add("anna threw");
            throw new IllegalStateException("no broker");
          };
      LeaderTask anna = lead(pair.anna, "anna", fail, hold -> {});
      pair.world.await("a start", () -> !calls.isEmpty());
      LeaderTask bert = lead(pair.bert, "bert", hold -> {}, fail);
      bert.awaitLeadership(WAIT);
      assertThat(calls).containsExactly("anna threw", "anna stopped", "bert started");

      anna.close();
      bert.resign();

      assertThat(pair.keys(NAME + "/")).isZero();
      bert.awaitLeadership(WAIT);
    });
  }

  @Test
  void aResignationInterruptsOnElectedAndStopsWhatItMayHaveStarted() {
    Pair.run(pair -> {
      calls.clear();
      LeaderTask anna = lead(pair.anna, "anna", hold -> hang(pair.anna), hold -> {});
      assertThatThrownBy(() -> anna.awaitLeadership(WAIT))
          .isInstanceOf(TimeoutException.class)
          .hasMessageEndingWith("onElected has not returned");
      LeaderTask bert = lead(pair.bert, "bert");

      anna.resign();

      bert.awaitLeadership(SECOND);
      assertThat(calls).containsExactly("anna stopped", "bert started");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"resign", "close", "close the hold", "close the coordinator"})
  void theCallbacksCanEndTheirOwnLeadership(String ending) {
    Pair.run(pair -> {
      calls.clear();
      CompletableFuture<LeaderTask> own = new CompletableFuture<>();
      CoordinatedHold.Work<Exception> end =
          hold -> {
            switch (ending) {
              case "resign" -> own.join().resign();
              case "close" -> own.join().close();
              case "close the hold" -> hold.close();
              default -> pair.anna.close();
            }
          };
      own.complete(lead(pair.anna, "anna", end, end));
      pair.world.await("a start", () -> !calls.isEmpty());

      lead(pair.bert, "bert").awaitLeadership(SECOND);

      assertThat(calls).containsExactly("anna started", "anna stopped", "bert started");
    });
  }

  @Test
  void aCloseInterruptsAnOnElectedThatHasResigned() {
    Pair.run(pair -> {
      CompletableFuture<LeaderTask> own = new CompletableFuture<>();
      CoordinatedHold.Work<Exception> start =
          hold -> {
            own.join().resign();
            hang(pair.anna);
          };
      own.complete(lead(pair.anna, "anna", start, hold -> {}));
      pair.world.advance(SECOND);

      own.join().close();

      assertThat(pair.keys(NAME + "/")).isZero();
    });
  }

  @Test
  void aConsumerCanResignWhileOnRevokedWaitsForIt() {
    Pair.run(pair -> {
      CompletableFuture<Thread> consumer = new CompletableFuture<>();
      CompletableFuture<Void> consumerEnded = new CompletableFuture<>();
      CoordinatedHold.Work<Exception> stop =
          hold -> {
            Environment.of(pair.anna.client()).interrupt(consumer.join());
            blockUntil(pair.anna, consumerEnded);
          };
      LeaderTask anna = lead(pair.anna, "anna", hold -> {}, stop);
      anna.awaitLeadership(WAIT);
      LeaderTask bert = lead(pair.bert, "bert");

      var _ =
          onThread(
              pair.anna,
              () -> {
                consumer.complete(Thread.currentThread());
                anna.resign();
                assertThat(Thread.interrupted()).isTrue();
                consumerEnded.complete(null);
              });

      bert.awaitLeadership(SECOND);
    });
  }

  @Test
  void anOldHoldDoesNotEndTheNextTerm() {
    Pair.run(pair -> {
      List<CoordinatedHold> holds = new ArrayList<>();
      LeaderTask anna = lead(pair.anna, "anna", holds::add, hold -> {});
      anna.awaitLeadership(WAIT);
      assertThat(pair.world.await(holds.get(0).release())).isEqualTo(ReleaseOutcome.RELEASED);
      anna.awaitLeadership(WAIT);

      holds.get(0).close();

      pair.world.advance(WAIT);
      assertThat(holds).hasSize(2);
      assertThat(holds.get(1).fencingToken()).isGreaterThan(holds.get(0).fencingToken());
    });
  }

  @Test
  void aWaitForTheLeadershipNamesTheLeaderOrEndsWithTheClose() {
    Pair.run(pair -> {
      lead(pair.anna, "anna").awaitLeadership(WAIT);
      LeaderTask bert = lead(pair.bert, "bert");
      assertThatThrownBy(() -> bert.awaitLeadership(SECOND))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining("it is held by anna");
      CompletableFuture<Void> waiting =
          onThread(pair.bert, () -> bert.awaitLeadership(Duration.ofDays(1)));
      pair.world.advance(SECOND);

      pair.bert.close();

      assertThatThrownBy(() -> pair.world.await(waiting))
          .hasCauseInstanceOf(IllegalStateException.class);
    });
  }

  @Test
  void aTaskThatReturnsAtOnceIsWarnedOfOnce() {
    Pair.run(pair -> {
      calls.clear();
      try (CapturedLog log = new CapturedLog()) {
        pair.anna.lead("starts", hold -> calls.add("started"));
        pair.anna.lead("works", hold -> sleep(pair.anna, SECOND.multipliedBy(2)));
        pair.anna.lead("releases", CoordinatedHold::close);
        pair.world.advance(WAIT);

        assertThat(calls).hasSizeGreaterThan(2);
        assertThat(log.lines("WARN"))
            .singleElement()
            .asString()
            .contains("starts", "leadership has ended", "LeaderTask.Listener");
      }
    });
  }

  @Test
  void aResignationInterruptsATaskEvenItsOwnButLetsAPeriodicRunFinish() {
    Pair.run(pair -> {
      calls.clear();
      CompletableFuture<LeaderTask> own = new CompletableFuture<>();
      own.complete(
          pair.anna.lead(
              NAME,
              hold -> {
                calls.add("resigning");
                own.join().resign();
                hang(pair.anna);
              }));
      pair.world.await("a second term", () -> calls.size() > 1);
      own.join().close();

      calls.clear();
      LeaderTask job =
          pair.anna.runEvery(
              "hourly",
              Duration.ofHours(1),
              hold -> {
                calls.add("begun");
                sleep(pair.anna, SECOND);
                calls.add("finished");
              });
      pair.world.await("a run", () -> !calls.isEmpty());
      job.resign();
      assertThat(calls).containsExactly("begun", "finished");
      assertThat(job.isLeader()).isFalse();
    });
  }

  @Test
  void anyProcessLearnsEachLeader() {
    Pair.run(pair -> {
      List<String> seen = new ArrayList<>();
      Registration following =
          pair.anna.onLeaderChange(NAME, leader -> seen.add(leader.orElse("nobody")));
      pair.world.advance(SECOND);
      pair.bert.lock(NAME).run(WAIT, hold -> sleep(pair.bert, SECOND)); // It is no leader.
      LeaderTask bert = lead(pair.bert, "bert");
      bert.awaitLeadership(WAIT);
      Coordinator carl = Pair.coordinator(pair.admin, "carl");
      LeaderTask next = lead(carl, "carl");
      pair.world.advance(SECOND);
      assertThat(seen).containsExactly("nobody", "bert");

      pair.world.isolate(pair.annasProcess);
      bert.close();
      next.awaitLeadership(WAIT);
      pair.world.await(
          pair.admin.kv().compact(pair.world.await(pair.admin.kv().put("a", "b")).revision()));
      pair.world.heal();
      pair.world.await("the new leader", () -> seen.contains("carl"));
      carl.close();
      pair.world.advance(SECOND);
      following.close();
      lead(pair.bert, "bert").awaitLeadership(WAIT);
      pair.world.advance(SECOND);

      assertThat(seen).containsExactly("nobody", "bert", "carl", "nobody");
    });
  }

  @Test
  void aFollowerOfTheLeaderGoesOnAfterARefusal() {
    Pair.run(pair -> {
      lead(pair.bert, "bert").awaitLeadership(WAIT);
      pair.annasTap.failNext("get", new EtcdException(StatusCode.PERMISSION_DENIED, null, "no"));
      CompletableFuture<Optional<String>> leader = new CompletableFuture<>();

      pair.anna.onLeaderChange(NAME, leader::complete);

      assertThat(pair.world.await(leader)).contains("bert");
    });
  }
}

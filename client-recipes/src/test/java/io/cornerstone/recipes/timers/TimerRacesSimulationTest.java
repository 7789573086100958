package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.NAME;
import static io.cornerstone.recipes.timers.Stage.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.SimulatedMember;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last {@code set} or {@code cancel} wins. */
class TimerRacesSimulationTest {
  private static final IndeterminateException LOST =
      new IndeterminateException(StatusCode.UNAVAILABLE, null, "no response");

  /** How the run that is under way ends. */
  private static void end(String how, Stage stage, Instance first, CompletableFuture<Void> gate) {
    switch (how) {
      case "killed" -> first.process().kill();
      case "closed" -> stage.world.await(first.terminate());
      default -> gate.complete(null);
    }
    stage.pass(20);
  }

  private static Instance startRun(Stage stage, String how, CompletableFuture<Void> gate)
      throws InterruptedException {
    stage.timers.set("t", HOURLY, "old");
    Instance first =
        stage.handle(
            "first",
            timer -> {
              stage.await(gate);
              if (timer.payload().equals("old") && how.startsWith("fails")) {
                throw how.equals("fails") ? new IOException() : new PermanentFailureException("no");
              }
            });
    stage.jumpTo("13:00");
    stage.handle("second");
    return first;
  }

  @ParameterizedTest
  @ValueSource(strings = {"returns", "fails", "fails for good", "killed", "closed"})
  void aSetDuringARunFollowsIt(String how) {
    Stage.run(stage -> {
      CompletableFuture<Void> gate = new CompletableFuture<>();
      Instance first = startRun(stage, how, gate);
      stage.timers.set("t", at("13:00"), "new");
      stage.pass(5);
      assertThat(stage.runs).containsExactly("t old 13:00 #1");
      end(how, stage, first, gate);
      assertThat(stage.runs).containsExactly("t old 13:00 #1", "t new 13:00 #1");
      assertThat(stage.stored()).isEmpty();
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"returns", "fails", "fails for good", "killed", "closed"})
  void aCancelDuringARunEndsTheTimer(String how) {
    Stage.run(stage -> {
      CompletableFuture<Void> gate = new CompletableFuture<>();
      Instance first = startRun(stage, how, gate);
      assertThat(stage.timers.cancel("t")).isTrue();
      assertThat(stage.timers.cancel("t")).isFalse();
      assertThat(stage.timers.get("t")).isEmpty();
      assertThat(stage.timers.list("", "", 9)).isEmpty();
      end(how, stage, first, gate);
      assertThat(stage.runs).containsExactly("t old 13:00 #1");
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void aTimerThatIsCancelledAndSetAgainDuringItsRunSurvivesIt() {
    Stage.run(stage -> {
      CompletableFuture<Void> gate = new CompletableFuture<>();
      stage.timers.set("t", at("12:00"), "x");
      stage.handle("a", timer -> stage.await(gate));
      stage.timers.cancel("t");
      stage.timers.set("t", at("12:00"), "x");
      stage.pass(5);
      assertThat(stage.runs).hasSize(1);
      gate.complete(null);
      stage.pass(2);
      assertThat(stage.runs).containsExactly("t x 12:00 #1", "t x 12:00 #1");
    });
  }

  @Test
  void aHandlerCanSetAndCancelItsOwnTimer() {
    Stage.run(stage -> {
      stage.timers.set("chain", at("13:00"), "");
      stage.timers.set("counter", HOURLY, "");
      stage.handle(
          "a",
          timer -> {
            Schedule next = Schedule.at(timer.scheduledAt().plusSeconds(3_600));
            if (timer.payload().length() == 2) {
              stage.timers.cancel(timer.key());
            } else {
              stage.timers.set(
                  timer.key(), timer.key().equals("chain") ? next : HOURLY, timer.payload() + "i");
            }
          });
      List.of("13:00", "14:00", "15:00", "16:00").forEach(stage::jumpTo);
      for (String key : List.of("chain", "counter")) {
        assertThat(stage.runs)
            .filteredOn(run -> run.startsWith(key))
            .containsExactly(key + "  13:00 #1", key + " i 14:00 #1", key + " ii 15:00 #1");
      }
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void aDelayedCopyOfASetRevivesNoCancelledTimer() {
    Stage.run(stage -> {
      TappedClient tap = new TappedClient(stage.client);
      CoordinatedTimers<String> tapped = Coordinator.of(tap.client()).timers(NAME, Codec.UTF8);
      stage.pass(1);
      List<CompletableFuture<Void>> copies = new ArrayList<>();
      tap.beforeNextAnswer("commit", () -> copies.add(tap.delayNext("commit", LOST)));
      tapped.set("t", at("13:00"), "x");
      assertThat(tapped.cancel("t")).isTrue();
      copies.get(0).complete(null);
      stage.pass(1);
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void aCancelWhoseResponseIsLostStillFindsThatTheTimerExisted() {
    Stage.run(stage -> {
      TappedClient tap = new TappedClient(stage.client);
      CoordinatedTimers<String> tapped = Coordinator.of(tap.client()).timers(NAME, Codec.UTF8);
      tapped.set("t", at("13:00"), "x");
      tap.beforeNextAnswer("commit", () -> tap.loseNextAnswer("commit", LOST));
      assertThat(tapped.cancel("t")).isTrue();
    });
  }

  @Test
  void aSetDoesNotWaitForEverInAnOutage() {
    Stage.run(stage -> {
      stage.cluster.members().forEach(SimulatedMember::kill);
      assertThatThrownBy(() -> stage.timers.set("t", HOURLY, "x"))
          .isInstanceOf(EtcdException.class);
    });
  }
}

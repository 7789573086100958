package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.KEYS;
import static io.cornerstone.recipes.timers.Stage.NAME;
import static io.cornerstone.recipes.timers.Stage.NOON;
import static io.cornerstone.recipes.timers.Stage.at;
import static io.cornerstone.recipes.timers.Stage.time;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.schedule.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries, dead letters, deployments, and timers that an instance cannot read. */
class TimerFailuresSimulationTest {
  private static void failUnlessFixed(TimerRun<String> timer) throws IOException {
    if (!timer.payload().equals("fixed")) {
      throw new IOException("no mail server");
    }
  }

  @Test
  void aRecurringTimerThatFailsForGoodKeepsItsLaterTimes() {
    Stage.run(stage -> {
      stage.timers.set("t", HOURLY, "x");
      stage.handle("a", TimerFailuresSimulationTest::failUnlessFixed);
      stage.jumpTo("13:00");
      stage.pass(5);
      TimerStatus<String> letter = stage.timers.deadLetters("", "", 9).get(0);
      assertThat(letter.deadLetter()).contains(time("13:00"));
      assertThat(letter.nextRun()).contains(time("14:00"));
      assertThat(letter.lastFailure().orElseThrow())
          .extracting(ItemFailure::error, ItemFailure::worker, ItemFailure::delivery)
          .containsExactly("java.io.IOException: no mail server", "a", 3);

      stage.timers.set("t", HOURLY, "fixed");
      stage.jumpTo("14:00");
      assertThat(stage.timers.replay("t")).isTrue();
      assertThat(stage.timers.replay("t")).isFalse();
      stage.pass(2);
      assertThat(stage.runs)
          .containsExactly(
              "t x 13:00 #1",
              "t x 13:00 #2",
              "t x 13:00 #3",
              "t fixed 14:00 #1",
              "t fixed 13:00 #1");
      assertThat(stage.status("t").nextRun()).contains(time("15:00"));
      assertThat(stage.status("t").lastFailure()).isEmpty();
      assertThat(stage.stored()).hasSize(2);
    });
  }

  @Test
  void aSingleDeathDoesNotReplaceTheErrorOfAnEarlierAttempt() {
    Stage.run(stage -> {
      stage.timers.set("t", at("13:00"), "x");
      Instance dying =
          stage.handle(
              "a",
              timer -> {
                if (timer.attempt() < 3) {
                  throw new IOException("no mail server");
                }
                stage.await(new CompletableFuture<>());
              });
      stage.jumpTo("13:00");
      stage.pass(5);
      assertThat(stage.runs).hasSize(3);
      dying.process().kill();
      stage.handle("b");
      stage.pass(20);

      assertThat(stage.status("t").deadLetter()).contains(time("13:00"));
      assertThat(stage.status("t").lastFailure().orElseThrow().error()).contains("no mail server");
    });
  }

  @Test
  void aDeadLetterKeepsItsErrorWhenALaterRunIsRetried() {
    Stage.run(stage -> {
      stage.timers.set("t", HOURLY, "x");
      stage.handle(
          "a",
          timer -> {
            if (stage.runs.size() == 1) {
              throw new PermanentFailureException("no address\n\n" + "long ".repeat(5_000));
            } else if (timer.attempt() == 1) {
              throw new IOException("no mail server");
            }
          });
      stage.jumpTo("13:00");
      stage.jumpTo("14:00");
      assertThat(stage.runs).containsExactly("t x 13:00 #1", "t x 14:00 #1", "t x 14:00 #2");
      assertThat(stage.status("t").deadLetter()).contains(time("13:00"));
      assertThat(stage.status("t").lastFailure().orElseThrow().error()).contains("no address");
      assertThat(stage.status("t").payload()).isEqualTo("x");
    });
  }

  @Test
  void aReplayRevivesNoTimerThatWasCancelledOrSetAnew() {
    Stage.run(stage -> {
      stage.timers.set("cancelled", at("12:00"), "x");
      stage.timers.set("moved", at("12:00"), "x");
      stage.handle(
          "a",
          timer -> {
            throw new IllegalStateException(new PermanentFailureException("no such order"));
          });
      assertThat(stage.timers.deadLetters("", "", 9))
          .hasSize(2)
          .allMatch(letter -> letter.nextRun().isEmpty());
      assertThat(stage.timers.cancel("cancelled")).isTrue();
      stage.timers.set("moved", at("18:00"), "x");
      assertThat(stage.timers.replay("cancelled")).isFalse();
      assertThat(stage.timers.replay("moved")).isFalse();
      stage.pass(5);
      assertThat(stage.runs).hasSize(2);
      assertThat(stage.stored()).hasSize(2);
    });
  }

  @Test
  void aReplayWaitsForTheRunThatIsUnderWay() {
    Stage.run(stage -> {
      CompletableFuture<Void> gate = new CompletableFuture<>();
      stage.timers.set("t", HOURLY, "x");
      stage.handle(
          "a",
          timer -> {
            if (stage.runs.size() == 1) {
              throw new PermanentFailureException("once");
            }
            stage.await(gate);
          });
      stage.jumpTo("13:00");
      stage.jumpTo("14:00");
      stage.timers.replay("t");
      stage.pass(2);
      assertThat(stage.runs).hasSize(2);
      gate.complete(null);
      stage.pass(2);
      assertThat(stage.runs).containsExactly("t x 13:00 #1", "t x 14:00 #1", "t x 13:00 #1");
    });
  }

  @Test
  void aTimerInItsBackOffCanBeMoved() {
    Stage.run(stage -> {
      stage.timers.set("t", at("12:00"), "x");
      Duration hour = Duration.ofHours(1);
      stage
          .start("a")
          .coordinator()
          .timers(NAME, Codec.UTF8, QueueOptions.DEFAULT.withBackoff(hour, hour))
          .onDue(1, TimerFailuresSimulationTest::failUnlessFixed);
      stage.pass(60);
      assertThat(stage.status("t").lastFailure().map(ItemFailure::delivery)).contains(1);
      stage.timers.set("t", at("12:00"), "fixed");
      stage.pass(2);
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void deploymentsUseUpNoAttemptsButDeathsDo() {
    Stage.run(stage -> {
      stage.timers.set("t", at("12:00"), "x");
      for (int i = 0; i < 7; i++) {
        Instance instance = stage.handle("i" + i, timer -> stage.await(new CompletableFuture<>()));
        if (i < 4) {
          stage.world.await(instance.terminate());
        } else {
          instance.process().kill();
          stage.pass(15);
        }
      }
      stage.handle("last");
      assertThat(stage.runs)
          .extracting(run -> run.substring(run.indexOf('#')))
          .containsExactly("#1", "#1", "#1", "#1", "#1", "#2", "#3");
      assertThat(stage.status("t").deadLetter()).contains(NOON);
      assertThat(stage.status("t").lastFailure().orElseThrow().error()).contains("has died");
    });
  }

  @Test
  void aHandlerCannotGiveItsRunAway() {
    Stage.run(stage -> {
      stage.timers.set("t", at("12:00"), "x");
      stage.handle(
          "a",
          timer -> {
            try (CoordinatedHold hold = timer.hold()) {
              hold.write(Op.put("result", "done"));
            }
          });
      stage.pass(5);
      assertThat(stage.runs).hasSize(1);
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void theEndOfARunIsNoLossOfItsHold() {
    Stage.run(stage -> {
      List<LossCause> losses = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        stage.timers.set("t" + i, at("12:00"), "x");
      }
      stage.handle(
          "a",
          timer -> {
            timer.hold().onLost(losses::add);
            CompletableFuture<Void> second = new CompletableFuture<>();
            Environment.of(stage.client).after(Duration.ofSeconds(1), () -> second.complete(null));
            stage.await(second);
          });
      stage.pass(10);
      assertThat(stage.runs).hasSize(20);
      assertThat(stage.stored()).isEmpty();
      assertThat(losses).isEmpty();
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"(Z) -> (Mars/Olympus)", "version=1 -> version=2"})
  void aTimerThatAnInstanceCannotReadIsLeftToOthers(String change) {
    Stage.run(stage -> {
      String[] texts = change.split(" -> ", -1);
      stage.timers.set("healthy", HOURLY, "x");
      stage.timers.set("strange", HOURLY, "x");
      replace(stage, texts[0], texts[1]);
      stage.handle("a");
      stage.jumpTo("13:00");
      stage.pass(30);
      assertThat(stage.runs).containsExactly("healthy x 13:00 #1");
      replace(stage, texts[1], texts[0]);
      stage.jumpTo("13:06");
      assertThat(stage.runs).containsExactly("healthy x 13:00 #1", "strange x 13:00 #1");
    });
  }

  private static void replace(Stage stage, String text, String replacement) {
    Bytes key = KEYS.state("strange");
    String value = stage.world.await(stage.client.kv().get(key)).kvs().get(0).value().utf8();
    assertThat(value).contains(text);
    stage.world.await(stage.client.kv().put(key, Bytes.of(value.replace(text, replacement))));
  }

  @Test
  void aPayloadThatCannotBeDecodedFailsOnlyItsTimer() {
    Stage.run(stage -> {
      stage.timers.set("bad", at("12:00"), "seven");
      stage.timers.set("good", at("12:00"), "7");
      stage
          .start("a")
          .coordinator()
          .timers(NAME, Codec.DECIMAL, Stage.THREE_ATTEMPTS)
          .onDue(1, timer -> stage.runs.add("got " + timer.payload()));
      stage.pass(9);
      assertThat(stage.runs).containsExactly("got 7");
      assertThat(stage.status("bad").deadLetter()).contains(NOON);
    });
  }

  @Test
  void anInterceptorSeesTheKindTimer() {
    Stage.run(stage -> {
      WorkInterceptor noting =
          work -> {
            stage.runs.add(work.kind() + " " + work.name());
            work.proceed();
          };
      Coordinator.of(stage.client, CoordinatorOptions.DEFAULT.withInterceptor(noting))
          .timers(NAME, Codec.UTF8)
          .onDue(1, timer -> {});
      stage.timers.set("t", at("12:00"), "x");
      stage.pass(2);
      assertThat(stage.runs).containsExactly("timer reminders");
    });
  }
}

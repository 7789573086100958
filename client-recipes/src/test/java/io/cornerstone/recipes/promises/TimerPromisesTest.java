package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.RareDelays;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerPromisesTest {
  private static CoordinatedTimers<String> timers(App app) {
    return app.coordinator.timers("t", Codec.UTF8, QueueOptions.DEFAULT.withDeliveriesMax(1));
  }

  private static Schedule now(Scene scene) {
    return Schedule.at(scene.anna.process.clock().instant());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClosedHandlerFinishesItsRunAndLeavesTheBacklog(boolean fromInside) {
    Scene.run(scene -> {
      RareDelays.switchOff(scene.world);
      for (int i = 0; i < 20; i++) {
        timers(scene.bert).set("k" + i, now(scene), "");
      }
      List<Registration> handler = new ArrayList<>();
      handler.add(
          timers(scene.anna)
              .onDue(
                  1,
                  timer -> {
                    if (fromInside) {
                      handler.get(0).close();
                    }
                    scene.anna.sleep(2_000);
                    scene.events.add(timer.key());
                  }));
      scene.pass(1);
      if (!fromInside) {
        handler.get(0).close();
        assertThat(scene.events).hasSize(1);
      }
      scene.pass(5);
      assertThat(scene.events).hasSize(1);
      timers(scene.bert).onDue(1, timer -> scene.events.add(timer.key()));
      scene.pass(3);
      assertThat(scene.events).hasSize(20).doesNotHaveDuplicates();
    });
  }

  @Test
  void closingAHandlerWaitsForTheCloseTimeoutAndItsRunGoesOn() {
    Scene.run(scene -> {
      timers(scene.bert).set("k", now(scene), "");
      Registration handler =
          timers(scene.anna).onDue(1, timer -> scene.noteOutcome(() -> scene.anna.sleep(20_000)));
      scene.pass(1);
      Duration start = scene.world.elapsed();
      handler.close();
      assertThat(scene.world.elapsed().minus(start).toSeconds()).isEqualTo(5);
      scene.pass(20);
      assertThat(scene.events).containsExactly("returned");
      assertThat(timers(scene.bert).get("k")).isEmpty();
    });
  }

  @Test
  void anyKeyWithTheLargestPayloadRunsAndPagesAsADeadLetter() {
    Scene.run(scene -> {
      List<String> keys =
          List.of("\0", "\n\n", " ", "!timers", "%2F", "/", "a", "a/b", "é".repeat(128));
      String payload = "\n".repeat(16 * 1024);
      CoordinatedTimers<String> timers = timers(scene.anna);
      for (String key : keys) {
        timers.set(key, now(scene), payload);
      }
      timers.onDue(
          2,
          timer -> {
            scene.events.add(timer.key());
            throw new IOException();
          });
      scene.pass(3);
      assertThat(scene.events).containsExactlyInAnyOrderElementsOf(keys);
      String last = "";
      for (String key : keys) {
        TimerStatus<String> letter = timers.deadLetters("", last, 1).get(0);
        assertThat(letter.key()).isEqualTo(key);
        assertThat(letter.payload()).isEqualTo(payload);
        last = key;
      }
    });
  }

  @Test
  void theFirstAndTheLastYearCanBeStored() {
    Scene.run(scene -> {
      Instant first = Instant.parse("0000-01-01T00:00:00Z");
      Instant last = Instant.parse("9999-12-31T23:59:59Z");
      CoordinatedTimers<String> timers = timers(scene.anna);
      timers.onDue(1, timer -> scene.events.add(timer.scheduledAt().toString()));
      timers.set("last", Schedule.at(last), "");
      scene.pass(2);
      timers.set("first", Schedule.at(first), "");
      scene.pass(2);
      assertThat(scene.events).containsExactly(first.toString());
      assertThat(timers.list("", "", 9))
          .extracting(TimerStatus::nextRun)
          .containsExactly(Optional.of(last));
    });
  }

  @Test
  void theSameSingleTimeChangesNothingDuringItsRunAndRunsAgainAfterIt() {
    Scene.run(scene -> {
      Schedule time = now(scene);
      CoordinatedTimers<String> timers = timers(scene.anna);
      timers.onDue(1, timer -> scene.noteOutcome(() -> timers.set("k", time, "")));
      for (int runs = 1; runs <= 2; runs++) {
        timers.set("k", time, "");
        scene.pass(3);
        assertThat(scene.events).hasSize(runs).containsOnly("returned");
      }
    });
  }

  @Test
  void aSetFromAHandlerThatThenFailsWins() {
    Scene.run(scene -> {
      CoordinatedTimers<String> timers = timers(scene.anna);
      timers.set("k", now(scene), "old");
      timers.onDue(
          1,
          timer -> {
            scene.events.add(timer.payload() + " #" + timer.attempt());
            if (timer.payload().equals("old")) {
              timers.set("k", Schedule.at(timer.scheduledAt()), "new");
              throw new IOException();
            }
          });
      scene.pass(3);
      assertThat(scene.events).containsExactly("old #1", "new #1");
      assertThat(timers.get("k")).isEmpty();
    });
  }

  @Test
  void aSetThrowsInAnOutageUnlessItHasWaitedForTheFirstSession() {
    Scene.run(scene -> {
      var member = scene.cluster.awaitLeader();
      member.stop();
      App app = new App(scene.world, scene.cluster, CoordinatorOptions.DEFAULT, Duration.ZERO);
      var eager = app.run(() -> timers(app).set("eager", now(scene), ""));
      var patient =
          app.run(() -> {
            var session = app.coordinator.sessions().session();
            Deadline.never(app.coordinator.client()).await(session);
            timers(app).set("patient", now(scene), "");
          });
      scene.pass(60);
      assertThat(scene.failureOf(eager)).isInstanceOf(EtcdException.class);
      member.restart();
      scene.await(patient);
      assertThat(timers(app).get("patient")).isPresent();
    });
  }

  @Test
  void aScheduleWithoutAFurtherTimeCancels() {
    Scene.run(scene -> {
      timers(scene.anna).set("k", now(scene), "");
      // The only time of this schedule lies before the epoch.
      timers(scene.anna).set("k", Schedule.quartz("0 0 0 1 1 ? 1970", ZoneOffset.MAX), "");
      assertThat(timers(scene.anna).get("k")).isEmpty();
    });
  }

  @Test
  void aScheduleThatIsNeverDueIsRefusedAndTheTimerStays() {
    Scene.run(scene -> {
      CoordinatedTimers<String> timers = timers(scene.anna);
      Schedule rare = Schedule.cron("0 0 6 29 2 MON", ZoneId.of("Europe/Berlin"));
      timers.set("k", rare, "kept");
      for (Schedule never :
          List.of(
              Schedule.cron("0 6 31 4 *", ZoneOffset.UTC),
              Schedule.cron("0 0 6 1 * MON#2", ZoneId.of("Europe/Berlin")),
              Schedule.quartz("0 0 6 29 2 ? 2031", ZoneOffset.UTC))) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> timers.set("k", never, ""))
            .withMessageContainingAll("is never due", "cancel");
        assertThatIllegalArgumentException()
            .isThrownBy(() -> timers.setAfterCommit("k", never, ""))
            .withMessageContaining("is never due");
      }
      assertThat(timers.get("k").orElseThrow().payload()).isEqualTo("kept");

      timers.set("earliest", Schedule.at(Instant.parse("0000-01-01T00:00:00Z")), "");
      assertThat(timers.get("earliest")).isPresent();
    });
  }

  @Test
  void theHoldOfAnEndedRunCannotWrite() {
    Scene.run(scene -> {
      List<CoordinatedHold> holds = new ArrayList<>();
      timers(scene.anna).set("k", Schedule.every(Duration.ofSeconds(1)), "");
      timers(scene.anna)
          .onDue(
              1,
              timer -> {
                holds.add(timer.hold());
                scene.noteOutcome(() -> holds.get(0).write(Op.put("r", "")));
              });
      scene.pass(4);
      assertThat(scene.events).startsWith("returned", "HoldLostException");
    });
  }
}

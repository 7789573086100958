package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.NAME;
import static io.cornerstone.recipes.timers.Stage.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.RareDelays;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More timers are due than one read returns. */
class TimerBurstSimulationTest {
  private static final int COUNT = 300;
  private static final Schedule SOON = Schedule.at(NOON.plusSeconds(10));
  private static final IndeterminateException LOST =
      new IndeterminateException(StatusCode.UNAVAILABLE, null, "no response");

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void fewClaimsNeedARead(int instances) {
    Stage.run(stage -> {
      RareDelays.switchOff(stage.world);
      stage.setMany("due", COUNT, SOON);
      List<TappedClient> taps =
          IntStream.range(0, instances).mapToObj(i -> handle(stage, 1, timer -> {})).toList();
      awaitEachOnce(stage, COUNT);
      assertThat(taps.stream().mapToLong(TimerBurstSimulationTest::commits).sum())
          .as("a claim and an end for each timer, and the reads")
          .isLessThan(2L * COUNT + 30L * instances);
    });
  }

  @Test
  void retriesNeedNoReadEach() {
    Stage.run(stage -> {
      RareDelays.switchOff(stage.world);
      stage.setMany("due", 50, SOON);
      Instance failing =
          stage.handle(
              "failing",
              timer -> {
                throw new IOException("expected by the test");
              });
      stage.world.await("the first attempts", () -> stage.runs.size() >= 50);
      stage.world.await(failing.terminate());
      stage.pass(10);
      stage.runs.clear();

      TappedClient tap = handle(stage, 1, timer -> {});
      awaitEachOnce(stage, 50);
      assertThat(commits(tap)).isLessThan(2 * 50 + 20);
    });
  }

  @Test
  void oneHandlerFollowsTheDueTimes() {
    Stage.run(stage -> {
      for (String group : List.of("a", "b", "c")) {
        stage.setMany(group, 100, Schedule.at(NOON.minusSeconds(group.charAt(0))));
      }
      stage.timers.set("not due", Stage.at("12:10"), "");
      var _ = handle(stage, 1, timer -> {});
      stage.world.await("all runs", () -> stage.runs.size() >= COUNT);
      stage.pass(2);
      assertThat(stage.runs)
          .hasSize(COUNT)
          .isSortedAccordingTo((one, other) -> other.charAt(0) - one.charAt(0));
    });
  }

  @Test
  void handlersThatHangKeepOnlyTheirOwnTimers() {
    Stage.run(stage -> {
      CompletableFuture<Void> gate = new CompletableFuture<>();
      stage.setMany("due", COUNT, SOON);
      List.of("a", "b", "c").forEach(name -> stage.handle(name, timer -> stage.await(gate)));
      stage.pass(15);
      assertThat(stage.runs).hasSize(3 * 4);

      stage.handle("d");
      stage.world.await("the other runs", () -> stage.runs.size() >= COUNT);
      gate.complete(null);
      awaitEachOnce(stage, COUNT);
    });
  }

  @Test
  void aTimerThatIsCancelledAfterTheReadDoesNotRun() {
    Stage.run(stage -> {
      stage.setMany("due", COUNT, SOON);
      var _ =
          handle(
              stage,
              1,
              timer -> {
                if (timer.key().equals("due200")) {
                  stage.timers.cancel("due201");
                }
              });
      awaitEachOnce(stage, COUNT - 1);
      assertThat(stage.runs).doesNotContain("due201");
    });
  }

  @Test
  void lostAnswersAndLateCopiesBesideARivalRepeatNoRun() {
    Stage.run(stage -> {
      stage.setMany("due", COUNT, SOON);
      List<CompletableFuture<Void>> copies = new ArrayList<>();
      for (int instance = 0; instance < 2; instance++) {
        TappedClient tap = handle(stage, 4, timer -> {});
        for (int call = 0; call < COUNT; call++) {
          switch (stage.world.random().nextInt(10)) {
            case 0 -> tap.loseNextAnswer("commit", LOST);
            case 1 -> copies.add(tap.delayNext("commit", LOST));
            default -> tap.beforeNext("commit", () -> {});
          }
        }
      }
      stage.world.await("half of the runs", () -> stage.runs.size() >= COUNT / 2);
      copies.forEach(copy -> copy.complete(null));
      awaitEachOnce(stage, COUNT);
    });
  }

  @Test
  void aDeploymentUsesUpNoAttempt() {
    Stage.run(stage -> {
      stage.setMany("due", COUNT, SOON);
      Instance leaving = stage.handle("a");
      stage.handle("b");
      stage.world.await("some runs", () -> stage.runs.size() >= COUNT / 3);
      stage.world.await(leaving.terminate());
      awaitEachOnce(stage, COUNT);
      assertThat(stage.runs).allMatch(run -> run.endsWith("#1"));
    });
  }

  private static TappedClient handle(
      Stage stage, int concurrency, CoordinatedTimers.Handler<String> handler) {
    TappedClient tap = new TappedClient(stage.client);
    Coordinator.of(tap.client())
        .timers(NAME, Codec.UTF8)
        .onDue(
            concurrency,
            timer -> {
              stage.runs.add(timer.key());
              handler.handle(timer);
            });
    return tap;
  }

  private static void awaitEachOnce(Stage stage, int count) {
    stage.world.await("all runs", () -> stage.runs.size() >= count);
    stage.pass(5);
    assertThat(stage.runs).hasSize(count).doesNotHaveDuplicates();
    assertThat(stage.stored()).isEmpty();
  }

  private static long commits(TappedClient tap) {
    return tap.calls.stream().filter("commit"::equals).count();
  }
}

package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.KEYS;
import static io.cornerstone.recipes.timers.Stage.NAME;
import static io.cornerstone.recipes.timers.Stage.at;
import static io.cornerstone.recipes.timers.Stage.time;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.schedule.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests grow with the number of runs, and not with that of the timers. */
class TimerCostTest {
  @ParameterizedTest
  @ValueSource(ints = {50, 500})
  void timersThatAreNotDueCostNothing(int count) {
    Stage.run(stage -> {
      stage.setMany("later", count, at("18:00"));
      TappedClient tap = new TappedClient(stage.client).countingKeys();
      CoordinatedTimers<String> timers = Coordinator.of(tap.client()).timers(NAME, Codec.UTF8);
      timers.onDue(4, timer -> stage.runs.add(timer.key()));
      stage.pass(2);
      assertThat(requests(tap)).as("to start, with the marks of clocks").isLessThanOrEqualTo(4);
      assertThat(tap.keysReceived.get()).isLessThanOrEqualTo(82);
      tap.calls.clear();
      stage.pass(120);
      assertThat(requests(tap)).as("while idle").isZero();

      timers.set("one", at("13:00"), "x");
      timers.set("one", at("14:00"), "x");
      timers.set("one", at("14:00"), "x");
      assertThat(requests(tap)).as("to create, move and repeat").isEqualTo(2 + 2 + 1);
      tap.calls.clear();
      stage.jumpTo("14:00");
      assertThat(stage.runs).containsExactly("one");
      assertThat(requests(tap)).as("for one run").isLessThanOrEqualTo(8);
    });
  }

  @Test
  void aPausedTimerCostsNothingAndACountReadsNoTimer() {
    Stage.run(stage -> {
      stage.setMany("later", 50, at("18:00"));
      stage.timers.set("one", HOURLY, "x");
      TappedClient tap = new TappedClient(stage.client).countingKeys();
      CoordinatedTimers<String> timers = Coordinator.of(tap.client()).timers(NAME, Codec.UTF8);
      assertThat(timers.counts().delayed()).isEqualTo(51);
      assertThat(requests(tap)).isEqualTo(1);
      assertThat(tap.keysReceived.get()).isZero();
      timers.pause("one");
      assertThat(requests(tap)).isEqualTo(1 + 2);

      timers.onDue(4, timer -> stage.runs.add(timer.key()));
      stage.jumpTo("12:59");
      tap.calls.clear();
      stage.pass(120);
      assertThat(requests(tap)).as("at its due time").isZero();
    });
  }

  /** The races of the instances vary a small burst by a tenth, so that case takes a mean. */
  @ParameterizedTest
  @CsvSource({"50,6", "500,1"})
  void timersThatAreDueTogetherCostAFewRequestsEach(int count, int seeds) {
    LongSummaryStatistics requests = new LongSummaryStatistics();
    Stage.run(
        seeds,
        stage -> {
          stage.setMany("later", count, at("18:00"));
          stage.setMany("due", count, HOURLY);
          List<TappedClient> taps = new ArrayList<>();
          for (int i = 0; i < 3; i++) {
            taps.add(new TappedClient(stage.client));
            Coordinator.of(taps.get(i).client())
                .timers(NAME, Codec.UTF8)
                .onDue(4, timer -> stage.runs.add(timer.key()));
          }
          stage.jumpTo("13:00");
          stage.world.await("all runs", () -> stage.runs.size() == count);
          stage.pass(2);
          assertThat(stage.runs).hasSize(count).doesNotHaveDuplicates();
          requests.accept(taps.stream().mapToLong(TimerCostTest::requests).sum());
          assertThat(stage.stored())
              .filteredOn(
                  kv -> kv.key().startsWith(KEYS.queue().later(time("14:00").toEpochMilli(), "")))
              .hasSize(count);
        });
    assertThat(requests.getAverage()).isLessThan(3.0 * count);
  }

  @Test
  void aLoneHandlerClaimsManyTimersAfterOneRead() {
    Stage.run(stage -> {
      stage.setMany("due", 400, at("13:00"));
      TappedClient tap = new TappedClient(stage.client);
      Coordinator.of(tap.client())
          .timers(NAME, Codec.UTF8)
          .onDue(1, timer -> stage.runs.add(timer.key()));
      stage.jumpTo("13:00");
      stage.world.await("all runs", () -> stage.runs.size() == 400);
      assertThat(stage.runs).doesNotHaveDuplicates();
      assertThat(requests(tap)).as("a claim and an end for each, and a few reads").isLessThan(900);
    });
  }

  @Test
  void aTimerThatReturnsFromADeadInstanceDoesNotWaitForAllThatWereReadBefore() {
    Stage.run(stage -> {
      Instance dying = stage.handle("a", timer -> stage.await(new CompletableFuture<>()));
      stage.timers.set("oldest", at("12:30"), "x");
      stage.jumpTo("12:30");
      stage.setMany("due", 30, at("13:00"));
      Instance slow = stage.start("b");
      List<String> runs = new ArrayList<>();
      Stage.timersOf(slow)
          .onDue(
              1,
              timer -> {
                runs.add(timer.key());
                slow.sleep(Duration.ofMinutes(1));
              });
      stage.jumpTo("13:00");
      dying.process().kill();
      stage.pass(90);
      assertThat(runs).hasSize(2).endsWith("oldest");
    });
  }

  private static long requests(TappedClient tap) {
    return tap.calls.stream().filter(call -> call.equals("commit") || call.equals("get")).count();
  }
}

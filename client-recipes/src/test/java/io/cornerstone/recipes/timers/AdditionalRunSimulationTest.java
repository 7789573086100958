package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.KEYS;
import static io.cornerstone.recipes.timers.Stage.at;
import static io.cornerstone.recipes.timers.Stage.time;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.queue.PermanentFailureException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The run of {@code runNow} or {@code replay} is due at once, whatever the clocks say. */
class AdditionalRunSimulationTest {
  private static CoordinatedTimers<String> fiveMinutesAhead(Stage stage) {
    return Stage.timersOf(stage.start("laptop").setClock(time("12:05").toString()));
  }

  @Test
  void aRunFromAClockThatIsAheadStartsAtOnceAndTheDueTimesGoOn() {
    Stage.run(stage -> {
      stage.timers.set("k", Stage.cron("* * * * *"), "x");
      stage.handle("a");
      fiveMinutesAhead(stage).runNow("k");
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 12:05 #1");

      stage.pass(65);
      assertThat(stage.runs).containsExactly("k x 12:05 #1", "k x 12:01 #1");
    });
  }

  @Test
  void itFollowsACurrentRunAtOnce() {
    Stage.run(stage -> {
      CompletableFuture<Void> gate = new CompletableFuture<>();
      stage.timers.set("k", at("11:00"), "x");
      stage.handle("a", timer -> stage.await(gate));
      fiveMinutesAhead(stage).runNow("k");
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 11:00 #1");

      gate.complete(null);
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 11:00 #1", "k x 12:05 #1");
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void itsRetriesAndItsReplayDoNotWaitForItsTime() {
    Stage.run(stage -> {
      stage.timers.set("k", HOURLY, "x");
      stage.timers.pause("k");
      stage.handle(
          "a",
          timer -> {
            throw stage.runs.size() == 1
                ? new IOException("planned")
                : new PermanentFailureException("planned");
          });
      fiveMinutesAhead(stage).runNow("k");
      stage.pass(10);
      assertThat(stage.runs).containsExactly("k x 12:05 #1", "k x 12:05 #2");

      assertThat(stage.timers.replay("k")).isTrue();
      stage.pass(3);
      assertThat(stage.runs).hasSize(3).endsWith("k x 12:05 #1");
    });
  }

  @Test
  void aResumeFromAClockThatIsAheadDelaysNothing() {
    Stage.run(stage -> {
      stage.timers.set("k", at("11:00"), "x");
      stage.timers.pause("k");
      stage.handle("a");
      fiveMinutesAhead(stage).resume("k");
      stage.pass(3);

      assertThat(stage.runs).containsExactly("k x 11:00 #1");
    });
  }

  @Test
  void itsItemLowersTheFloor() {
    Stage.run(stage -> {
      stage.timers.set("k", HOURLY, "x");
      stage.world.await(stage.client.kv().put(KEYS.queue().floor(), KEYS.queue().ready("8")));
      stage.timers.runNow("k");

      KeyValue floor =
          stage.world.await(stage.client.kv().get(KEYS.queue().floor())).first().orElseThrow();
      assertThat(stage.stored()).map(KeyValue::key).contains(floor.value());
    });
  }
}

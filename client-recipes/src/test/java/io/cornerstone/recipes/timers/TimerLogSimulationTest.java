package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerLogSimulationTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void promisesNothingForARunThatWasCancelledOrMoved(boolean isPermanent) {
    Stage.run(stage -> {
      try (CapturedLog log = new CapturedLog()) {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        for (String key : List.of("cancelled", "moved", "kept")) {
          stage.timers.set(key, at("12:00"), "x");
        }
        stage.handle(
            "a",
            timer -> {
              stage.await(gate);
              throw isPermanent ? new PermanentFailureException("no") : new IOException("no");
            });
        stage.timers.cancel("cancelled");
        stage.timers.set("moved", at("18:00"), "x");
        gate.complete(null);
        stage.pass(20);

        for (String key : List.of("key=cancelled", "key=moved")) {
          assertThat(log.lines(key))
              .singleElement()
              .asString()
              .contains("has failed")
              .doesNotContain("run again", "dead letter");
        }
        assertThat(log.lines("dead letter")).singleElement().asString().contains("key=kept");
      }
    });
  }
}

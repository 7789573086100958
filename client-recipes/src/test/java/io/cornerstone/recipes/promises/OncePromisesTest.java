package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import org.junit.jupiter.api.Test;

class OncePromisesTest {
  @Test
  void deletingTheRecordRunsTheWorkAgain() {
    Scene.run(scene -> {
      assertThat(scene.anna.coordinator.once("o", hold -> {})).isTrue();
      scene.await(scene.bert.coordinator.client().kv().delete("o!once"));
      assertThat(scene.anna.coordinator.once("o", hold -> {})).isTrue();
    });
  }

  @Test
  void aStepInsideFailingWorkStaysComplete() {
    Scene.run(scene -> {
      Coordinator anna = scene.anna.coordinator;
      scene.noteOutcome(() ->
          anna.once(
              "o",
              hold -> {
                anna.once("o/step", inner -> {});
                throw new AssertionError();
              }));
      assertThat(scene.events).containsExactly("AssertionError");
      assertThat(anna.once("o/step", hold -> {})).isFalse();
      assertThat(anna.once("o", hold -> {})).isTrue();
    });
  }

  @Test
  void closingEndsAWaitWithoutRunningTheWork() {
    Scene.run(scene -> {
      var running =
          scene.bert.run(() -> scene.bert.coordinator.once("o", hold -> scene.bert.sleep(9_000)));
      scene.pass(1);
      var waiting =
          scene.anna.run(() -> scene.anna.coordinator.once("o", hold -> scene.events.add("ran")));
      scene.pass(1);
      scene.anna.coordinator.close();
      assertThat(scene.failureOf(waiting)).isInstanceOf(IllegalStateException.class);
      scene.await(running);
      assertThat(scene.events).isEmpty();
    });
  }

  @Test
  void workThatEndsEarlyInAShutdownIsRecorded() {
    Scene.run(scene -> {
      var running =
          scene.anna.run(() -> scene.anna.coordinator.once("o", hold -> scene.anna.sleep(2_000)));
      scene.pass(1);
      scene.anna.coordinator.close();
      scene.await(running);
      assertThat(scene.hasKey("o!once")).isTrue();
    });
  }

  @Test
  void workThatReleasesItsHoldDoesNotPassForComplete() {
    Scene.run(scene -> {
      var call = scene.anna.run(() -> scene.anna.coordinator.once("o", CoordinatedHold::close));
      assertThat(scene.failureOf(call)).isInstanceOf(HoldLostException.class);
      assertThat(scene.hasKey("o!once")).isFalse();
    });
  }
}

package io.cornerstone.recipes.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CandidatesSimulationTest {
  private static final String NAME = "leaders/consumer";
  private static final Duration PAUSE = Duration.ofSeconds(3);

  private static final LeaderTask.Listener IDLE =
      new LeaderTask.Listener() {
        @Override
        public void onElected(CoordinatedHold hold) {}

        @Override
        public void onRevoked(CoordinatedHold hold) {}
      };

  @Test
  void theLeaderComesFirstAndTheOthersInTheOrderInWhichTheyWillLead() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          cluster.awaitReady();
          Coordinator observer = Coordinator.of(cluster.newClient());
          assertThat(observer.candidates(NAME)).isEmpty();
          List<LeaderTask> tasks = new ArrayList<>();
          for (String name : List.of("c", "a", "b")) {
            CoordinatorOptions options = CoordinatorOptions.DEFAULT.withInstanceName(name);
            tasks.add(Coordinator.of(cluster.newClient(), options).lead(NAME, IDLE));
            world.advance(PAUSE);
          }
          assertThat(observer.candidates(NAME)).containsExactly("c", "a", "b");

          tasks.get(0).resign();
          world.advance(PAUSE);
          assertThat(observer.candidates(NAME)).containsExactly("a", "b", "c");
          assertThat(observer.leader(NAME)).contains("a");

          tasks.get(2).close();
          world.advance(PAUSE);
          assertThat(observer.candidates(NAME)).containsExactly("a", "c");
        });
  }

  @Test
  void otherKindsAndElectionsBelowTheNameAreNoCandidates() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          cluster.awaitReady();
          Coordinator coordinator = Coordinator.of(cluster.newClient());
          coordinator.service("orders", Codec.UTF8).register("a:1");
          coordinator.lead(NAME, IDLE).awaitLeadership(PAUSE);

          assertThat(coordinator.candidates("orders")).isEmpty();
          assertThat(coordinator.candidates("leaders")).isEmpty();
          coordinator
              .lock("report")
              .run(PAUSE, hold -> assertThat(coordinator.candidates("report")).isEmpty());
        });
  }
}

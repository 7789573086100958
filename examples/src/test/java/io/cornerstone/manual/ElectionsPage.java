package io.cornerstone.manual;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The code of {@code docs/recipes/elections.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ElectionsPage extends Surroundings {
  Feed consumer;

  interface Feed {
    void start();

    void stop();
  }

  @SuppressWarnings("MissingOverride")
  void withListener() throws Exception {
    LeaderTask task =
        coordinator.lead(
            "leaders/consumer",
            new LeaderTask.Listener() {
              public void onElected(CoordinatedHold hold) {
                consumer.start();
              }

              public void onRevoked(CoordinatedHold hold) {
                consumer.stop();
              }
            });

    task.awaitLeadership(Duration.ofSeconds(30));
    task.resign();
    task.close();
  }

  void withTask() {
    coordinator.lead("leaders/scheduler", hold -> scheduleUntilInterrupted());
  }

  void whoLeads() throws Exception {
    Optional<String> current = coordinator.leader("leaders/consumer");
    coordinator.onLeaderChange("leaders/consumer", leader -> route(leader));
    List<String> line = coordinator.candidates("leaders/consumer"); // The leader first.
  }

  void example() throws Exception {
    Election election = new Election(client, "services/scheduler");
    SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(10));
    Candidate candidate =
        Candidate.start(
            election,
            sessions,
            Bytes.of("host-1"),
            leadership -> executor.submit(() -> leadership.call(() -> schedule())));

    election.observe(leader -> route(leader));
  }
}

package io.cornerstone.manual;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.Optional;

/** The code of {@code docs/recipes/elections.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ElectionsPage extends Surroundings {
  void withCoordinator() throws Exception {
    LeaderTask task = coordinator.lead("leaders/scheduler", hold -> scheduleUntilInterrupted());
    Optional<String> leader = coordinator.leader("leaders/scheduler"); // In any process.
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

package io.cornerstone.manual;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;

/** The code of {@code docs/recipes/elections.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ElectionsPage extends Surroundings {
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

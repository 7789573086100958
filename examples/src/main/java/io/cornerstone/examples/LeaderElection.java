package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import java.io.PrintStream;
import java.time.Duration;

/**
 * Shows a consumer that runs on one of two instances. When the leader shuts down, its consumer
 * stops, and the other instance takes over.
 */
final class LeaderElection {
  private static final Duration WAIT = Duration.ofSeconds(30);

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(LeaderElection::run, endpoints);
  }

  static void run(Client client, PrintStream out) throws Exception {
    try (Coordinator bert = Coordinator.of(client)) {
      LeaderTask ofBert;
      try (Coordinator anna = Coordinator.of(client)) {
        anna.lead("leaders/consumer", new Consumer("anna", out)).awaitLeadership(WAIT);
        ofBert = bert.lead("leaders/consumer", new Consumer("bert", out));
        out.println("bert leads meanwhile: " + ofBert.isLeader());
      } // Anna shuts down, as in a deployment.
      ofBert.awaitLeadership(WAIT);
    }
  }

  private record Consumer(String name, PrintStream out) implements LeaderTask.Listener {
    @Override
    public void onElected(CoordinatedHold hold) {
      out.println(name + " starts consuming");
    }

    /** Must return only when the work has stopped, because the next leader then starts. */
    @Override
    public void onRevoked(CoordinatedHold hold) {
      out.println(name + " stops consuming");
    }
  }
}

package io.cornerstone.recipes.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The calls that the listener of a candidate gets, and their order. */
class CandidateSimulationTest {
  private static final class Calls implements Candidate.Listener {
    final List<String> names = new ArrayList<>();

    @Override
    public void onElected(Leadership leadership) {
      names.add("elected");
    }

    @Override
    public void onLost(Leadership leadership, LossCause cause) {
      names.add("lost");
    }

    @Override
    public void onEnded(Leadership leadership) {
      names.add("ended");
    }
  }

  private static Candidate start(SessionKeeper sessions, Calls calls) {
    return Candidate.start(new Election(sessions.client(), "e"), sessions, Bytes.of("me"), calls);
  }

  @Test
  void eachLeadershipEndsOnceBeforeTheNextBegins() {
    Simulation.run(
        2,
        world -> {
          SimulatedProcess process = world.process("candidate");
          Client client = process.connect(world.cluster(1));
          Calls calls = new Calls();
          Candidate candidate = start(SessionKeeper.start(client, ofSeconds(5)), calls);
          world.await("elected", () -> calls.names.size() == 1);

          candidate.leadership().orElseThrow().release();
          world.await("elected after a release", () -> calls.names.size() == 3);
          world.isolate(process);
          world.advance(ofSeconds(8));
          world.heal();
          world.await("elected after a loss", () -> calls.names.size() == 6);
          world.await(candidate.closeAsync());
          world.advance(ofSeconds(10));

          assertThat(calls.names)
              .containsExactly("elected", "ended", "elected", "lost", "ended", "elected", "ended");
        });
  }

  @Test
  void aLeadershipWhoseReleaseIsRefusedEndsWithItsSession() {
    Simulation.run(
        1,
        world -> {
          TappedClient tapped = new TappedClient(world.cluster(1).newClient());
          SessionKeeper sessions = SessionKeeper.start(tapped.client(), ofSeconds(5));
          Calls calls = new Calls();
          Candidate candidate = start(sessions, calls);
          world.await("elected", () -> calls.names.size() == 1);
          tapped.failNext("delete", new EtcdException(StatusCode.PERMISSION_DENIED, null, "no"));
          CompletableFuture<?> release = candidate.leadership().orElseThrow().release();
          world.await("refused", release::isCompletedExceptionally);

          world.await(sessions.current().orElseThrow().closeAsync());
          world.advance(ofSeconds(1));

          assertThat(calls.names).containsExactly("elected", "ended", "elected");
        });
  }

  @Test
  void aCloseAtAnyMomentLeavesNoKeyAndNoOpenLeadership() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          SessionKeeper sessions = SessionKeeper.start(client, ofSeconds(60));
          for (int events = 0; events < 60; events++) {
            Calls calls = new Calls();
            Candidate candidate = start(sessions, calls);
            int[] left = {events};
            world.await("some events", () -> left[0]-- <= 0);

            world.await(candidate.closeAsync());
            world.advance(ofSeconds(1));

            assertThat(calls.names).isIn(List.of(), List.of("elected", "ended"));
            assertThat(world.await(new Election(client, "e").candidates())).isEmpty();
          }
        });
  }
}

package io.cornerstone.recipes.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link SessionKeeper#session}. */
class NextSessionSimulationTest {
  private static final Duration TTL = Duration.ofSeconds(3);

  @Test
  void givesTheFirstTheCurrentAndTheNextSession() {
    Simulation.run(
        2,
        world -> {
          SimulatedProcess anna = world.process("anna");
          SessionKeeper keeper = SessionKeeper.start(anna.connect(world.cluster(1)), TTL);
          assertThat(keeper.current()).isEmpty();
          keeper.session().cancel(true);
          Session first = world.await(keeper.session());
          assertThat(keeper.session()).isCompletedWithValue(first);

          world.isolate(anna);
          world.await("the loss", () -> first.state().isFinal());
          var next = keeper.session();
          world.advance(TTL);
          assertThat(next).isNotDone();
          world.heal();
          assertThat(world.await(next)).isNotSameAs(first).isSameAs(keeper.current().orElseThrow());
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"close", "detach", "close the client"})
  void failsWhenTheKeeperEnds(String end) {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          SessionKeeper open = SessionKeeper.start(client, TTL);
          world.await(open.session());
          SessionKeeper opening = SessionKeeper.start(client, TTL);
          var before = opening.session();
          switch (end) {
            case "close" -> List.of(open, opening).forEach(SessionKeeper::closeAsync);
            case "detach" -> List.of(open, opening).forEach(SessionKeeper::detach);
            default -> client.close();
          }
          world.await("the failure", before::isDone);
          for (var session : List.of(before, open.session(), opening.session())) {
            world.await("the failure", session::isDone);
            assertThatThrownBy(session::join).hasCauseInstanceOf(SessionExpiredException.class);
          }
        });
  }

  @Test
  void theKeeperForgetsACancelledWait() {
    Simulation.run(
        1,
        world -> {
          SessionKeeper keeper = SessionKeeper.start(world.cluster(1).newClient(), TTL);
          var cancelled = new WeakReference<>(keeper.session());
          var waiting = new WeakReference<>(keeper.session());
          requireNonNull(cancelled.get()).cancel(true);
          System.gc();
          assertThat(cancelled.get()).isNull();
          assertThat(waiting.get()).isNotNull();
          keeper.close();
        });
  }
}

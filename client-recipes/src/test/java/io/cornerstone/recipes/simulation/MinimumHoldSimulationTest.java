package io.cornerstone.recipes.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The second lease of a request is shorter than the session, and does not bound the wait. */
class MinimumHoldSimulationTest {
  @ParameterizedTest
  @ValueSource(ints = {4, 40}) // Shorter and longer than the call timeout.
  void theWaitOutlastsAnOutageThatTheSessionSurvives(int outageSeconds) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Session first = world.await(Session.open(cluster.newClient()));
          Hold holder = world.await(new Mutex(first, "job").acquire());
          SimulatedProcess waiter = world.process("waiter");
          Session session = world.await(Session.open(waiter.connect(cluster), ofSeconds(150)));
          CompletableFuture<Hold> waiting =
              new Mutex(session, "job").withMinimumHold(ofSeconds(2)).acquire();
          world.advance(ofSeconds(1));

          world.isolate(waiter);
          world.advance(ofSeconds(outageSeconds));
          world.heal();
          world.await(holder.release());

          assertThat(world.await(waiting).isHeld()).isTrue();
          world.await(world.await(waiting).release());
          assertThat(world.await(new Mutex(first, "job").tryAcquire())).isEmpty();
        });
  }

  @Test
  void theWaitEndsWithTheSession() {
    Simulation.run(
        1,
        world -> {
          SimulatedProcess waiter = world.process("waiter");
          Session session =
              world.await(Session.open(waiter.connect(world.cluster(1)), ofSeconds(20)));
          world.isolate(waiter);

          CompletableFuture<Hold> waiting =
              new Mutex(session, "job").withMinimumHold(ofSeconds(2)).acquire();

          assertThatThrownBy(() -> world.await(waiting))
              .hasCauseInstanceOf(SessionExpiredException.class);
        });
  }
}

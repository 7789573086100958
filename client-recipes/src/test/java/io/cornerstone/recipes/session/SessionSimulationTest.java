package io.cornerstone.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SessionSimulationTest {
  private static final Duration TTL = Duration.ofSeconds(2);

  @Test
  void aSessionThatIsOpenedDuringAnOutageStartsAlive() {
    Simulation.run(1, SessionSimulationTest::openDuringOutage);
  }

  private static void openDuringOutage(World world) {
    SimulatedCluster cluster = world.cluster(1);
    cluster.awaitReady();
    SimulatedProcess process = world.process("anna");
    Client client = process.connect(cluster);
    world.isolate(process);
    CompletableFuture<Session> opening = Session.open(client, TTL);
    world.advance(TTL.plusMillis(100));
    world.heal();

    Session session = world.await(opening);

    assertThat(session.isAlive()).isTrue();
    world.advance(TTL.multipliedBy(3));
    assertThat(session.isAlive()).isTrue();
  }
}

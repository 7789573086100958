package io.cornerstone.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.recipes.session.internal.SessionAccess;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class SessionSimulationTest {
  private static final Duration TTL = Duration.ofSeconds(2);

  @Test
  void aSessionThatIsOpenedDuringAnOutageStartsAlive() {
    Simulation.run(1, SessionSimulationTest::openDuringOutage);
  }

  @Test
  void aLossIsReportedEvenIfAListenerClosesTheSessionAtOnce() {
    Simulation.run(
        1,
        world -> {
          Client client = withDirectCallbacks(world.cluster(1).newClient());
          Session session = world.await(Session.open(client, TTL));
          var _ = session.onEnded(last -> session.detach());

          world.await(client.leases().revoke(session.leaseId()));
          world.advance(TTL);

          assertThat(session.state()).isInstanceOf(LeaseState.Lost.class);
          assertThat(session.lost()).isCompleted();
        });
  }

  @Test
  void aSessionInheritsTheAttachmentsOfItsKeeperAndNotThoseOfALostSession() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          SessionKeeper keeper = SessionKeeper.start(client, TTL);
          world.advance(TTL.multipliedBy(3));
          assertThat(SessionAccess.get().attachment(keeper, Integer.class, () -> 1)).isOne();
          Session first = keeper.current().orElseThrow();
          assertThat(SessionAccess.get().attachment(first, String.class, () -> "first"))
              .isEqualTo("first");

          world.await(client.leases().revoke(first.leaseId()));
          world.advance(TTL.multipliedBy(3));

          Session second = keeper.current().orElseThrow();
          assertThat(second).isNotSameAs(first);
          assertThat(SessionAccess.get().attachment(second, Integer.class, () -> 2)).isOne();
          assertThat(SessionAccess.get().attachment(second, String.class, () -> "second"))
              .isEqualTo("second");
          assertThat(SessionAccess.get().attachment(second, String.class, () -> "again"))
              .isEqualTo("second");
        });
  }

  /** Its listeners run as early as those of a thread pool can. */
  private static Client withDirectCallbacks(Client client) {
    Executor direct = Runnable::run;
    return (Client)
        Proxy.newProxyInstance(
            Client.class.getClassLoader(),
            new Class<?>[] {Client.class},
            (proxy, method, arguments) ->
                method.getName().equals("callbackExecutor")
                    ? direct
                    : method.invoke(client, arguments));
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

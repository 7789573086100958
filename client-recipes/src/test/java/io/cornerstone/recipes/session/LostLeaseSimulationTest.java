package io.cornerstone.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** A cluster that returns from an outage gives each lease a new TTL. */
class LostLeaseSimulationTest {
  private static final Duration TTL = Duration.ofSeconds(40);

  @Test
  void aProcessLeavesAGroupBeforeItJoinsAgain() {
    Simulation.run(
        3,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          SessionKeeper keeper = SessionKeeper.start(client, TTL);
          Group group = new Group(client, "g");
          var membership = group.join(keeper, Bytes.EMPTY);
          world.await(membership.joined());
          cluster.members().get(0).stop();
          world.advance(TTL.plusSeconds(1));
          cluster.members().get(0).restart();

          world.await(membership.update(Bytes.of("back")));

          assertThat(world.await(group.members()))
              .extracting(GroupMember::lease)
              .containsExactly(keeper.current().orElseThrow().leaseId());
        });
  }

  @Test
  void theLeaseOfALostSessionIsRevoked() {
    check(false, (outage, session) -> outage.cluster().members().get(0).restart());
  }

  @Test
  void theLeaseStaysAfterADetach() {
    check(
        true,
        (outage, session) -> {
          session.detach();
          outage.cluster().members().get(0).restart();
        });
  }

  @Test
  void theLeaseStaysInAnotherHistory() {
    check(true, (outage, session) -> outage.cluster().restore(outage.backup()));
    check(true, (outage, session) -> outage.cluster().restore(outage.backup(), 1_000_000));
  }

  @Test
  void aUserWhoMayNotReadEverythingResumesASession() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          Session first = world.await(Session.open(client, TTL));
          first.detach();
          TappedClient limited = new TappedClient(client);
          limited.failNext("get", new EtcdException(StatusCode.PERMISSION_DENIED, null, "denied"));

          assertThat(world.await(Session.resume(limited.client(), first.leaseId())).isAlive())
              .isTrue();
        });
  }

  private record Outage(SimulatedCluster cluster, SimulatedBackup backup) {}

  private static void check(boolean stays, BiConsumer<Outage, Session> endOfOutage) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          Session session = world.await(Session.open(client, TTL));
          SimulatedBackup backup = cluster.backup();
          world.await(client.kv().put("k", "after the backup"));
          cluster.members().get(0).stop();
          world.advance(TTL.plusSeconds(1));
          assertThat(session.lost()).isDone();

          endOfOutage.accept(new Outage(cluster, backup), session);
          world.advance(TTL.dividedBy(2));

          assertThat(exists(world, cluster.newClient(), session.leaseId())).isEqualTo(stays);
        });
  }

  private static boolean exists(World world, Client client, LeaseId lease) {
    return world.await(client.leases().timeToLive(lease)).remaining().isPresent();
  }
}

package io.cornerstone.recipes.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.Traffic;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** The pause between the attempts to open a session is short only while no member answers. */
class SessionPauseSimulationTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void aFreeLockIsGrantedAsSoonAsTheClientCanWrite() {
    Simulation.run(
        8,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Coordinator app = Coordinator.of(cluster.newClient());
          world.await(app.sessions().session());
          RareDelays.switchOff(world); // The lock has a time limit.
          cluster.members().forEach(SimulatedMember::kill);
          world.advance(MINUTE.plusMillis(world.random().nextInt(10_000)));
          world.heal();
          cluster.awaitReady();

          world.await(app.client().kv().put("key", "value"));

          boolean isHeld = app.lock("free").call(Duration.ofSeconds(2), hold -> hold.isHeld());
          assertThat(isHeld).isTrue();
        });
  }

  /**
   * An instance needs a session, the revocation of its old one, and its consumer's keys and reads.
   * That is four requests. The first consumers in the line also read again while others join, more
   * often the further apart these arrive.
   */
  @Test
  void aHundredInstancesReturnWithoutAFloodOfRequests() {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only(); // The requests are counted.
          SimulatedCluster cluster = world.cluster(1);
          List<Traffic> traffics = new ArrayList<>();
          List<Coordinator> apps = new ArrayList<>();
          for (int i = 0; i < 100; i++) {
            Traffic traffic = new Traffic();
            traffics.add(traffic);
            apps.add(Coordinator.of(traffic.connect(world, world.process("app-" + i), cluster)));
            apps.get(i).queue("queue", Codec.UTF8).onItem(1, item -> {});
          }
          world.advance(Duration.ofSeconds(3));
          RareDelays.switchOff(world);
          cluster.members().forEach(SimulatedMember::kill);
          world.advance(MINUTE);
          world.heal();
          traffics.forEach(Traffic::take);

          world.advance(Duration.ofSeconds(8));

          assertThat(apps).allMatch(app -> app.sessions().current().isPresent());
          double[] requests =
              traffics.stream().mapToDouble(one -> one.take().requests()).sorted().toArray();
          assertThat(requests[requests.length / 2]).as("the median").isEqualTo(4);
          assertThat(DoubleStream.of(requests).average().orElseThrow()).isBetween(4.0, 6.0);
        });
  }

  @Test
  void aWrongPasswordIsTriedAboutEveryFiveSeconds() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client admin = cluster.newClient();
          world.await(admin.auth().roleAdd("root"));
          world.await(admin.auth().userAdd("root", "right"));
          world.await(admin.auth().userGrantRole("root", "root"));
          world.await(admin.auth().enable());
          ClientConfig wrong =
              ClientConfig.DEFAULT.withCredentials(new Credentials("root", "wrong"));

          checkLongPauses(world, world.process("app").connect(cluster, wrong), "/Authenticate");
        });
  }

  @Test
  void aFullClusterIsAskedAboutEveryFiveSeconds() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          long member = world.await(client.kv().get("key")).header().memberId();
          world.await(client.maintenance().raise(new Alarm(member, Alarm.Kind.NO_SPACE)));

          checkLongPauses(world, client, "/LeaseGrant");
        });
  }

  /** With the jitter, a pause that has grown takes four to six seconds. */
  private static void checkLongPauses(World world, Client client, String method) {
    var _ = Coordinator.of(client);
    world.advance(Duration.ofSeconds(15));
    AtomicInteger calls = new AtomicInteger();
    var _ =
        client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String name) {
                calls.addAndGet(name.endsWith(method) ? 1 : 0);
                return CallObserver.NONE;
              }
            });

    world.advance(MINUTE);

    assertThat(calls.get()).isBetween(9, 16);
  }
}

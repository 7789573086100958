package io.cornerstone.recipes.badday;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.testkit.simulation.SentTxns;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.List;

/** A cluster, and what its operator does to the application. */
final class Site {
  private static final String PASSWORD = "password";

  final World world;
  final SentTxns sent = new SentTxns();
  final Client admin;
  private final SimulatedCluster cluster;
  private final SimulatedMember member;
  private final boolean hasAccessControl;

  /** The number of threads of all instances that run the user's code, and its maximum. */
  int working;

  int workingMax;

  Site(World world, boolean hasAccessControl) {
    this.world = world;
    this.hasAccessControl = hasAccessControl;
    this.cluster = world.cluster(1);
    this.member = cluster.members().get(0);
    this.admin = connect(world.process("admin"), "root");
    if (hasAccessControl) {
      for (String user : new String[] {"root", "app"}) {
        world.await(admin.auth().roleAdd(user));
        world.await(admin.auth().userAdd(user, PASSWORD));
        world.await(admin.auth().userGrantRole(user, user));
      }
      grant();
      world.await(admin.auth().enable());
    }
  }

  Client connect(SimulatedProcess process, String user) {
    ClientConfig config =
        hasAccessControl
            ? ClientConfig.DEFAULT.withCredentials(new Credentials(user, PASSWORD))
            : ClientConfig.DEFAULT;
    return sent.connect(world, process, cluster, config);
  }

  void pass(int seconds) {
    world.advance(Duration.ofSeconds(seconds));
  }

  /** Takes the permission of the user "app", whose watchers notice that when they reconnect. */
  void revoke() {
    world.await(admin.auth().roleRevoke("app", KeyRange.all()));
    world.breakConnections(member);
  }

  void grant() {
    world.await(admin.auth().roleGrant("app", Permission.readWrite(KeyRange.all())));
  }

  void outage(int seconds) {
    member.stop();
    pass(seconds);
    member.restart();
  }

  /** Cuts an instance off so that it gets none of the later events. */
  void disconnect(Instance instance) {
    world.isolate(instance.process);
    outage(0);
    cluster.awaitReady();
    pass(1); // The other clients notice the restart.
  }

  void compactAndReconnect() {
    world.await(admin.kv().put("other", ""));
    world.await(admin.kv().compact(world.await(admin.kv().put("other", "")).revision()));
    world.heal();
  }

  List<String> values() {
    return world.await(admin.kv().get(KeyRange.prefix(Row.NAME))).kvs().stream()
        .map(kv -> kv.value().utf8())
        .toList();
  }

  long leasedKeys() {
    return world.await(admin.kv().get(KeyRange.prefix(Row.NAME))).kvs().stream()
        .filter(kv -> !kv.lease().isNone())
        .count();
  }
}

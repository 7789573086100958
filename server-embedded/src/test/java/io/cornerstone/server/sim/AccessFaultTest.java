package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import org.junit.jupiter.api.Test;

/**
 * Changes users and roles during faults of all kinds. No request may succeed that the permissions
 * at its place in the log forbid, and all members must agree.
 */
class AccessFaultTest {
  private static final int SEEDS = 2;
  private static final long FAULT_SECONDS = 10;

  @Test
  void permissionsHoldDuringFaults() {
    for (long seed : SimSeeds.chosenOr(SEEDS)) {
      // Some seeds leave the users without permissions for most of a short run.
      for (long seconds = FAULT_SECONDS; !hasBothKindsOfWrites(run(seed, seconds)); seconds *= 2) {
        assertThat(seconds).as("seconds without enough writes, seed %d", seed).isLessThan(80);
      }
    }
  }

  private static boolean hasBothKindsOfWrites(AccessOracle oracle) {
    return oracle.permitted() > 20 && oracle.forbidden() > 20;
  }

  private static AccessOracle run(long seed, long faultSeconds) {
    final SimWorld world = new SimWorld(seed, 3);
    final AccessOracle oracle = new AccessOracle(world);
    final AccessClients clients = new AccessClients(world, oracle);
    final Nemesis nemesis = new Nemesis(world);
    final Scenario story = Scenario.in(world);
    world.members().forEach(SimMember::start);
    for (String user : new String[] {"root", "anna", "bert"}) {
      found(story, CommandKind.AUTH_USER_ADD, AuthUserAddRequest.newBuilder().setName(user));
    }
    found(
        story,
        CommandKind.AUTH_USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
    for (String role : new String[] {"r0", "r1"}) {
      found(story, CommandKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(role));
    }
    found(
        story,
        CommandKind.AUTH_USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser("anna").setRole("r0"));
    found(
        story,
        CommandKind.AUTH_ROLE_GRANT_PERMISSION,
        AuthRoleGrantPermissionRequest.newBuilder().setName("r0").setPerm(AccessClients.ALL_KEYS));
    clients.start();
    nemesis.start();
    world.run(faultSeconds * SimWorld.SECOND);
    nemesis.stop();
    world.run(SimWorld.MILLI);
    world.heal();
    world.run(5 * SimWorld.SECOND);
    clients.stop();
    story.healAndAgree();
    world.run(10 * SimWorld.SECOND); // Calls that were open have been answered.
    oracle.check();
    return oracle;
  }

  private static void found(Scenario story, CommandKind kind, Message.Builder request) {
    final SimMember leader = story.leader();
    var _ = story.await(story.running(leader).propose(kind, request.build(), Identity.SERVER));
  }
}

package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that were away decide like the others. The user anna may write the key k. */
class AccessSimulationTest {
  private final Scenario story = new Scenario(7, 3);

  private void change(CommandKind kind, Message.Builder request) {
    final SimMember leader = story.leader();
    final Identity root = identity(leader, "root");
    var _ = story.await(story.running(leader).propose(kind, request.build(), root));
  }

  private Identity identity(SimMember at, String user) {
    return new Identity(user, story.running(at).access().revision());
  }

  private void enable() {
    for (String user : new String[] {"root", "anna"}) {
      change(CommandKind.AUTH_USER_ADD, AuthUserAddRequest.newBuilder().setName(user));
    }
    change(CommandKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("app"));
    change(
        CommandKind.AUTH_ROLE_GRANT_PERMISSION,
        AuthRoleGrantPermissionRequest.newBuilder()
            .setName("app")
            .setPerm(
                Permission.newBuilder()
                    .setPermType(Permission.Type.READWRITE)
                    .setKey(KvClient.bytes("k"))));
    for (String[] grant : new String[][] {{"root", "root"}, {"anna", "app"}}) {
      change(
          CommandKind.AUTH_USER_GRANT_ROLE,
          AuthUserGrantRoleRequest.newBuilder().setUser(grant[0]).setRole(grant[1]));
    }
    change(CommandKind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
  }

  private static PutRequest.Builder put(String key) {
    return PutRequest.newBuilder().setKey(KvClient.bytes(key));
  }

  @Test
  void aSnapshotBringsTheUsersToAFollower() {
    enable();
    final SimMember behind = story.follower();
    story.isolate(behind);
    change(
        CommandKind.AUTH_USER_REVOKE_ROLE,
        AuthUserRevokeRoleRequest.newBuilder().setName("anna").setRole("app"));
    for (int i = 0; i < 150; i++) { // More entries than the log keeps.
      change(CommandKind.PUT, put("k").setValue(KvClient.bytes("v" + i)));
    }
    story.healAndAgree();
    assertThat(story.life(behind).probe().firstIndex())
        .as("received a snapshot")
        .isGreaterThan(100);
    assertThat(identity(behind, "anna")).isEqualTo(identity(story.leader(), "anna"));
    assertThat(
            story.refusal(
                story
                    .running(behind)
                    .propose(CommandKind.PUT, put("k").build(), identity(behind, "anna"))))
        .isEqualTo(EtcdError.PERMISSION_DENIED);
    assertThat(
            story.refusal(
                story.running(behind).range(KvClient.rangeOf("k"), identity(behind, "anna"))))
        .isEqualTo(EtcdError.PERMISSION_DENIED);
  }

  /** In etcd, leases never expire if the key for tokens can only verify them; issue 14616. */
  @Test
  void leasesExpireWithoutALogin() {
    enable();
    change(CommandKind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(5).setTTL(2));
    change(CommandKind.PUT, put("k").setLease(5));
    final SimMember leader = story.leader();
    story.await(
        "the lease expires",
        () -> story.await(story.running(leader).leases(Identity.SERVER)).equals(List.of()));
    assertThat(
            story
                .await(story.running(leader).range(KvClient.rangeOf("k"), identity(leader, "anna")))
                .kvs())
        .isEmpty();
  }
}

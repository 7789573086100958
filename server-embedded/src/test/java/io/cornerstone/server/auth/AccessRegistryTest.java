package io.cornerstone.server.auth;

import static io.cornerstone.server.mvcc.Ranges.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class AccessRegistryTest {
  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).build();

  private final AccessRegistry users = AccessRegistry.open(new HeapEngine());
  private final Roles roles = new Roles(users);

  private void add(String user, String role) {
    users.addUser(AuthUserAddRequest.newBuilder().setName(user).build());
    users.grantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
  }

  private Identity identity(String user) {
    return new Identity(user, users.state().revision());
  }

  private String read(Identity caller, Supplier<String> read) {
    return users.read(caller, check -> check.range(ALL), read);
  }

  private static void refused(EtcdError error, ThrowingCallable call) {
    assertThat(catchThrowableOfType(RefusedException.class, call).error()).isEqualTo(error);
  }

  @Test
  void refusesAnEmptyTransactionWithOutdatedCredentials() {
    add("root", "root");
    users.enable();
    final Identity early = identity("root");
    final TxnRequest empty = TxnRequest.getDefaultInstance();
    assertThat(users.read(early, check -> check.txn(empty), () -> "done")).isEqualTo("done");
    add("eve", "root");

    refused(
        EtcdError.AUTH_OLD_REVISION,
        () -> users.read(early, check -> check.txn(empty), () -> "done"));
  }

  /** The race that etcd closed with the auth revision, pull request 5793. */
  @Test
  void refusesAResultThatWasReadWhilePermissionsChanged() {
    add("root", "root");
    users.enable();
    assertThat(read(identity("root"), () -> "data")).isEqualTo("data");
    refused(
        EtcdError.AUTH_OLD_REVISION,
        () ->
            read(
                identity("root"),
                () -> {
                  add("eve", "root");
                  return "data";
                }));
  }

  @Test
  void refusesAResultThatWasReadWhileAccessControlWasSwitchedOn() {
    add("root", "root");
    refused(
        EtcdError.USER_EMPTY,
        () ->
            read(
                Identity.NONE,
                () -> {
                  users.enable();
                  return "data";
                }));
  }

  @Test
  void countsChangesLikeEtcd() {
    assertThat(users.state().revision()).isEqualTo(1);
    add("root", "root");
    assertThat(users.state().revision()).isEqualTo(3);
    users.grantRole(AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    users.enable();
    users.enable();
    assertThat(users.state().revision()).isEqualTo(3);
    users.disable();
    users.disable();
    assertThat(users.state().revision()).isEqualTo(4);
  }

  @Test
  void mergesThePermissionsOfAllRoles() {
    for (String role : new String[] {"one", "two"}) {
      roles.add(AuthRoleAddRequest.newBuilder().setName(role).build());
    }
    grant("one", "a", "f");
    grant("two", "f", "k");
    add("root", "root");
    add("anna", "one");
    users.grantRole(AuthUserGrantRoleRequest.newBuilder().setUser("anna").setRole("two").build());
    users.enable();
    users.state().rights(identity("anna")).checkRead(bytes("a"), bytes("k"));
    refused(
        EtcdError.PERMISSION_DENIED,
        () -> users.state().rights(identity("anna")).checkRead(bytes("a"), bytes("l")));
  }

  @Test
  void checksEachLeaseOnceForEachTransaction() {
    final List<Long> checked = new ArrayList<>();
    final RequestCheck.LeaseKeys leases =
        lease -> {
          checked.add(lease);
          return List.of(bytes("b"));
        };
    final Identity anna = annaWhoWritesFromAToF();
    final TxnRequest.Builder txn = putsWithLeases(1, 2, 1).addFailure(put("a", 2));
    txn.addFailureBuilder().setRequestTxn(putsWithLeases(1, 3));

    new RequestCheck(users.state(), anna, leases).txn(txn.build());
    assertThat(checked).containsExactly(1L, 2L, 3L);

    new RequestCheck(users.state(), anna, leases).txn(putsWithLeases(1).build());
    assertThat(checked).containsExactly(1L, 2L, 3L, 1L);
  }

  @Test
  void aLeaseThatHasPassedPermitsNoOtherLeaseAndNoOtherKey() {
    final RequestCheck.LeaseKeys leases = lease -> List.of(bytes(lease == 1 ? "b" : "z"));
    final Identity anna = annaWhoWritesFromAToF();

    for (RequestOp last : List.of(put("a", 2), put("z", 1))) {
      final TxnRequest txn = putsWithLeases(1, 1).addFailure(last).build();
      refused(
          EtcdError.PERMISSION_DENIED,
          () -> new RequestCheck(users.state(), anna, leases).txn(txn));
    }
  }

  private Identity annaWhoWritesFromAToF() {
    roles.add(AuthRoleAddRequest.newBuilder().setName("writer").build());
    final Permission.Builder range =
        Permission.newBuilder()
            .setPermType(Permission.Type.WRITE)
            .setKey(bytes("a"))
            .setRangeEnd(bytes("f"));
    roles.grant(
        AuthRoleGrantPermissionRequest.newBuilder().setName("writer").setPerm(range).build());
    add("root", "root");
    add("anna", "writer");
    users.enable();
    return identity("anna");
  }

  private static TxnRequest.Builder putsWithLeases(long... leases) {
    final TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (long lease : leases) {
      txn.addSuccess(put("a" + txn.getSuccessCount(), lease));
    }
    return txn;
  }

  private static RequestOp put(String key, long lease) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(bytes(key)).setLease(lease))
        .build();
  }

  private void grant(String role, String key, String end) {
    roles.grant(
        AuthRoleGrantPermissionRequest.newBuilder()
            .setName(role)
            .setPerm(Permission.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)))
            .build());
  }

  @Test
  void refusesEmptyPermissions() {
    roles.add(AuthRoleAddRequest.newBuilder().setName("one").build());
    refused(EtcdError.INVALID_AUTH_MGMT, () -> grant("one", "", "b"));
    refused(EtcdError.INVALID_AUTH_MGMT, () -> grant("one", "b", "b"));
    refused(EtcdError.INVALID_AUTH_MGMT, () -> grant("one", "c", "b"));
    grant("one", "c", "\0");
    assertThat(users.state().role("one", Identity.NONE).getPerm(0).getRangeEnd())
        .isEqualTo(ByteString.copyFrom(new byte[1]));
  }
}

package io.cornerstone.server.apply;

import static io.cornerstone.server.apply.Requests.compact;
import static io.cornerstone.server.apply.Requests.compare;
import static io.cornerstone.server.apply.Requests.delete;
import static io.cornerstone.server.apply.Requests.grant;
import static io.cornerstone.server.apply.Requests.op;
import static io.cornerstone.server.apply.Requests.put;
import static io.cornerstone.server.apply.Requests.revoke;
import static io.cornerstone.server.apply.Requests.txn;
import static io.cornerstone.server.mvcc.Ranges.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.AuthDisableRequest;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleDeleteRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.Compare.CompareResult;
import io.cornerstone.protocol.wire.Compare.CompareTarget;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.auth.Login;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Base64;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Access control as every member applies it. The user anna may read and write [a, b), read [r, s)
 * and write [w, x).
 */
final class AccessTest {
  private HeapEngine engine = new HeapEngine();
  private Applier applier = Applier.open(engine);

  @BeforeEach
  void addUsers() {
    addUser("root");
    run(Identity.NONE, CommandKind.AUTH_USER_GRANT_ROLE, grantRole("root", "root"));
    run(Identity.NONE, CommandKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("app"));
    grantPermission(Permission.Type.READWRITE, "a", "b");
    grantPermission(Permission.Type.READ, "r", "s");
    grantPermission(Permission.Type.WRITE, "w", "x");
    addUser("anna");
    run(Identity.NONE, CommandKind.AUTH_USER_GRANT_ROLE, grantRole("anna", "app"));
    for (String key : new String[] {"a1", "r1", "w1", "z1"}) {
      run(Identity.NONE, CommandKind.PUT, put(key, "0"));
    }
    run(Identity.NONE, CommandKind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
  }

  private @Nullable EtcdError run(Identity sender, CommandKind kind, Message.Builder request) {
    return run(new Command(1, kind, sender, request.build().toByteString()));
  }

  private @Nullable EtcdError run(Command command) {
    return applier
        .apply(new LogPosition(1, applier.applied().index() + 1), Command.decode(command.encode()))
        .error();
  }

  private void addUser(String name) {
    assertThat(run(identity("root"), CommandKind.AUTH_USER_ADD, user(name))).isNull();
  }

  private static AuthUserAddRequest.Builder user(String name) {
    return AuthUserAddRequest.newBuilder().setName(name).setHashedPassword(hash("secret"));
  }

  private static String hash(String text) {
    return Base64.getEncoder().encodeToString(bytes(text).toByteArray());
  }

  private static AuthUserGrantRoleRequest.Builder grantRole(String user, String role) {
    return AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role);
  }

  private void grantPermission(Permission.Type type, String key, String end) {
    assertThat(
            run(
                identity("root"),
                CommandKind.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                    .setName("app")
                    .setPerm(
                        Permission.newBuilder()
                            .setPermType(type)
                            .setKey(bytes(key))
                            .setRangeEnd(bytes(end)))))
        .isNull();
  }

  private Identity identity(String user) {
    return new Identity(user, applier.access().revision());
  }

  private void allowed(CommandKind kind, Message.Builder request) {
    assertThat(run(identity("anna"), kind, request)).isNull();
  }

  private void denied(CommandKind kind, Message.Builder request) {
    final long revision = applier.store().currentRevision();
    assertThat(run(identity("anna"), kind, request)).isEqualTo(EtcdError.PERMISSION_DENIED);
    assertThat(applier.store().currentRevision()).isEqualTo(revision);
  }

  @Test
  void aWriteNeedsPermissionForTheWholeRange() {
    allowed(CommandKind.PUT, put("a1", "1"));
    denied(CommandKind.PUT, put("r1", "1"));
    denied(CommandKind.PUT, put("z1", "1"));
    allowed(CommandKind.DELETE_RANGE, delete("w", "x"));
    denied(CommandKind.DELETE_RANGE, delete("a", "c"));
    denied(CommandKind.DELETE_RANGE, delete("a", "\0"));
  }

  @Test
  void aPreviousVersionNeedsPermissionToRead() {
    allowed(CommandKind.PUT, put("w1", "1"));
    denied(CommandKind.PUT, put("w1", "1").setPrevKv(true));
    denied(CommandKind.DELETE_RANGE, delete("w1", "").setPrevKv(true));
    allowed(CommandKind.PUT, put("a1", "1").setPrevKv(true));
  }

  /** GHSA-x35m-3gp4-4fh5, CVE-2026-44283. */
  @Test
  void aPutInATransactionPassesTheSameChecks() {
    denied(CommandKind.TXN, txn().addSuccess(op(put("w1", "1").setPrevKv(true))));
    denied(CommandKind.TXN, txn().addSuccess(op(delete("w1", "").setPrevKv(true))));
    run(identity("root"), CommandKind.LEASE_GRANT, grant(5, 10));
    run(identity("root"), CommandKind.PUT, put("z1", "1").setLease(5));
    denied(CommandKind.TXN, txn().addSuccess(op(put("a1", "1").setLease(5))));
  }

  /** GHSA-rfx7-8w68-q57q, CVE-2026-33343. */
  @Test
  void nestedTransactionsAreCheckedInBothBranches() {
    final TxnRequest.Builder foreign = txn().addSuccess(op(put("z1", "1")));
    denied(CommandKind.TXN, txn().addSuccess(op(foreign)));
    denied(CommandKind.TXN, txn().addFailure(op(foreign)));
    denied(CommandKind.TXN, txn().addFailure(op(txn().addFailure(op(foreign)))));
    denied(CommandKind.TXN, txn().addSuccess(op(txn().addCompare(isNew("z1")))));
    denied(CommandKind.TXN, txn().addSuccess(op(txn().addSuccess(op(range("z1"))))));
    allowed(CommandKind.TXN, txn().addSuccess(op(txn().addSuccess(op(put("a1", "1"))))));
  }

  private static Compare.Builder isNew(String key) {
    return compare(key, CompareTarget.VERSION, CompareResult.EQUAL);
  }

  private static RangeRequest.Builder range(String key) {
    return RangeRequest.newBuilder().setKey(bytes(key));
  }

  @Test
  void aCompareNeedsPermissionToRead() {
    denied(CommandKind.TXN, txn().addCompare(isNew("w1")).addSuccess(op(put("a1", "1"))));
    allowed(CommandKind.TXN, txn().addCompare(isNew("r1")).addSuccess(op(put("a1", "1"))));
  }

  @Test
  void aLeaseWithForeignKeysCanNeitherBeRevokedNorUsed() {
    allowed(CommandKind.LEASE_GRANT, grant(5, 10));
    allowed(CommandKind.LEASE_GRANT, grant(6, 10));
    run(identity("root"), CommandKind.PUT, put("z1", "1").setLease(5));
    denied(CommandKind.LEASE_REVOKE, revoke(5));
    denied(CommandKind.PUT, put("a1", "1").setLease(5));
    refused(EtcdError.PERMISSION_DENIED, () -> applier.permittedLease(5, identity("anna")));
    refused(
        EtcdError.PERMISSION_DENIED,
        () -> applier.leases(identity("anna"), ReadAllowance.UNLIMITED));
    allowed(CommandKind.PUT, put("a1", "1").setLease(6));
    allowed(CommandKind.LEASE_REVOKE, revoke(6));
    assertThat(run(Identity.SERVER, CommandKind.LEASE_REVOKE, revoke(5))).isNull();
    assertThat(applier.leases(identity("anna"), ReadAllowance.UNLIMITED)).isEmpty();
  }

  private static void refused(EtcdError error, ThrowingCallable call) {
    assertThat(catchThrowableOfType(RefusedException.class, call).error()).isEqualTo(error);
  }

  @Test
  void aRoleThatChangedSinceTheProposalCounts() {
    final Identity before = identity("anna");
    run(
        identity("root"),
        CommandKind.AUTH_ROLE_REVOKE_PERMISSION,
        AuthRoleRevokePermissionRequest.newBuilder()
            .setRole("app")
            .setKey(bytes("a"))
            .setRangeEnd(bytes("b")));
    assertThat(run(before, CommandKind.PUT, put("a1", "1"))).isEqualTo(EtcdError.AUTH_OLD_REVISION);
    denied(CommandKind.PUT, put("a1", "1"));
  }

  @Test
  void aReadNeedsPermissionForTheWholeRange() {
    assertThat(applier.range(range("r1").build(), identity("anna")).kvs()).hasSize(1);
    refused(
        EtcdError.PERMISSION_DENIED, () -> applier.range(range("w1").build(), identity("anna")));
    refused(
        EtcdError.PERMISSION_DENIED,
        () -> applier.range(range("a").setRangeEnd(bytes("\0")).build(), identity("anna")));
    refused(
        EtcdError.PERMISSION_DENIED,
        () -> applier.readTxn(txn().addFailure(op(range("z1"))).build(), identity("anna")));
    refused(EtcdError.USER_EMPTY, () -> applier.range(range("r1").build(), Identity.NONE));
    assertThat(applier.range(range("z1").build(), Identity.SERVER).kvs()).hasSize(1);
  }

  @Test
  void callsWithoutALoginAreRefused() {
    assertThat(run(Identity.NONE, CommandKind.PUT, put("a1", "1"))).isEqualTo(EtcdError.USER_EMPTY);
    assertThat(run(Identity.NONE, CommandKind.TXN, txn())).isEqualTo(EtcdError.USER_EMPTY);
    assertThat(run(Identity.NONE, CommandKind.LEASE_GRANT, grant(5, 10)))
        .isEqualTo(EtcdError.USER_EMPTY);
    assertThat(run(Identity.NONE, CommandKind.AUTH_DISABLE, AuthDisableRequest.newBuilder()))
        .isEqualTo(EtcdError.USER_EMPTY);
    assertThat(run(identity("nobody"), CommandKind.PUT, put("a1", "1")))
        .isEqualTo(EtcdError.PERMISSION_DENIED);
    assertThat(run(identity("nobody"), CommandKind.COMPACT, compact(2)))
        .isEqualTo(EtcdError.USER_NOT_FOUND);
  }

  @Test
  void onlyTheRoleRootAdministers() {
    denied(CommandKind.COMPACT, compact(2));
    denied(CommandKind.MEMBER_ADD, Member.newBuilder().setID(5).addPeerURLs("http://x:1"));
    denied(CommandKind.AUTH_DISABLE, AuthDisableRequest.newBuilder());
    denied(CommandKind.AUTH_USER_ADD, user("eve"));
    denied(CommandKind.AUTH_USER_GRANT_ROLE, grantRole("anna", "root"));
    denied(CommandKind.ALARM, alarm(AlarmRequest.AlarmAction.ACTIVATE));
    allowed(CommandKind.ALARM, alarm(AlarmRequest.AlarmAction.GET));
    assertThat(run(identity("root"), CommandKind.COMPACT, compact(2))).isNull();
    assertThat(run(identity("root"), CommandKind.AUTH_USER_GRANT_ROLE, grantRole("anna", "root")))
        .isNull();
    allowed(CommandKind.AUTH_USER_ADD, user("eve"));
    allowed(CommandKind.PUT, put("z1", "1").setPrevKv(true));
  }

  private static AlarmRequest.Builder alarm(AlarmRequest.AlarmAction action) {
    return AlarmRequest.newBuilder().setAction(action).setAlarm(AlarmType.NOSPACE);
  }

  @Test
  void clientsCannotSendTheCommandsOfTheServer() {
    final ByteString login = new Login("root", "token", 100).encode();
    final Command forged = new Command(1, CommandKind.AUTHENTICATE, identity("root"), login);
    assertThat(run(forged)).isEqualTo(EtcdError.PERMISSION_DENIED);
    assertThat(run(identity("root"), CommandKind.MEMBER_PUBLISH, Member.newBuilder()))
        .isEqualTo(EtcdError.PERMISSION_DENIED);
  }

  @Test
  void aLoginIsRefusedIfThePasswordHasChangedSinceItWasChecked() {
    final long checked = applier.access().revision();
    assertThat(run(login(checked))).isNull();
    run(identity("root"), CommandKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("x"));
    assertThat(run(login(checked))).as("after another change").isNull();
    run(
        identity("root"),
        CommandKind.AUTH_USER_CHANGE_PASSWORD,
        AuthUserChangePasswordRequest.newBuilder().setName("anna").setHashedPassword(hash("new")));
    assertThat(run(login(checked))).isEqualTo(EtcdError.AUTH_OLD_REVISION);
    assertThat(applier.access().passwordHash("anna")).isEqualTo(bytes("new"));
    run(
        identity("root"),
        CommandKind.AUTH_USER_DELETE,
        AuthUserDeleteRequest.newBuilder().setName("anna"));
    assertThat(run(login(checked + 9))).isEqualTo(EtcdError.AUTH_FAILED);
  }

  private static Command login(long checkedRevision) {
    return new Command(
        1,
        CommandKind.AUTHENTICATE,
        Identity.SERVER,
        new Login("anna", "token", checkedRevision).encode());
  }

  @Test
  void credentialsFromBeforeThePasswordDoNotAdminister() {
    final Identity old = identity("root");
    run(old, CommandKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("x"));
    assertThat(run(old, CommandKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("y")))
        .as("several changes in a row")
        .isNull();
    run(
        old,
        CommandKind.AUTH_USER_CHANGE_PASSWORD,
        AuthUserChangePasswordRequest.newBuilder().setName("root").setHashedPassword(hash("new")));
    assertThat(run(old, CommandKind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("z")))
        .isEqualTo(EtcdError.AUTH_OLD_REVISION);
  }

  @Test
  void credentialsFromBeforeThePasswordDoNotRevokeLeases() {
    final Identity old = identity("root");
    run(old, CommandKind.LEASE_GRANT, grant(5, 10));
    run(old, CommandKind.PUT, put("z1", "1").setLease(5));
    run(
        old,
        CommandKind.AUTH_USER_CHANGE_PASSWORD,
        AuthUserChangePasswordRequest.newBuilder().setName("root").setHashedPassword(hash("new")));
    assertThat(run(old, CommandKind.LEASE_REVOKE, revoke(5)))
        .isEqualTo(EtcdError.AUTH_OLD_REVISION);
    refused(EtcdError.AUTH_OLD_REVISION, () -> applier.leases(old, ReadAllowance.UNLIMITED));
    assertThat(run(identity("root"), CommandKind.LEASE_REVOKE, revoke(5))).isNull();
  }

  @Test
  void theRootUserAndItsRoleCannotBeLost() {
    final Identity root = identity("root");
    assertThat(
            run(
                root,
                CommandKind.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName("root")))
        .isEqualTo(EtcdError.INVALID_AUTH_MGMT);
    assertThat(
            run(
                root,
                CommandKind.AUTH_ROLE_DELETE,
                AuthRoleDeleteRequest.newBuilder().setRole("root")))
        .isEqualTo(EtcdError.INVALID_AUTH_MGMT);
    assertThat(
            run(
                root,
                CommandKind.AUTH_USER_REVOKE_ROLE,
                AuthUserRevokeRoleRequest.newBuilder().setName("root").setRole("root")))
        .isEqualTo(EtcdError.INVALID_AUTH_MGMT);
  }

  @Test
  void aNarrowerPermissionReplacesTheOldOne() {
    grantPermission(Permission.Type.READWRITE, "a", "c");
    grantPermission(Permission.Type.READ, "a", "c");
    denied(CommandKind.PUT, put("b1", "1"));
    allowed(CommandKind.PUT, put("a1", "1"));
  }

  @Test
  void aRestartDecidesAlike() {
    final Identity old = identity("anna");
    run(
        identity("root"),
        CommandKind.AUTH_USER_CHANGE_PASSWORD,
        AuthUserChangePasswordRequest.newBuilder().setName("anna").setHashedPassword(hash("new")));
    final long revision = applier.access().revision();
    applier.commit();
    engine = engine.reopen();
    applier = Applier.open(engine);
    assertThat(applier.access().isEnabled()).isTrue();
    assertThat(applier.access().revision()).isEqualTo(revision);
    allowed(CommandKind.PUT, put("a1", "1"));
    denied(CommandKind.PUT, put("r1", "1"));
    assertThat(run(old, CommandKind.PUT, put("a1", "1"))).isEqualTo(EtcdError.AUTH_OLD_REVISION);
    assertThat(run(login(old.authRevision()))).isEqualTo(EtcdError.AUTH_OLD_REVISION);
  }
}

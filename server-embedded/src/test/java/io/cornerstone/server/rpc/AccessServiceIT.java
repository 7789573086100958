package io.cornerstone.server.rpc;

import static io.cornerstone.server.rpc.RpcFixture.assertIs;
import static io.cornerstone.server.rpc.RpcFixture.assertRefused;
import static io.cornerstone.server.rpc.RpcFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthDisableRequest;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthGrpc.AuthBlockingStub;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthStatusRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserGetRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.HashKVRequest;
import io.cornerstone.protocol.wire.HashKVResponse;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.KVGrpc.KVBlockingStub;
import io.cornerstone.protocol.wire.LeaderRequest;
import io.cornerstone.protocol.wire.LeaderResponse;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LeaseTimeToLiveRequest;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.LockResponse;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.UnlockRequest;
import io.cornerstone.protocol.wire.UserAddOptions;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.rpc.caller.Caller;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The user anna may read and write [a, b) and read the key r. */
class AccessServiceIT {
  private static final ByteString ENDLESS = ByteString.copyFrom(new byte[1]);

  private final RpcFixture at = new RpcFixture();
  private final AuthBlockingStub auth = AuthGrpc.newBlockingStub(at.channel);
  private String root = "";
  private String anna = "";

  @BeforeEach
  void enable() {
    addUser("root");
    grantRole("root", "root");
    var role = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("app").build());
    assertThat(role.getHeader().getRevision()).isEqualTo(1);
    grant(Permission.Type.READWRITE, "a", "b");
    grant(Permission.Type.READ, "r", "");
    addUser("anna");
    grantRole("anna", "app");
    assertRefused(EtcdError.AUTH_NOT_ENABLED, () -> logIn("root", "secret"));
    var unused = auth.authEnable(AuthEnableRequest.getDefaultInstance());
    root = logIn("root", "secret");
    anna = logIn("anna", "secret");
  }

  @AfterEach
  void close() {
    at.close();
  }

  private void addUser(String name) {
    var unused =
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword("secret").build());
  }

  private void grantRole(String user, String role) {
    var unused =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
  }

  private void grant(Permission.Type type, String key, String end) {
    var unused =
        auth.roleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder()
                .setName("app")
                .setPerm(
                    Permission.newBuilder()
                        .setPermType(type)
                        .setKey(bytes(key))
                        .setRangeEnd(bytes(end)))
                .build());
  }

  private String logIn(String user, String password) {
    return auth.authenticate(
            AuthenticateRequest.newBuilder().setName(user).setPassword(password).build())
        .getToken();
  }

  private static <S extends AbstractStub<S>> S as(String token, S stub) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private KVBlockingStub kv(String token) {
    return as(token, KVGrpc.newBlockingStub(at.channel));
  }

  private static PutRequest put(String key) {
    return PutRequest.newBuilder().setKey(bytes(key)).build();
  }

  private static RangeRequest get(String key) {
    return RangeRequest.newBuilder().setKey(bytes(key)).build();
  }

  @Test
  void callersNeedALoginAndPermissions() {
    var unused = kv(anna).put(put("a1"));
    assertThat(kv("Bearer " + anna).range(get("a1")).getCount()).isEqualTo(1);
    assertRefused(EtcdError.PERMISSION_DENIED, () -> kv(anna).put(put("z")));
    assertRefused(EtcdError.PERMISSION_DENIED, () -> kv(anna).range(get("z")));
    assertRefused(EtcdError.USER_EMPTY, () -> at.kv().put(put("a1")));
    assertRefused(EtcdError.USER_EMPTY, () -> at.kv().range(get("a1")));
    assertRefused(EtcdError.INVALID_AUTH_TOKEN, () -> kv("forged").put(put("a1")));
    assertRefused(EtcdError.INVALID_AUTH_TOKEN, () -> kv("forged").range(get("a1")));
    var maintenance = MaintenanceGrpc.newBlockingStub(at.channel);
    StatusRequest status = StatusRequest.getDefaultInstance();
    assertRefused(EtcdError.USER_EMPTY, () -> maintenance.status(status));
    assertThat(as(anna, maintenance).status(status).getLeader()).isEqualTo(FakeMember.MEMBER_ID);
    AuthStatusRequest authStatus = AuthStatusRequest.getDefaultInstance();
    assertThat(auth.authStatus(authStatus).getAuthRevision()).isEqualTo(8);
    assertThat(as(anna, auth).authStatus(authStatus).getAuthRevision()).isEqualTo(8);
    assertThat(as(root, auth).authStatus(authStatus).getAuthRevision()).isEqualTo(8);
  }

  @Test
  void usersSeeTheirOwnRoles() {
    assertThat(as(anna, auth).userGet(user("anna")).getRolesList()).containsExactly("app");
    assertRefused(EtcdError.PERMISSION_DENIED, () -> as(anna, auth).userGet(user("root")));
    assertRefused(EtcdError.USER_EMPTY, () -> auth.userGet(user("anna")));
  }

  private static AuthUserGetRequest user(String name) {
    return AuthUserGetRequest.newBuilder().setName(name).build();
  }

  @Test
  void passwordsAreChecked() {
    assertRefused(EtcdError.AUTH_FAILED, () -> logIn("anna", "wrong"));
    assertRefused(EtcdError.AUTH_FAILED, () -> logIn("nobody", "secret"));
    AuthBlockingStub admin = as(root, auth);
    var added =
        admin.userAdd(
            AuthUserAddRequest.newBuilder()
                .setName("robot")
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build());
    assertThat(added.hasHeader()).isTrue();
    assertRefused(EtcdError.NO_PASSWORD_USER, () -> logIn("robot", ""));
    var unused = admin.userChangePassword(password("anna", "x".repeat(72)));
    assertThat(logIn("anna", "x".repeat(72))).isNotEmpty();
    assertThat(logIn("anna", "x".repeat(200))).as("only 72 bytes count, as in etcd").isNotEmpty();
    assertRefused(EtcdError.AUTH_FAILED, () -> logIn("anna", "x".repeat(71)));
    assertRefused(EtcdError.AUTH_FAILED, () -> logIn("anna".repeat(100_000), "secret"));
    StatusRuntimeException tooLong =
        catchThrowableOfType(
            StatusRuntimeException.class,
            () -> admin.userChangePassword(password("anna", "x".repeat(73))));
    assertThat(tooLong.getStatus().getCode()).isEqualTo(Status.Code.UNKNOWN);
    assertThat(tooLong.getStatus().getDescription())
        .isEqualTo("bcrypt: password length exceeds 72 bytes");
  }

  private static AuthUserChangePasswordRequest password(String user, String password) {
    return AuthUserChangePasswordRequest.newBuilder().setName(user).setPassword(password).build();
  }

  /** etcd accepts them, and all its members then fail at every start. */
  @Test
  void namesThatEtcdCannotStoreAreRefused() {
    AuthBlockingStub admin = as(root, auth);
    String longest = "n".repeat(AuthService.NAME_BYTES_MAX);
    AuthRoleAddRequest.Builder role = AuthRoleAddRequest.newBuilder();
    assertThat(admin.roleAdd(role.setName(longest).build()).hasHeader()).isTrue();
    assertRefused(
        EtcdError.REQUEST_TOO_LARGE, () -> admin.roleAdd(role.setName(longest + "n").build()));
    assertRefused(
        EtcdError.REQUEST_TOO_LARGE,
        () -> admin.userAdd(AuthUserAddRequest.newBuilder().setName(longest + "n").build()));
  }

  /** The permission is checked first: hashing takes much processor time. */
  @Test
  void onlyAdministratorsMakeTheServerHashPasswords() throws Exception {
    at.member.passwords.close(); // Hashing would never end.
    AuthUserAddRequest eve =
        AuthUserAddRequest.newBuilder().setName("eve").setPassword("secret").build();
    assertRefused(EtcdError.PERMISSION_DENIED, () -> as(anna, auth).userAdd(eve));
    assertRefused(EtcdError.USER_EMPTY, () -> auth.userAdd(eve));
  }

  /** GHSA-xg4h-6gfc-h4m8: permission for one key gave a watch on all keys after it. */
  @Test
  void aWatchIsCheckedForTheRangeThatItWatches() throws InterruptedException {
    StreamRecorder<WatchResponse> responses = new StreamRecorder<>();
    StreamObserver<WatchRequest> requests =
        as(anna, WatchGrpc.newStub(at.channel)).watch(responses);
    requests.onNext(watch("r", ENDLESS));
    assertCancelled(responses.next(), "PermissionDenied", EtcdError.PERMISSION_DENIED);
    requests.onNext(watch("", ByteString.EMPTY));
    assertCancelled(responses.next(), "PermissionDenied", EtcdError.PERMISSION_DENIED);
    requests.onNext(watch("r", ByteString.EMPTY));
    assertThat(responses.next().getCanceled()).isFalse();
    at.member.tokens.revoke("anna");
    requests.onNext(watch("r", ByteString.EMPTY));
    assertCancelled(responses.next(), "Unauthenticated", EtcdError.INVALID_AUTH_TOKEN);
  }

  private static WatchRequest watch(String key, ByteString end) {
    return WatchRequest.newBuilder()
        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes(key)).setRangeEnd(end))
        .build();
  }

  private static void assertCancelled(WatchResponse response, String code, EtcdError error) {
    assertThat(response.getCanceled()).isTrue();
    assertThat(response.getWatchId()).isEqualTo(-1);
    assertThat(response.getCancelReason())
        .isEqualTo("rpc error: code = " + code + " desc = " + error.message());
  }

  /** GHSA-3p4g-rcw5-8298, CVE-2023-32082. */
  @Test
  void theKeysOfALeaseNeedPermissionToRead() {
    var leases = LeaseGrpc.newBlockingStub(at.channel);
    var granted =
        as(root, leases).leaseGrant(LeaseGrantRequest.newBuilder().setID(5).setTTL(50).build());
    assertThat(granted.getID()).isEqualTo(5);
    var unused = kv(root).put(put("z").toBuilder().setLease(5).build());
    LeaseTimeToLiveRequest.Builder request = LeaseTimeToLiveRequest.newBuilder().setID(5);
    assertThat(as(anna, leases).leaseTimeToLive(request.build()).getGrantedTTL()).isEqualTo(50);
    assertRefused(
        EtcdError.PERMISSION_DENIED,
        () -> as(anna, leases).leaseTimeToLive(request.setKeys(true).build()));
    assertThat(as(root, leases).leaseTimeToLive(request.build()).getKeysList())
        .containsExactly(bytes("z"));
  }

  @Test
  void aRenewalNeedsPermissionForTheKeysAndAValidToken() throws InterruptedException {
    var leases = as(root, LeaseGrpc.newBlockingStub(at.channel));
    var granted = leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(5).setTTL(50).build());
    assertThat(granted.getID()).isEqualTo(5);
    StreamRecorder<LeaseKeepAliveResponse> responses = new StreamRecorder<>();
    StreamObserver<LeaseKeepAliveRequest> requests =
        as(anna, LeaseGrpc.newStub(at.channel)).leaseKeepAlive(responses);
    LeaseKeepAliveRequest renewal = LeaseKeepAliveRequest.newBuilder().setID(5).build();
    requests.onNext(renewal);
    assertThat(responses.next().getTTL()).isEqualTo(50);
    var unused = kv(root).put(put("z").toBuilder().setLease(5).build());
    requests.onNext(renewal);
    assertIs(EtcdError.PERMISSION_DENIED, responses.end().asRuntimeException());
  }

  /** In etcd, a lock fails if the token expires while it waits; issues 17502 and 17623. */
  @Test
  void aLockIsAcquiredAlthoughTheTokenExpiredMeanwhile() throws InterruptedException {
    var locks = LockGrpc.newBlockingStub(at.channel);
    LockRequest.Builder request = LockRequest.newBuilder().setName(bytes("a"));
    for (long lease = 5; lease <= 6; lease++) {
      var granted =
          as(anna, LeaseGrpc.newBlockingStub(at.channel))
              .leaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(50).build());
      assertThat(granted.getID()).isEqualTo(lease);
    }
    LockResponse first = as(anna, locks).lock(request.setLease(5).build());
    StreamRecorder<LockResponse> second = new StreamRecorder<>();
    as(anna, LockGrpc.newStub(at.channel)).lock(request.setLease(6).build(), second);
    Eventually.holds(() -> kv(root).range(get("a/6")).getCount() > 0);
    at.member.tokens.revoke("anna");
    var unused = as(root, locks).unlock(UnlockRequest.newBuilder().setKey(first.getKey()).build());
    assertThat(second.next().getKey()).isEqualTo(bytes("a/6"));
    StatusRuntimeException refusal =
        catchThrowableOfType(
            StatusRuntimeException.class, () -> as(anna, locks).lock(request.build()));
    assertThat(refusal.getStatus().getCode()).isEqualTo(Status.Code.UNKNOWN);
    assertThat(refusal.getStatus().getDescription())
        .isEqualTo(EtcdError.INVALID_AUTH_TOKEN.message());
  }

  @Test
  void anObservationOutlivesItsTokenButNotItsUser() throws InterruptedException {
    var unused = kv(root).put(put("a/1"));
    StreamRecorder<LeaderResponse> leaders = new StreamRecorder<>();
    as(anna, ElectionGrpc.newStub(at.channel))
        .observe(LeaderRequest.newBuilder().setName(bytes("a")).build(), leaders);
    assertThat(leaders.next().getKv().getVersion()).isEqualTo(1);
    AuthBlockingStub admin = as(root, auth);
    at.member.tokens.revoke("anna");
    assertThat(admin.roleAdd(AuthRoleAddRequest.newBuilder().setName("other").build())).isNotNull();
    unused = kv(root).put(put("a/1"));
    assertThat(leaders.next().getKv().getVersion()).isEqualTo(2);

    var deletion = AuthUserDeleteRequest.newBuilder().setName("anna").build();
    assertThat(admin.userDelete(deletion).hasHeader()).isTrue();

    assertThat(leaders.end().getDescription()).isEqualTo(EtcdError.PERMISSION_DENIED.message());
  }

  /** Otherwise calls that were prepared before could read a snapshot after the role was revoked. */
  @Test
  void aCallerIsCheckedWhenTheRequestComesLongAfterTheHeaders() throws InterruptedException {
    // A client sends the headers of a unary call together with the request.
    var method =
        MaintenanceGrpc.getHashKVMethod().toBuilder().setType(MethodType.BIDI_STREAMING).build();
    StreamRecorder<HashKVResponse> responses = new StreamRecorder<>();
    StreamObserver<HashKVRequest> requests =
        ClientCalls.asyncBidiStreamingCall(
            as(root, MaintenanceGrpc.newStub(at.channel))
                .getChannel()
                .newCall(method, CallOptions.DEFAULT),
            responses);
    assertThat(as(anna, auth).userGet(user("anna")).hasHeader()).as("headers received").isTrue();
    at.member.tokens.revoke("root");
    requests.onNext(HashKVRequest.getDefaultInstance());
    requests.onCompleted();
    assertIs(EtcdError.INVALID_AUTH_TOKEN, responses.end().asRuntimeException());
  }

  @Test
  void aPromotionIsCheckedBeforeItGoesToTheLeader() {
    AuthBlockingStub admin = as(root, auth);
    var bert = AuthUserAddRequest.newBuilder().setName("bert").setPassword("secret").build();
    assertThat(admin.userAdd(bert).hasHeader()).isTrue();
    var grant = AuthUserGrantRoleRequest.newBuilder().setUser("bert").setRole("root").build();
    assertThat(admin.userGrantRole(grant).hasHeader()).isTrue();
    var cluster = as(logIn("bert", "secret"), ClusterGrpc.newBlockingStub(at.channel));
    var revocation = AuthUserRevokeRoleRequest.newBuilder().setName("bert").setRole("root").build();
    at.member.onBarrier =
        () -> {
          var unused =
              at.member.propose(CommandKind.AUTH_USER_REVOKE_ROLE, revocation, Identity.SERVER);
        };
    MemberPromoteRequest promotion = MemberPromoteRequest.newBuilder().setID(9).build();
    assertRefused(EtcdError.PERMISSION_DENIED, () -> cluster.memberPromote(promotion));
  }

  /** The alarm would stop all writers. */
  @Test
  void nobodyRaisesAnAlarmWithoutALogin() {
    at.member.limits = new MemberLimits(1_572_864, 128, at.member.storeBytes());
    assertRefused(EtcdError.USER_EMPTY, () -> at.kv().put(put("a1")));
    assertThat(at.member.alarms()).isEmpty();
    assertRefused(EtcdError.NO_SPACE, () -> kv(anna).put(put("a1")));
    assertThat(at.member.alarms()).hasSize(1);
  }

  @Test
  void aWatchIsCheckedIfAccessControlIsSwitchedOnBeforeItStarts() throws Exception {
    var unused = as(root, auth).authDisable(AuthDisableRequest.getDefaultInstance());
    CountDownLatch gate = new CountDownLatch(1);
    at.member.apply.execute(() -> Uninterruptibles.awaitUninterruptibly(gate));
    CompletableFuture<Outcome> enabled =
        at.member.propose(
            CommandKind.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance(), Identity.SERVER);
    StreamRecorder<WatchResponse> responses = new StreamRecorder<>();
    WatchGrpc.newStub(at.channel).watch(responses).onNext(watch("r", ByteString.EMPTY));
    var status = MaintenanceGrpc.newBlockingStub(at.channel);
    assertThat(status.status(StatusRequest.getDefaultInstance()).getLeader())
        .as("the watch request has arrived")
        .isEqualTo(FakeMember.MEMBER_ID);
    assertThat(enabled).isNotDone();
    gate.countDown();
    assertCancelled(responses.next(), "InvalidArgument", EtcdError.USER_EMPTY);
  }

  /** The caller of a lock stays who it was, but an outdated login does not become valid. */
  @Test
  void aLongCallDoesNotRenewAnOutdatedLogin() {
    long revision = at.member.access().revision();
    Caller current = new Caller(at.member, access -> new Identity("anna", revision)).kept();
    Caller outdated = new Caller(at.member, access -> new Identity("anna", revision - 1)).kept();
    var eve = AuthUserAddRequest.newBuilder().setName("eve").setPassword("secret").build();
    assertThat(as(root, auth).userAdd(eve).hasHeader()).isTrue();
    assertThat(current.identity().authRevision()).isEqualTo(revision + 1);
    assertThat(outdated.identity().authRevision()).isEqualTo(revision - 1);
  }

  /** In etcd, a slow member refuses a token that another member has just issued; issue 18437. */
  @Test
  void aTokenThatThisMemberHasNotAppliedYetIsAwaited() throws InterruptedException {
    String token = "applied.later";
    at.member.onBarrier = () -> at.member.tokens.activate(token, "anna");
    assertThat(kv(token).range(get("a1")).getCount()).isZero();
  }

  /** Otherwise the client would log in again and again, and take the member for healthy. */
  @Test
  void aWithdrawnMemberDoesNotRejectATokenThatItCannotKnow() {
    at.member.stall = Optional.of(new Stall(Stall.Cause.LOG, Duration.ofSeconds(3), true));
    assertRefused(EtcdError.TIMEOUT_WAIT_APPLIED_INDEX, () -> kv("applied.later").range(get("a1")));
  }

  @Test
  void randomHeadersLogNobodyIn() {
    SplittableRandom random = new SplittableRandom(Long.getLong("cornerstone.seed", 1));
    List<String> names = List.of("token", "authorization", "grpcgateway-authorization", "user");
    List<String> parts =
        List.of(
            "Bearer ",
            "Basic ",
            " ",
            ".",
            "-1",
            "9".repeat(30),
            "root",
            "%00",
            root.substring(1),
            root + "x");
    for (int i = 0; i < Integer.getInteger("rounds", 200); i++) {
      Metadata headers = new Metadata();
      for (int count = random.nextInt(4); count >= 0; count--) {
        String name = names.get(random.nextInt(names.size()));
        List<String> value =
            random.ints(random.nextInt(4), 0, parts.size()).mapToObj(parts::get).toList();
        headers.put(
            Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), String.join("", value));
      }
      boolean hasToken =
          headers.keys().contains("token") || headers.keys().contains("authorization");
      KVBlockingStub kv =
          at.kv().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
      assertRefused(
          hasToken ? EtcdError.INVALID_AUTH_TOKEN : EtcdError.USER_EMPTY, () -> kv.put(put("a1")));
    }
  }
}

package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthDisableRequest;
import io.cornerstone.protocol.wire.AuthDisableResponse;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthEnableResponse;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleAddResponse;
import io.cornerstone.protocol.wire.AuthRoleDeleteRequest;
import io.cornerstone.protocol.wire.AuthRoleDeleteResponse;
import io.cornerstone.protocol.wire.AuthRoleGetRequest;
import io.cornerstone.protocol.wire.AuthRoleGetResponse;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionResponse;
import io.cornerstone.protocol.wire.AuthRoleListRequest;
import io.cornerstone.protocol.wire.AuthRoleListResponse;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionResponse;
import io.cornerstone.protocol.wire.AuthStatusRequest;
import io.cornerstone.protocol.wire.AuthStatusResponse;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserAddResponse;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordResponse;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteResponse;
import io.cornerstone.protocol.wire.AuthUserGetRequest;
import io.cornerstone.protocol.wire.AuthUserGetResponse;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleResponse;
import io.cornerstone.protocol.wire.AuthUserListRequest;
import io.cornerstone.protocol.wire.AuthUserListResponse;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleResponse;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.AuthenticateResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.call.UnaryCall;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.check.KvValidation;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * gRPC service for users, roles and permissions. {@link Callers} refuses callers without permission
 * first, so they cannot make the server hash passwords.
 */
final class AuthService extends AuthGrpc.AuthImplBase {
  /** Maximum size of a key in etcd's database, which must be able to read a snapshot. */
  static final int NAME_BYTES_MAX = 32_768;

  private final MemberApi member;
  private final AdmissionCheck admission;
  private final Passwords passwords;
  private final Logins logins;

  AuthService(MemberApi member, AdmissionCheck admission, Passwords passwords) {
    this.member = member;
    this.admission = admission;
    this.passwords = passwords;
    this.logins = new Logins(member, passwords);
  }

  @Override
  public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
    change(CommandKind.AUTH_ENABLE, request, AuthEnableResponse.class, observer);
  }

  @Override
  public void authDisable(
      AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
    change(CommandKind.AUTH_DISABLE, request, AuthDisableResponse.class, observer);
  }

  @Override
  public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> observer) {
    read((access, caller) -> access.status(), observer);
  }

  @Override
  public void authenticate(
      AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
    UnaryCall.answer(
        observer,
        () -> logins.logIn(request.getName(), request.getPassword()).thenApply(this::complete));
  }

  /** Hashes the password first, since the command is written to the log. */
  @Override
  public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
    UnaryCall.answer(
        observer,
        AuthService::status,
        () -> {
          KvValidation.refuseIf(request.getName().isEmpty(), EtcdError.USER_EMPTY);
          checkName(request.getName());
          AuthUserAddRequest.Builder hashed =
              request.toBuilder().clearPassword().clearHashedPassword();
          return request.getOptions().getNoPassword()
              ? propose(CommandKind.AUTH_USER_ADD, hashed.build(), AuthUserAddResponse.class)
              : withHash(
                  request.getPassword(),
                  hash ->
                      propose(
                          CommandKind.AUTH_USER_ADD,
                          hashed.setHashedPassword(hash).build(),
                          AuthUserAddResponse.class));
        });
  }

  /** An empty password makes logins by password impossible, as in etcd. */
  @Override
  public void userChangePassword(
      AuthUserChangePasswordRequest request,
      StreamObserver<AuthUserChangePasswordResponse> observer) {
    UnaryCall.answer(
        observer,
        AuthService::status,
        () -> {
          AuthUserChangePasswordRequest.Builder hashed =
              request.toBuilder().clearPassword().clearHashedPassword();
          return request.getPassword().isEmpty()
              ? changePassword(hashed)
              : withHash(
                  request.getPassword(), hash -> changePassword(hashed.setHashedPassword(hash)));
        });
  }

  private CompletableFuture<AuthUserChangePasswordResponse> changePassword(
      AuthUserChangePasswordRequest.Builder request) {
    return propose(
        CommandKind.AUTH_USER_CHANGE_PASSWORD,
        request.build(),
        AuthUserChangePasswordResponse.class);
  }

  /** Uses the hash of a password, in base64, for the next step of the current call. */
  private <T> CompletableFuture<T> withHash(
      String password, Function<String, CompletableFuture<T>> step) {
    Context call = Context.current();
    return passwords
        .hash(password)
        .thenCompose(hash -> Callers.in(call, () -> step.apply(base64(hash))));
  }

  private static String base64(ByteString hash) {
    return Base64.getEncoder().encodeToString(hash.toByteArray());
  }

  private static Status status(Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    return cause instanceof Passwords.TooLongException
        ? Status.UNKNOWN.withDescription(cause.getMessage())
        : Statuses.of(failure);
  }

  @Override
  public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
    read((access, caller) -> access.user(request.getName(), caller), observer);
  }

  @Override
  public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
    read(AccessState::listUsers, observer);
  }

  @Override
  public void userDelete(
      AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
    change(CommandKind.AUTH_USER_DELETE, request, AuthUserDeleteResponse.class, observer);
  }

  @Override
  public void userGrantRole(
      AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
    change(CommandKind.AUTH_USER_GRANT_ROLE, request, AuthUserGrantRoleResponse.class, observer);
  }

  @Override
  public void userRevokeRole(
      AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> observer) {
    change(CommandKind.AUTH_USER_REVOKE_ROLE, request, AuthUserRevokeRoleResponse.class, observer);
  }

  @Override
  public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
    UnaryCall.answer(
        observer,
        () -> {
          checkName(request.getName());
          return propose(CommandKind.AUTH_ROLE_ADD, request, AuthRoleAddResponse.class);
        });
  }

  @Override
  public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
    read((access, caller) -> access.role(request.getRole(), caller), observer);
  }

  @Override
  public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> observer) {
    read(AccessState::listRoles, observer);
  }

  @Override
  public void roleDelete(
      AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
    change(CommandKind.AUTH_ROLE_DELETE, request, AuthRoleDeleteResponse.class, observer);
  }

  @Override
  public void roleGrantPermission(
      AuthRoleGrantPermissionRequest request,
      StreamObserver<AuthRoleGrantPermissionResponse> observer) {
    change(
        CommandKind.AUTH_ROLE_GRANT_PERMISSION,
        request,
        AuthRoleGrantPermissionResponse.class,
        observer);
  }

  @Override
  public void roleRevokePermission(
      AuthRoleRevokePermissionRequest request,
      StreamObserver<AuthRoleRevokePermissionResponse> observer) {
    change(
        CommandKind.AUTH_ROLE_REVOKE_PERMISSION,
        request,
        AuthRoleRevokePermissionResponse.class,
        observer);
  }

  private static void checkName(String name) {
    KvValidation.refuseIf(
        ByteString.copyFromUtf8(name).size() > NAME_BYTES_MAX, EtcdError.REQUEST_TOO_LARGE);
  }

  /** Answers from the state after a read index round. */
  private <T extends Message> void read(
      BiFunction<AccessState, Identity, T> query, StreamObserver<T> observer) {
    UnaryCall.answer(
        observer,
        () ->
            Callers.act(caller -> member.read(true, () -> query.apply(member.access(), caller)))
                .thenApply(this::complete));
  }

  private <T extends Message> void change(
      CommandKind kind, Message request, Class<T> type, StreamObserver<T> observer) {
    UnaryCall.answer(observer, () -> propose(kind, request, type));
  }

  private <T extends Message> CompletableFuture<T> propose(
      CommandKind kind, Message request, Class<T> type) {
    return admission
        .propose(kind, request, 0)
        .thenApply(outcome -> complete(AdmissionCheck.response(outcome, type)));
  }

  /** Adds the header, which all responses of this service have. */
  @SuppressWarnings("unchecked") // A builder builds the type that it comes from.
  private <T extends Message> T complete(T response) {
    return (T)
        response.toBuilder()
            .setField(
                Objects.requireNonNull(response.getDescriptorForType().findFieldByName("header")),
                member.header(member.currentRevision()))
            .build();
  }
}

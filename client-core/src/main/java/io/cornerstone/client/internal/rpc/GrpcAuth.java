package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.auth.AuthStatusResult;
import io.cornerstone.client.auth.NamesResult;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.auth.PermissionsResult;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.AuthWire;
import io.cornerstone.client.internal.wire.ByteStrings;
import io.cornerstone.client.internal.wire.KvWire;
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
import io.cornerstone.protocol.wire.UserAddOptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** {@link Auth} over gRPC. */
public record GrpcAuth(Transport transport, CallTimeout timeout) implements Auth {
  private static final UserAddOptions NO_PASSWORD =
      UserAddOptions.newBuilder().setNoPassword(true).build();

  private static final CallSpec<AuthEnableRequest, AuthEnableResponse, Header> AUTH_ENABLE =
      CallSpec.write(AuthGrpc.getAuthEnableMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthDisableRequest, AuthDisableResponse, Header> AUTH_DISABLE =
      CallSpec.write(AuthGrpc.getAuthDisableMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthUserAddRequest, AuthUserAddResponse, Header> USER_ADD =
      CallSpec.write(AuthGrpc.getUserAddMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthUserDeleteRequest, AuthUserDeleteResponse, Header> USER_DELETE =
      CallSpec.write(AuthGrpc.getUserDeleteMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<
          AuthUserChangePasswordRequest, AuthUserChangePasswordResponse, Header>
      USER_CHANGE_PASSWORD =
          CallSpec.write(AuthGrpc.getUserChangePasswordMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthUserGrantRoleRequest, AuthUserGrantRoleResponse, Header>
      USER_GRANT_ROLE =
          CallSpec.write(AuthGrpc.getUserGrantRoleMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthUserRevokeRoleRequest, AuthUserRevokeRoleResponse, Header>
      USER_REVOKE_ROLE =
          CallSpec.write(AuthGrpc.getUserRevokeRoleMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthRoleAddRequest, AuthRoleAddResponse, Header> ROLE_ADD =
      CallSpec.write(AuthGrpc.getRoleAddMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthRoleDeleteRequest, AuthRoleDeleteResponse, Header> ROLE_DELETE =
      CallSpec.write(AuthGrpc.getRoleDeleteMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<
          AuthRoleGrantPermissionRequest, AuthRoleGrantPermissionResponse, Header>
      ROLE_GRANT_PERMISSION =
          CallSpec.write(
              AuthGrpc.getRoleGrantPermissionMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<
          AuthRoleRevokePermissionRequest, AuthRoleRevokePermissionResponse, Header>
      ROLE_REVOKE_PERMISSION =
          CallSpec.write(
              AuthGrpc.getRoleRevokePermissionMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<AuthStatusRequest, AuthStatusResponse, AuthStatusResult>
      AUTH_STATUS = CallSpec.read(AuthGrpc.getAuthStatusMethod(), AuthWire::status);
  private static final CallSpec<AuthUserGetRequest, AuthUserGetResponse, NamesResult> USER_GET =
      CallSpec.read(
          AuthGrpc.getUserGetMethod(), a -> AuthWire.names(a.getHeader(), a.getRolesList()));
  private static final CallSpec<AuthUserListRequest, AuthUserListResponse, NamesResult> USER_LIST =
      CallSpec.read(
          AuthGrpc.getUserListMethod(), a -> AuthWire.names(a.getHeader(), a.getUsersList()));
  private static final CallSpec<AuthRoleGetRequest, AuthRoleGetResponse, PermissionsResult>
      ROLE_GET = CallSpec.read(AuthGrpc.getRoleGetMethod(), AuthWire::permissions);
  private static final CallSpec<AuthRoleListRequest, AuthRoleListResponse, NamesResult> ROLE_LIST =
      CallSpec.read(
          AuthGrpc.getRoleListMethod(), a -> AuthWire.names(a.getHeader(), a.getRolesList()));
  private static final CallSpec<AuthenticateRequest, AuthenticateResponse, String> AUTHENTICATE =
      CallSpec.read(AuthGrpc.getAuthenticateMethod(), AuthenticateResponse::getToken);

  @Override
  public CompletableFuture<Header> enable() {
    return transport.call(AUTH_ENABLE, AuthEnableRequest.getDefaultInstance(), timeout);
  }

  @Override
  public CompletableFuture<Header> disable() {
    return transport.call(AUTH_DISABLE, AuthDisableRequest.getDefaultInstance(), timeout);
  }

  @Override
  public CompletableFuture<Header> userAdd(String user, String password) {
    AuthUserAddRequest request =
        AuthUserAddRequest.newBuilder()
            .setName(requireNonNull(user, "user"))
            .setPassword(requireNonNull(password, "password"))
            .build();
    return transport.call(USER_ADD, request, timeout);
  }

  @Override
  public CompletableFuture<Header> userAddWithoutPassword(String user) {
    AuthUserAddRequest request =
        AuthUserAddRequest.newBuilder()
            .setName(requireNonNull(user, "user"))
            .setOptions(NO_PASSWORD)
            .build();
    return transport.call(USER_ADD, request, timeout);
  }

  @Override
  public CompletableFuture<Header> userDelete(String user) {
    AuthUserDeleteRequest request =
        AuthUserDeleteRequest.newBuilder().setName(requireNonNull(user, "user")).build();
    return transport.call(USER_DELETE, request, timeout);
  }

  @Override
  public CompletableFuture<Header> userChangePassword(String user, String password) {
    AuthUserChangePasswordRequest request =
        AuthUserChangePasswordRequest.newBuilder()
            .setName(requireNonNull(user, "user"))
            .setPassword(requireNonNull(password, "password"))
            .build();
    return transport.call(USER_CHANGE_PASSWORD, request, timeout);
  }

  @Override
  public CompletableFuture<Header> userGrantRole(String user, String role) {
    AuthUserGrantRoleRequest request =
        AuthUserGrantRoleRequest.newBuilder()
            .setUser(requireNonNull(user, "user"))
            .setRole(requireNonNull(role, "role"))
            .build();
    return transport.call(USER_GRANT_ROLE, request, timeout);
  }

  @Override
  public CompletableFuture<Header> userRevokeRole(String user, String role) {
    AuthUserRevokeRoleRequest request =
        AuthUserRevokeRoleRequest.newBuilder()
            .setName(requireNonNull(user, "user"))
            .setRole(requireNonNull(role, "role"))
            .build();
    return transport.call(USER_REVOKE_ROLE, request, timeout);
  }

  @Override
  public CompletableFuture<Header> roleAdd(String role) {
    AuthRoleAddRequest request =
        AuthRoleAddRequest.newBuilder().setName(requireNonNull(role, "role")).build();
    return transport.call(ROLE_ADD, request, timeout);
  }

  @Override
  public CompletableFuture<Header> roleDelete(String role) {
    AuthRoleDeleteRequest request =
        AuthRoleDeleteRequest.newBuilder().setRole(requireNonNull(role, "role")).build();
    return transport.call(ROLE_DELETE, request, timeout);
  }

  @Override
  public CompletableFuture<Header> roleGrant(String role, Permission permission) {
    AuthRoleGrantPermissionRequest request =
        AuthRoleGrantPermissionRequest.newBuilder()
            .setName(requireNonNull(role, "role"))
            .setPerm(AuthWire.permission(requireNonNull(permission, "permission")))
            .build();
    return transport.call(ROLE_GRANT_PERMISSION, request, timeout);
  }

  @Override
  public CompletableFuture<Header> roleRevoke(String role, KeyRange range) {
    AuthRoleRevokePermissionRequest request =
        AuthRoleRevokePermissionRequest.newBuilder()
            .setRole(requireNonNull(role, "role"))
            .setKey(ByteStrings.of(requireNonNull(range, "range").key()))
            .setRangeEnd(ByteStrings.of(range.rangeEnd()))
            .build();
    return transport.call(ROLE_REVOKE_PERMISSION, request, timeout);
  }

  @Override
  public CompletableFuture<AuthStatusResult> status() {
    return transport.callForIssuer(AUTH_STATUS, AuthStatusRequest.getDefaultInstance(), timeout);
  }

  @Override
  public CompletableFuture<NamesResult> userRoles(String user) {
    AuthUserGetRequest request =
        AuthUserGetRequest.newBuilder().setName(requireNonNull(user, "user")).build();
    return transport.call(USER_GET, request, timeout);
  }

  @Override
  public CompletableFuture<NamesResult> users() {
    return transport.call(USER_LIST, AuthUserListRequest.getDefaultInstance(), timeout);
  }

  @Override
  public CompletableFuture<PermissionsResult> rolePermissions(String role) {
    AuthRoleGetRequest request =
        AuthRoleGetRequest.newBuilder().setRole(requireNonNull(role, "role")).build();
    return transport.call(ROLE_GET, request, timeout);
  }

  @Override
  public CompletableFuture<NamesResult> roles() {
    return transport.call(ROLE_LIST, AuthRoleListRequest.getDefaultInstance(), timeout);
  }

  @Override
  public CompletableFuture<String> authenticate(String user, String password) {
    AuthenticateRequest request =
        AuthenticateRequest.newBuilder()
            .setName(requireNonNull(user, "user"))
            .setPassword(requireNonNull(password, "password"))
            .build();
    return transport.call(AUTHENTICATE, request, timeout);
  }

  @Override
  public Auth withTimeout(Duration timeout) {
    return new GrpcAuth(transport, CallTimeout.hard(timeout));
  }
}

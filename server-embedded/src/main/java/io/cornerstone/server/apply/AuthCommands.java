package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleDeleteRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.server.auth.AccessRegistry;
import io.cornerstone.server.auth.Login;
import io.cornerstone.server.auth.Roles;
import java.io.IOException;

/** Runs the commands that change users, roles and permissions. */
final class AuthCommands {
  private final AccessRegistry users;
  private final Roles roles;

  AuthCommands(AccessRegistry users) {
    this.users = users;
    this.roles = new Roles(users);
  }

  /** Returns the response without a header. */
  Message run(CommandKind kind, ByteString payload) {
    try {
      return switch (kind) {
        case AUTH_ENABLE -> users.enable();
        case AUTH_DISABLE -> users.disable();
        case AUTHENTICATE -> users.logIn(Login.decode(payload));
        case AUTH_USER_ADD -> users.addUser(AuthUserAddRequest.parseFrom(payload));
        case AUTH_USER_DELETE -> users.deleteUser(AuthUserDeleteRequest.parseFrom(payload));
        case AUTH_USER_CHANGE_PASSWORD ->
            users.changePassword(AuthUserChangePasswordRequest.parseFrom(payload));
        case AUTH_USER_GRANT_ROLE -> users.grantRole(AuthUserGrantRoleRequest.parseFrom(payload));
        case AUTH_USER_REVOKE_ROLE ->
            users.revokeRole(AuthUserRevokeRoleRequest.parseFrom(payload));
        case AUTH_ROLE_ADD -> roles.add(AuthRoleAddRequest.parseFrom(payload));
        case AUTH_ROLE_DELETE -> roles.delete(AuthRoleDeleteRequest.parseFrom(payload));
        case AUTH_ROLE_GRANT_PERMISSION ->
            roles.grant(AuthRoleGrantPermissionRequest.parseFrom(payload));
        case AUTH_ROLE_REVOKE_PERMISSION ->
            roles.revoke(AuthRoleRevokePermissionRequest.parseFrom(payload));
        default -> throw new IllegalArgumentException("not a command for users: " + kind);
      };
    } catch (IOException e) {
      throw new MalformedCommandException("the payload does not match the kind", e);
    }
  }
}

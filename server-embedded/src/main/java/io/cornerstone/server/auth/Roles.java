package io.cornerstone.server.auth;

import static io.cornerstone.server.auth.AccessState.ROOT;
import static io.cornerstone.server.auth.AccessState.refuseIf;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleAddResponse;
import io.cornerstone.protocol.wire.AuthRoleDeleteRequest;
import io.cornerstone.protocol.wire.AuthRoleDeleteResponse;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionResponse;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionResponse;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.Role;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Changes the roles of an {@link AccessRegistry}. Apply thread only. A refused change throws {@link
 * RefusedException} and has no effect. Responses have no header.
 */
public final class Roles {
  private static final Comparator<ByteString> KEY_ORDER =
      ByteString.unsignedLexicographicalComparator();
  private static final ByteString ENDLESS = ByteString.copyFrom(new byte[1]);

  private final AccessRegistry registry;

  public Roles(AccessRegistry registry) {
    this.registry = registry;
  }

  /** Refused with ROLE_EMPTY or ROLE_ALREADY_EXIST. */
  public AuthRoleAddResponse add(AuthRoleAddRequest request) {
    final String name = request.getName();
    refuseIf(name.isEmpty(), EtcdError.ROLE_EMPTY);
    refuseIf(registry.state().roles().containsKey(name), EtcdError.ROLE_ALREADY_EXIST);
    registry.putRole(Role.newBuilder().setName(ByteString.copyFromUtf8(name)).build());
    return AuthRoleAddResponse.getDefaultInstance();
  }

  /** Refused with ROLE_NOT_FOUND, or INVALID_AUTH_MGMT for root while access control is on. */
  public AuthRoleDeleteResponse delete(AuthRoleDeleteRequest request) {
    final String name = request.getRole();
    refuseIf(registry.state().isEnabled() && name.equals(ROOT), EtcdError.INVALID_AUTH_MGMT);
    role(name);
    registry.removeRole(name);
    return AuthRoleDeleteResponse.getDefaultInstance();
  }

  /**
   * Grants a permission, or changes the type of the one for the same range. Refused with
   * PERMISSION_NOT_GIVEN, INVALID_AUTH_MGMT if the range is empty, or ROLE_NOT_FOUND.
   */
  public AuthRoleGrantPermissionResponse grant(AuthRoleGrantPermissionRequest request) {
    refuseIf(!request.hasPerm(), EtcdError.PERMISSION_NOT_GIVEN);
    final Permission granted = request.getPerm();
    refuseIf(!isValid(granted.getKey(), granted.getRangeEnd()), EtcdError.INVALID_AUTH_MGMT);
    final Role role = role(request.getName());
    // Unlike etcd, which in some cases keeps the old type beside the new one.
    final List<Permission> permissions = new ArrayList<>(role.getKeyPermissionList());
    permissions.removeIf(old -> isFor(old, granted.getKey(), granted.getRangeEnd()));
    permissions.add(granted);
    permissions.sort(Comparator.comparing(Permission::getKey, KEY_ORDER));
    put(role, permissions);
    return AuthRoleGrantPermissionResponse.getDefaultInstance();
  }

  private static boolean isValid(ByteString key, ByteString rangeEnd) {
    return !key.isEmpty()
        && (rangeEnd.isEmpty() || rangeEnd.equals(ENDLESS) || KEY_ORDER.compare(key, rangeEnd) < 0);
  }

  /** Refused with ROLE_NOT_FOUND or PERMISSION_NOT_GRANTED. */
  public AuthRoleRevokePermissionResponse revoke(AuthRoleRevokePermissionRequest request) {
    final Role role = role(request.getRole());
    final List<Permission> permissions = new ArrayList<>(role.getKeyPermissionList());
    refuseIf(
        !permissions.removeIf(old -> isFor(old, request.getKey(), request.getRangeEnd())),
        EtcdError.PERMISSION_NOT_GRANTED);
    put(role, permissions);
    return AuthRoleRevokePermissionResponse.getDefaultInstance();
  }

  private static boolean isFor(Permission permission, ByteString key, ByteString rangeEnd) {
    return permission.getKey().equals(key) && permission.getRangeEnd().equals(rangeEnd);
  }

  private Role role(String name) {
    final Role role = registry.state().roles().get(name);
    if (role == null) {
      throw new RefusedException(EtcdError.ROLE_NOT_FOUND);
    }
    return role;
  }

  private void put(Role role, List<Permission> permissions) {
    registry.putRole(
        role.toBuilder().clearKeyPermission().addAllKeyPermission(permissions).build());
  }
}

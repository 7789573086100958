package io.cornerstone.server.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Users, roles and permissions after one entry of the log: a simple model of what the server keeps.
 * Immutable.
 *
 * @param users the roles of each user
 * @param roles the permissions of each role
 */
record AccessRules(
    boolean isEnabled,
    long revision,
    Map<String, Set<String>> users,
    Map<String, Set<Permission>> roles) {
  static final AccessRules FIRST = new AccessRules(false, 1, Map.of(), Map.of());

  /** Asks a member for what it has. */
  static AccessRules of(AccessState state) {
    final Map<String, Set<String>> users = new TreeMap<>();
    for (String user : state.listUsers(Identity.SERVER).getUsersList()) {
      users.put(user, Set.copyOf(state.user(user, Identity.SERVER).getRolesList()));
    }
    final Map<String, Set<Permission>> roles = new TreeMap<>();
    for (String role : state.listRoles(Identity.SERVER).getRolesList()) {
      roles.put(role, Set.copyOf(state.role(role, Identity.SERVER).getPermList()));
    }
    return new AccessRules(state.isEnabled(), state.revision(), users, roles);
  }

  /** Returns what is in force after a command. */
  AccessRules after(Command command) throws InvalidProtocolBufferException {
    final ByteString request = command.payload();
    if (!isAdministrator(command.identity())) {
      return this;
    }
    return switch (command.kind()) {
      case AUTH_ENABLE -> new AccessRules(true, revision, users, roles);
      case AUTH_DISABLE -> isEnabled ? new AccessRules(false, revision + 1, users, roles) : this;
      case AUTH_USER_ADD -> {
        final String name = AuthUserAddRequest.parseFrom(request).getName();
        yield users.containsKey(name) ? this : changed(with(users, name, Set.of()), roles);
      }
      case AUTH_USER_DELETE -> {
        final String name = AuthUserDeleteRequest.parseFrom(request).getName();
        yield users.containsKey(name) ? changed(without(users, name), roles) : this;
      }
      case AUTH_USER_GRANT_ROLE -> {
        final AuthUserGrantRoleRequest grant = AuthUserGrantRoleRequest.parseFrom(request);
        yield granted(grant.getUser(), grant.getRole(), true);
      }
      case AUTH_USER_REVOKE_ROLE -> {
        final AuthUserRevokeRoleRequest revocation = AuthUserRevokeRoleRequest.parseFrom(request);
        yield granted(revocation.getName(), revocation.getRole(), false);
      }
      case AUTH_ROLE_ADD -> {
        final String name = AuthRoleAddRequest.parseFrom(request).getName();
        yield roles.containsKey(name) ? this : changed(users, with(roles, name, Set.of()));
      }
      case AUTH_ROLE_GRANT_PERMISSION -> {
        final var grant = AuthRoleGrantPermissionRequest.parseFrom(request);
        final Set<Permission> permissions = others(grant.getName(), grant.getPerm());
        permissions.add(grant.getPerm());
        yield changed(users, with(roles, grant.getName(), permissions));
      }
      case AUTH_ROLE_REVOKE_PERMISSION -> {
        final var revocation = AuthRoleRevokePermissionRequest.parseFrom(request);
        final Set<Permission> left =
            others(
                revocation.getRole(),
                Permission.newBuilder()
                    .setKey(revocation.getKey())
                    .setRangeEnd(revocation.getRangeEnd())
                    .build());
        yield left.equals(roles.get(revocation.getRole()))
            ? this
            : changed(users, with(roles, revocation.getRole(), left));
      }
      default -> this;
    };
  }

  private boolean isAdministrator(Identity sender) {
    return !isEnabled
        || sender.equals(Identity.SERVER)
        || users.getOrDefault(sender.user(), Set.of()).contains("root");
  }

  private AccessRules granted(String user, String role, boolean isGranted) {
    final Set<String> before = users.get(user);
    if (before == null || before.contains(role) == isGranted) {
      return this;
    }
    final Set<String> now = new HashSet<>(before);
    if (isGranted) {
      now.add(role);
    } else {
      now.remove(role);
    }
    return changed(with(users, user, now), roles);
  }

  /** The permissions of a role for other ranges. */
  private Set<Permission> others(String role, Permission range) {
    final Set<Permission> others = new HashSet<>(roles.getOrDefault(role, Set.of()));
    others.removeIf(known ->
        known.getKey().equals(range.getKey()) && known.getRangeEnd().equals(range.getRangeEnd()));
    return others;
  }

  private AccessRules changed(
      Map<String, Set<String>> newUsers, Map<String, Set<Permission>> newRoles) {
    return new AccessRules(isEnabled, revision + 1, newUsers, newRoles);
  }

  private static <T> Map<String, T> with(Map<String, T> map, String name, T value) {
    final Map<String, T> changed = new TreeMap<>(map);
    changed.put(name, value);
    return changed;
  }

  private static <T> Map<String, T> without(Map<String, T> map, String name) {
    final Map<String, T> changed = new TreeMap<>(map);
    changed.remove(name);
    return changed;
  }

  /** Whether a caller may read or write a key. */
  boolean permits(Identity caller, String key, Permission.Type type) {
    return !isEnabled
        || (caller.authRevision() >= revision
            && users.getOrDefault(caller.user(), Set.of()).stream()
                .flatMap(role -> roles.getOrDefault(role, Set.of()).stream())
                .filter(permission ->
                    permission.getPermType() == type
                        || permission.getPermType() == Permission.Type.READWRITE)
                .anyMatch(permission -> includes(permission, key)));
  }

  private static boolean includes(Permission permission, String key) {
    final String from = permission.getKey().toStringUtf8();
    final String end = permission.getRangeEnd().toStringUtf8();
    return end.isEmpty()
        ? key.equals(from)
        : from.compareTo(key) <= 0 && (end.equals("\0") || key.compareTo(end) < 0);
  }
}

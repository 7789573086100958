package io.cornerstone.server.auth;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.Role;
import io.cornerstone.protocol.wire.User;
import io.cornerstone.server.mvcc.Engine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Users and roles in the engine. The first three buckets have the names and the content of etcd's,
 * so that snapshot files need no conversion.
 */
final class AccessStore {
  private static final String SETTINGS = "auth";
  private static final String USERS = "authUsers";
  private static final String ROLES = "authRoles";

  /** The revision of each user's credentials; see {@link Account}. etcd does not have it. */
  private static final String CREDENTIALS = "authCredentials";

  private static final ByteString ENABLED = ByteString.copyFromUtf8("authEnabled");
  private static final ByteString REVISION = ByteString.copyFromUtf8("authRevision");
  private static final ByteString ON = ByteString.copyFrom(new byte[] {1});
  private static final ByteString OFF = ByteString.copyFrom(new byte[] {0});

  /** The auth revision of a store without users. */
  private static final long REVISION_FIRST = 1;

  private final Engine engine;

  AccessStore(Engine engine) {
    this.engine = engine;
  }

  AccessState read() {
    final SortedMap<ByteString, ByteString> settings = engine.state(SETTINGS);
    final SortedMap<ByteString, ByteString> credentials = engine.state(CREDENTIALS);
    final Map<String, Role> roles = new HashMap<>();
    final Map<String, Account> accounts = new HashMap<>();
    try {
      for (ByteString value : engine.state(ROLES).values()) {
        final Role role = Role.parseFrom(value);
        roles.put(role.getName().toStringUtf8(), role);
      }
      for (ByteString value : engine.state(USERS).values()) {
        final User user = User.parseFrom(value);
        final ByteString since = credentials.get(user.getName());
        accounts.put(
            user.getName().toStringUtf8(),
            new Account(user, since == null ? 0 : decode(since), rights(user, roles)));
      }
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a user or role in the store cannot be read", e);
    }
    final ByteString revision = settings.get(REVISION);
    return new AccessState(
        ON.equals(settings.get(ENABLED)),
        revision == null ? REVISION_FIRST : Math.max(REVISION_FIRST, decode(revision)),
        accounts,
        roles);
  }

  /** Merges the permissions of a user's roles. Ignores roles that do not exist. */
  static Rights rights(User user, Map<String, Role> roles) {
    if (user.getRolesList().contains(AccessState.ROOT)) {
      return Rights.ALL;
    }
    final List<Permission> permissions = new ArrayList<>();
    for (String name : user.getRolesList()) {
      final Role role = roles.get(name);
      if (role != null) {
        permissions.addAll(role.getKeyPermissionList());
      }
    }
    return Rights.of(permissions);
  }

  void putEnabled(boolean isEnabled) {
    engine.putState(SETTINGS, ENABLED, isEnabled ? ON : OFF);
  }

  void putRevision(long revision) {
    engine.putState(SETTINGS, REVISION, encode(revision));
  }

  void put(Role role) {
    engine.putState(ROLES, role.getName(), role.toByteString());
  }

  void removeRole(String name) {
    engine.removeState(ROLES, ByteString.copyFromUtf8(name));
  }

  void put(Account account) {
    final ByteString name = account.user().getName();
    engine.putState(USERS, name, account.user().toByteString());
    engine.putState(CREDENTIALS, name, encode(account.credentialsSince()));
  }

  void removeUser(String name) {
    final ByteString key = ByteString.copyFromUtf8(name);
    engine.removeState(USERS, key);
    engine.removeState(CREDENTIALS, key);
  }

  private static ByteString encode(long number) {
    return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
  }

  private static long decode(ByteString bytes) {
    return bytes.asReadOnlyByteBuffer().getLong();
  }
}

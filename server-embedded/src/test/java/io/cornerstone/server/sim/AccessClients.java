package io.cornerstone.server.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.AuthDisableRequest;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The users anna and bert, who write and read keys at any member, and an administrator, who changes
 * their permissions all the time. Some callers use an outdated login or none.
 */
final class AccessClients {
  private static final int USERS = 4;
  private static final int KEYS = 4;
  private static final long PAUSE_NANOS_MAX = 60 * SimWorld.MILLI;
  private static final long CHANGE_PAUSE_NANOS_MAX = 400 * SimWorld.MILLI;
  private static final Permission.Type[] TYPES = {
    Permission.Type.READ, Permission.Type.WRITE, Permission.Type.READWRITE
  };

  static final Permission ALL_KEYS =
      Permission.newBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setKey(KvClient.bytes(key(0)))
          .setRangeEnd(KvClient.bytes("\0"))
          .build();

  private final SimWorld world;
  private final AccessOracle oracle;
  private final RandomGenerator random;
  private long values;
  private boolean isOver;

  AccessClients(SimWorld world, AccessOracle oracle) {
    this.world = world;
    this.oracle = oracle;
    this.random = world.random();
  }

  void start() {
    for (int i = 0; i < USERS; i++) {
      later(PAUSE_NANOS_MAX, this::use);
    }
    later(CHANGE_PAUSE_NANOS_MAX, this::administer);
  }

  void stop() {
    isOver = true;
  }

  /** Calls any running member, and continues with the next call after the answer. */
  private void later(long pauseNanosMax, Function<RunningMember, CompletableFuture<?>> call) {
    world
        .events()
        .after(
            1 + random.nextLong(pauseNanosMax),
            () -> {
              final SimMember at = world.anyRunning();
              if (isOver) {
                return;
              } else if (at == null) {
                later(pauseNanosMax, call);
                return;
              }
              final RunningMember member = Objects.requireNonNull(at.life()).member();
              var _ =
                  call.apply(member).whenComplete((answer, failure) -> later(pauseNanosMax, call));
            });
  }

  private CompletableFuture<?> use(RunningMember member) {
    final Identity caller = caller(member);
    final String key = key(random.nextInt(KEYS));
    if (random.nextBoolean()) {
      final PutRequest put =
          PutRequest.newBuilder()
              .setKey(KvClient.bytes(key))
              .setValue(KvClient.bytes("v" + values++))
              .build();
      return member.propose(CommandKind.PUT, put, caller);
    }
    return member
        .range(
            KvClient.rangeOf(key).toBuilder().setSerializable(random.nextBoolean()).build(), caller)
        .thenAccept(found -> oracle.read(caller, key, found.revision()));
  }

  private Identity caller(RunningMember member) {
    final long revision = member.access().revision();
    return switch (random.nextInt(8)) {
      case 0 -> Identity.NONE;
      case 1 -> new Identity(user(), revision - 1);
      default -> new Identity(user(), revision);
    };
  }

  private String user() {
    return random.nextBoolean() ? "anna" : "bert";
  }

  private static String key(int number) {
    return "k" + number;
  }

  private CompletableFuture<?> administer(RunningMember member) {
    final String sender = random.nextInt(8) == 0 ? user() : "root";
    // A member that is far behind may not know root, who was created at revision 2.
    final Identity caller = new Identity(sender, Math.max(2, member.access().revision()));
    final String role = random.nextBoolean() ? "r0" : "r1";
    if (!member.access().isEnabled()) {
      return send(member, caller, CommandKind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
    }
    return switch (random.nextInt(16)) {
      case 0 -> send(member, caller, CommandKind.AUTH_DISABLE, AuthDisableRequest.newBuilder());
      case 1 ->
          send(
              member,
              caller,
              CommandKind.AUTH_USER_DELETE,
              AuthUserDeleteRequest.newBuilder().setName(user()));
      case 2, 3, 4 ->
          send(
              member,
              caller,
              CommandKind.AUTH_USER_ADD,
              AuthUserAddRequest.newBuilder().setName(user()));
      case 5, 6, 7, 8 ->
          send(
              member,
              caller,
              CommandKind.AUTH_USER_GRANT_ROLE,
              AuthUserGrantRoleRequest.newBuilder().setUser(user()).setRole(role));
      case 9 ->
          send(
              member,
              caller,
              CommandKind.AUTH_USER_REVOKE_ROLE,
              AuthUserRevokeRoleRequest.newBuilder().setName(user()).setRole(role));
      case 10, 11, 12 -> {
        final Permission range = range();
        yield send(
            member,
            caller,
            CommandKind.AUTH_ROLE_REVOKE_PERMISSION,
            AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(role)
                .setKey(range.getKey())
                .setRangeEnd(range.getRangeEnd()));
      }
      default ->
          send(
              member,
              caller,
              CommandKind.AUTH_ROLE_GRANT_PERMISSION,
              AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(range()));
    };
  }

  /** One key, some keys, or all from one on. */
  private Permission range() {
    final int from = random.nextInt(KEYS);
    final ByteString end =
        switch (random.nextInt(4)) {
          case 0 -> ByteString.EMPTY;
          case 1 -> KvClient.bytes(key(from + 2));
          default -> KvClient.bytes("\0");
        };
    return Permission.newBuilder()
        .setPermType(TYPES[random.nextInt(TYPES.length)])
        .setKey(KvClient.bytes(key(from)))
        .setRangeEnd(end)
        .build();
  }

  private static CompletableFuture<?> send(
      RunningMember member, Identity caller, CommandKind kind, Message.Builder request) {
    return member.propose(kind, request.build(), caller);
  }
}

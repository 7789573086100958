package io.cornerstone.server.version;

import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.VersionRaise;
import java.util.function.ToIntFunction;

/**
 * The commands and the stored state that a program understands. Tests pass other values than {@link
 * #CURRENT} to act as a later program.
 *
 * @param version the highest cluster version that the program can run
 * @param commands the cluster version that each command needs
 */
public record Program(int version, ToIntFunction<CommandKind> commands) {
  /** The version of a new cluster, and of a program that does not tell its version. */
  public static final int FIRST = VersionRaise.FIRST;

  /** This program. Its version rises with the first release that has a new command. */
  public static final Program CURRENT = new Program(1, Program::since);

  /** Returns the cluster version that a command needs. */
  public int needs(CommandKind kind) {
    return commands.applyAsInt(kind);
  }

  /** Explains why this program cannot use {@code what}, which has a later version. */
  public String tooOldFor(String what, int needed) {
    return "%s has version %d, but this program supports only version %d: run a newer program"
        .formatted(what, needed, version);
  }

  /** Has no default, so that a new command does not compile without its version. */
  private static int since(CommandKind kind) {
    return switch (kind) {
      case PUT,
          DELETE_RANGE,
          TXN,
          COMPACT,
          LEASE_GRANT,
          LEASE_REVOKE,
          MEMBER_PUBLISH,
          MEMBER_ADD,
          MEMBER_PROMOTE,
          MEMBER_UPDATE,
          MEMBER_REMOVE,
          ALARM,
          LEASE_CHECKPOINT,
          LEARNER_ADD,
          AUTH_ENABLE,
          AUTH_DISABLE,
          AUTHENTICATE,
          AUTH_USER_ADD,
          AUTH_USER_DELETE,
          AUTH_USER_CHANGE_PASSWORD,
          AUTH_USER_GRANT_ROLE,
          AUTH_USER_REVOKE_ROLE,
          AUTH_ROLE_ADD,
          AUTH_ROLE_DELETE,
          AUTH_ROLE_GRANT_PERMISSION,
          AUTH_ROLE_REVOKE_PERMISSION ->
          1;
      case VERSION_RAISE -> 2;
    };
  }
}

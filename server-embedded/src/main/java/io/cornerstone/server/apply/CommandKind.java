package io.cornerstone.server.apply;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The type of a command. The numbers are part of the log format and must never be reused. */
public enum CommandKind {
  PUT(1),
  DELETE_RANGE(2),
  TXN(3),
  COMPACT(4),
  LEASE_GRANT(5),
  LEASE_REVOKE(6),
  /** Publishes a member's name and client URLs; the payload is a Member message. */
  MEMBER_PUBLISH(7),
  /** The payload is a Member message with id, peer URLs and the learner flag. */
  MEMBER_ADD(8),
  MEMBER_PROMOTE(9),
  MEMBER_UPDATE(10),
  MEMBER_REMOVE(11),
  /** Lists, activates or deactivates alarms. */
  ALARM(12),
  /** Remaining lease TTLs reported by the leader; the payload is a LeaseCheckpointRequest. */
  LEASE_CHECKPOINT(13),
  /**
   * Adds a learner. The payload is the maximum number of learners (varint) followed by the payload
   * of {@link #MEMBER_ADD}. The proposer's limit travels with the command, so that all members
   * reach the same result.
   */
  LEARNER_ADD(14),
  AUTH_ENABLE(15),
  AUTH_DISABLE(16),
  /** Makes a token valid; the payload is a {@link io.cornerstone.server.auth.Login}. */
  AUTHENTICATE(17),
  AUTH_USER_ADD(18),
  AUTH_USER_DELETE(19),
  AUTH_USER_CHANGE_PASSWORD(20),
  AUTH_USER_GRANT_ROLE(21),
  AUTH_USER_REVOKE_ROLE(22),
  AUTH_ROLE_ADD(23),
  AUTH_ROLE_DELETE(24),
  AUTH_ROLE_GRANT_PERMISSION(25),
  AUTH_ROLE_REVOKE_PERMISSION(26),
  /**
   * Raises the cluster version; the payload is a {@link VersionRaise}. It depends on the members,
   * so it is ordered with their changes.
   */
  VERSION_RAISE(27);

  private static final CommandKind[] ALL = values();

  private final int number;
  private final String operation;

  CommandKind(int number) {
    this.number = number;
    this.operation =
        Arrays.stream(name().split("_"))
            .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());
  }

  public int number() {
    return number;
  }

  /** The name used in metrics, for example {@code Put} or {@code LeaseGrant}. */
  public String operation() {
    return operation;
  }

  /** Whether the command is a configuration change and must be proposed as one. */
  public boolean isConfig() {
    return switch (this) {
      case MEMBER_ADD, LEARNER_ADD, MEMBER_PROMOTE, MEMBER_UPDATE, MEMBER_REMOVE, VERSION_RAISE ->
          true;
      default -> false;
    };
  }

  /** The kind with this number; empty if this version does not know it. */
  public static Optional<CommandKind> forNumber(int number) {
    for (CommandKind kind : ALL) {
      if (kind.number == number) {
        return Optional.of(kind);
      }
    }
    return Optional.empty();
  }
}

package io.cornerstone.cli.flags;

/**
 * How the server treats a flag that is set.
 *
 * @param kind the treatment
 * @param note why the flag has no effect or is rejected; for a deprecated name, the new name;
 *     otherwise empty
 */
public record FlagState(Kind kind, String note) {
  static final FlagState WORKS = new FlagState(Kind.WORKS, "");

  /** Flags of etcd 2, which etcd still accepts and ignores. */
  public static final FlagState FORGOTTEN = new FlagState(Kind.FORGOTTEN, "");

  public enum Kind {
    WORKS,
    ACCEPTED,
    REFUSED,
    OLD_NAME,
    FORGOTTEN
  }

  /** Accepts every valid value and ignores it. */
  static FlagState accepted(String why) {
    return new FlagState(Kind.ACCEPTED, why);
  }

  /** Accepts only the default value, so that an unsupported setting is not ignored silently. */
  static FlagState refused(String why) {
    return new FlagState(Kind.REFUSED, why);
  }

  /** Treats the flag as a deprecated name of {@code newName}. */
  static FlagState oldNameOf(String newName) {
    return new FlagState(Kind.OLD_NAME, newName);
  }
}

package io.cornerstone.cli.flags;

/**
 * Declares the flags of one group. Each method returns the new flag, which is the key to its value
 * in {@link FlagValues}.
 */
public record FlagGroup(FlagTable table, Flag.Group group) {
  /** Declares a flag that works. */
  public <T> Flag<T> works(String name, FlagType<T> type, String defaultText, String help) {
    return table.add(new Flag<>(name, group, type, defaultText, help));
  }

  /** Declares a flag that is accepted and has no effect. */
  public <T> Flag<T> accepts(
      String name, FlagType<T> type, String defaultText, String help, String why) {
    return table.add(new Flag<>(name, group, type, defaultText, help, FlagState.accepted(why)));
  }

  /** Declares a flag that accepts only its default value. */
  public <T> Flag<T> refuses(
      String name, FlagType<T> type, String defaultText, String help, String why) {
    return table.add(new Flag<>(name, group, type, defaultText, help, FlagState.refused(why)));
  }
}

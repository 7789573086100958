package io.cornerstone.cli.flags;

import io.cornerstone.cli.flags.FlagState.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The checked values of the command line, the environment or a configuration file. A flag that is
 * not set has its default.
 *
 * @param given values by flag name; deprecated names are already replaced
 * @param warnings messages to log as soon as the log is started
 * @param isFromFile whether the values come from a configuration file
 * @param ignored the unchecked flags and variables beside a configuration file, by flag name
 */
public record FlagValues(
    Map<String, Given> given,
    List<String> warnings,
    boolean isFromFile,
    Map<String, Given> ignored) {
  public FlagValues(Map<String, Given> given, List<String> warnings, boolean isFromFile) {
    this(given, warnings, isFromFile, Map.of());
  }

  /**
   * A value that was set.
   *
   * @param text value as written by the user
   * @param source flag, variable or key that set the value, for messages
   */
  public record Given(String text, String source) {}

  /**
   * Replaces deprecated names and checks the state of each flag.
   *
   * @param raw values by the name under which they were set
   * @param earlier warnings so far
   * @throws BadUsageException if a flag is set by both its deprecated and its new name, or is not
   *     supported
   */
  static FlagValues settle(
      FlagTable table, Map<String, Given> raw, List<String> earlier, boolean isFromFile) {
    List<String> warnings = new ArrayList<>(earlier);
    Map<String, Given> given = new LinkedHashMap<>();
    for (Flag<?> flag : table.all()) {
      Given value = raw.get(flag.name());
      if (value == null) {
        continue;
      }
      if (flag.state().kind() == Kind.FORGOTTEN) {
        warnings.add(value.source() + " is no longer supported: ignored");
      } else if (flag.state().kind() == Kind.OLD_NAME) {
        String newName = flag.state().note();
        rejectBoth(flag.name(), newName, raw);
        warnings.add(value.source() + " is deprecated, use --" + newName);
        given.put(newName, value);
      } else {
        given.put(flag.name(), value);
      }
    }
    given.forEach((name, value) -> checkState(table, name, value, warnings));
    return new FlagValues(Map.copyOf(given), List.copyOf(warnings), isFromFile);
  }

  private static void rejectBoth(String oldName, String newName, Map<String, Given> raw) {
    if (raw.containsKey(newName)) {
      throw new BadUsageException(
          "both --" + oldName + " and --" + newName + " are set, use --" + newName + " alone");
    }
  }

  private static void checkState(FlagTable table, String name, Given value, List<String> warnings) {
    Flag<?> flag = table.find(name);
    if (flag == null || flag.isDefault(value.text(), value.source())) {
      return;
    }
    FlagState state = flag.state();
    if (state.kind() == Kind.REFUSED) {
      throw new BadUsageException(value.source() + " is not supported: " + state.note());
    } else if (state.kind() == Kind.ACCEPTED) {
      warnings.add(value.source() + " has no effect: " + state.note());
    }
  }

  public boolean isGiven(Flag<?> flag) {
    return given.containsKey(flag.name());
  }

  /** Returns the value. Each call parses it again, which is cheap and needs no cast. */
  public <T> T get(Flag<T> flag) {
    Given value = given.get(flag.name());
    return value == null
        ? flag.parse(flag.defaultText(), "the default of --" + flag.name())
        : flag.parse(value.text(), value.source());
  }

  /** Returns the source of a value, or else its name in the form of the other values. */
  public String name(Flag<?> flag) {
    return name(flag.name());
  }

  /**
   * Like {@link #name(Flag)}.
   *
   * @param setting the name of a flag, which may be followed by {@code =} and a value
   */
  public String name(String setting) {
    int equals = setting.indexOf('=');
    if (equals >= 0) {
      return name(setting.substring(0, equals))
          + (isFromFile ? " set to " : "=")
          + setting.substring(equals + 1);
    }
    Given set = given.get(setting);
    if (set != null) {
      return set.source();
    } else if (isFromFile) {
      return "key '" + ConfigSections.keyOf(setting) + "'";
    }
    boolean hasFlags =
        given.values().stream().anyMatch(value -> value.source().startsWith("flag "));
    return hasFlags || given.isEmpty()
        ? "flag --" + setting
        : "environment variable " + Flag.variableOf(setting);
  }

  /** Returns the flag, variable or key that set the value, for messages. */
  public String source(Flag<?> flag) {
    Given value = given.get(flag.name());
    return value == null ? "the default of --" + flag.name() : value.source();
  }
}

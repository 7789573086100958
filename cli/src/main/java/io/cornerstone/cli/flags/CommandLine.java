package io.cornerstone.cli.flags;

import io.cornerstone.internal.text.Typed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Parses arguments and environment against a table of flags, by the rules of Go's flag package:
 * {@code -f v}, {@code --f v}, {@code -f=v} and {@code --f=v}; a switch without a value is true;
 * the last of repeated flags counts; {@code --} ends the flags. A flag and its environment variable
 * must not have different texts; an empty variable counts as unset. If a configuration file is
 * given, all other flags and variables only appear in {@link FlagValues#ignored}.
 */
public final class CommandLine {
  private static final String VERSION_VARIABLE = "ETCD_VERSION";
  private static final String FILE_FLAG = "config-file";
  private static final String FILE_VARIABLE = "ETCD_CONFIG_FILE";

  /** An etcd variable that has no meaning here; ignored without a warning. */
  private static final String SILENT_VARIABLE = "ETCD_UNSUPPORTED_ARCH";

  private final FlagTable table;
  private final Map<String, FlagValues.Given> given = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();

  private CommandLine(FlagTable table) {
    this.table = table;
  }

  /**
   * Parses and checks all values. With {@code --help} or {@code --version}, environment and
   * configuration file are not read.
   *
   * @throws BadUsageException if a flag is unknown or a value is not allowed
   */
  public static FlagValues read(
      FlagTable table, List<String> arguments, Map<String, String> environment) {
    CommandLine line = new CommandLine(table);
    line.readArguments(arguments);
    if (line.isOn("help") || line.isOn("version")) {
      return new FlagValues(Map.copyOf(line.given), List.of(), false);
    }
    String file = line.configFile(environment);
    if (!file.isEmpty()) {
      FlagValues values = ConfigFile.read(table, file);
      return new FlagValues(values.given(), values.warnings(), true, line.ignored(environment));
    }
    line.readEnvironment(new TreeMap<>(environment));
    return FlagValues.settle(table, line.given, line.warnings, false);
  }

  /** Returns an unknown argument for an error. The value of a misspelled flag may be a password. */
  public static String withoutValue(String argument) {
    return argument.startsWith("-") ? argument.split("=", 2)[0] : argument;
  }

  private void readArguments(List<String> arguments) {
    int next = 0;
    while (next < arguments.size() && !isOn("help")) {
      String argument = arguments.get(next++);
      if (!argument.startsWith("-") || argument.equals("-") || argument.equals("--")) {
        rejectPositional(argument, arguments.subList(next, arguments.size()));
        return;
      }
      String body = argument.substring(argument.startsWith("--") ? 2 : 1);
      int equals = body.indexOf('=');
      Flag<?> flag = known(equals < 0 ? body : body.substring(0, equals), argument);
      if (equals >= 0) {
        give(flag, body.substring(equals + 1));
      } else if (flag.type().isSwitch()) {
        give(flag, "true");
      } else if (next < arguments.size()) {
        give(flag, arguments.get(next++));
      } else {
        throw BadUsageException.unreadable("flag needs an argument: --" + flag.name());
      }
    }
  }

  private void rejectPositional(String argument, List<String> rest) {
    String first =
        argument.equals("--") ? String.join("", rest.stream().limit(1).toList()) : argument;
    if (first.isEmpty()) {
      return;
    }
    if (lacksPassword("user", "password-file")
        || lacksPassword("discovery-user", "discovery-password")) {
      throw new BadUsageException(
          "an argument is not a valid flag. It is not shown, since it may be the user's password."
              + " See '--help'.");
    }
    throw new BadUsageException("'" + withoutValue(first) + "' is not a valid flag. See '--help'.");
  }

  private boolean lacksPassword(String userFlag, String passwordFlag) {
    FlagValues.Given user = given.get(userFlag);
    return user != null && !user.text().contains(":") && !given.containsKey(passwordFlag);
  }

  private Flag<?> known(String name, String argument) {
    Flag<?> flag = table.find(name.equals("h") ? "help" : name);
    if (flag == null) {
      throw BadUsageException.unreadable(
          "flag provided but not defined: "
              + withoutValue(argument)
              + ". See '--help' for the flags.");
    }
    return flag;
  }

  private void give(Flag<?> flag, String text) {
    flag.parseArgument(text);
    given.put(flag.name(), new FlagValues.Given(text, "flag --" + flag.name()));
  }

  private boolean isOn(String name) {
    FlagValues.Given value = given.get(name);
    return value != null && FlagType.SWITCH.parser().parse(value.text());
  }

  /** Returns the path of the configuration file; empty if none is given. */
  private String configFile(Map<String, String> environment) {
    if (table.find(FILE_FLAG) == null) {
      return "";
    }
    FlagValues.Given value = given.get(FILE_FLAG);
    return value != null && !value.text().isEmpty()
        ? value.text()
        : Typed.value(environment.getOrDefault(FILE_VARIABLE, ""));
  }

  private Map<String, FlagValues.Given> ignored(Map<String, String> environment) {
    Map<String, FlagValues.Given> ignored = new HashMap<>(given);
    for (Flag<?> flag : table.all()) {
      String text = Typed.withoutReturn(environment.getOrDefault(flag.variable(), ""));
      if (!text.isEmpty()) {
        ignored.putIfAbsent(
            flag.name(), new FlagValues.Given(text, "environment variable " + flag.variable()));
      }
    }
    return Map.copyOf(ignored);
  }

  private void readEnvironment(Map<String, String> environment) {
    Map<String, Flag<?>> byVariable = new HashMap<>();
    for (Flag<?> flag : table.all()) {
      if (!flag.name().equals("help")) {
        byVariable.put(flag.variable(), flag);
      }
    }
    environment.forEach((variable, text) -> {
      if (variable.startsWith("ETCD_") && !variable.equals(SILENT_VARIABLE)) {
        readVariable(byVariable, variable, Typed.withoutReturn(text));
      }
    });
  }

  private void readVariable(Map<String, Flag<?>> byVariable, String variable, String text) {
    Flag<?> flag = byVariable.get(variable);
    if (variable.equals(VERSION_VARIABLE)) {
      warnings.add("environment variable ETCD_VERSION cannot be set: ignored");
    } else if (flag == null) {
      // The value is not logged: it may be the password of another program.
      warnings.add("unrecognized environment variable " + variable);
    } else if (!text.isEmpty()) {
      giveByVariable(flag, text);
    }
  }

  private void giveByVariable(Flag<?> flag, String text) {
    FlagValues.Given argument = given.get(flag.name());
    if (argument == null) {
      String source = "environment variable " + flag.variable();
      flag.parse(text, source);
      given.put(flag.name(), new FlagValues.Given(text, source));
    } else if (!argument.text().equals(text)) {
      throw new BadUsageException(
          "conflicting environment variable \""
              + flag.variable()
              + "\" is shadowed by corresponding command-line flag"
              + " (either unset environment variable or disable flag)");
    }
  }
}

package io.cornerstone.cli.ctl;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Moves options behind the subcommand that declares them. etcdctl accepts {@code endpoint --cluster
 * health}, but picocli only knows the options of the commands that it has already read.
 */
final class EarlyOptions {
  private EarlyOptions() {}

  /** Returns the arguments unchanged if they name no command, so that the parser reports that. */
  static List<String> moved(CommandLine root, List<String> arguments) {
    List<String> ordered = new ArrayList<>();
    List<String> early = new ArrayList<>();
    CommandLine at = root;
    int next = 0;
    while (!at.getSubcommands().isEmpty()) {
      if (next == arguments.size()) {
        return arguments;
      }
      String word = arguments.get(next++);
      CommandLine subcommand = at.getSubcommands().get(word);
      if (subcommand != null) {
        ordered.add(word);
        at = subcommand;
      } else if (word.startsWith("-") && word.length() > 1) {
        List<String> target = at.getCommandSpec().findOption(name(word)) == null ? early : ordered;
        target.add(word);
        if (next < arguments.size() && takesValue(at, word, arguments.get(next))) {
          target.add(arguments.get(next++));
        }
      } else {
        return arguments;
      }
    }
    ordered.addAll(early);
    ordered.addAll(arguments.subList(next, arguments.size()));
    return ordered;
  }

  /** Returns the name in {@code --rev=7} or {@code -wjson}. */
  private static String name(String option) {
    return option.startsWith("--") ? option.split("=", 2)[0] : option.substring(0, 2);
  }

  private static boolean takesValue(CommandLine at, String option, String following) {
    if (!option.equals(name(option))) {
      return false;
    }
    OptionSpec known = at.getCommandSpec().findOption(option);
    if (known != null) {
      return !known.typeInfo().isBoolean();
    }
    // The meaning depends on the command: --prefix is a switch of get, and a text of make-mirror.
    CommandLine named = at.getSubcommands().get(following);
    return named == null
        ? !(following.startsWith("-") && isSwitch(at, option))
        : !isSwitch(named, option);
  }

  /** Whether the command, or one below it, has this option and takes no value for it. */
  private static boolean isSwitch(CommandLine command, String option) {
    OptionSpec known = command.getCommandSpec().findOption(option);
    return known == null
        ? command.getSubcommands().values().stream().anyMatch(below -> isSwitch(below, option))
        : known.typeInfo().isBoolean();
  }
}

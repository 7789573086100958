package io.cornerstone.cli.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command line split into flags and operands, which may come in any order.
 *
 * @param flags flags and their values, in the form that {@link CommandLine} parses
 */
public record Operands(List<String> flags, List<String> operands) {
  /** Short flags, as in etcdctl. */
  private static final Map<String, String> SHORT = Map.of("-w", "--write-out");

  public static Operands split(FlagTable table, List<String> arguments) {
    List<String> flags = new ArrayList<>();
    List<String> operands = new ArrayList<>();
    int next = 0;
    while (next < arguments.size()) {
      String argument = arguments.get(next++);
      if (!argument.startsWith("-") || argument.equals("-")) {
        operands.add(argument);
        continue;
      }
      int equals = argument.indexOf('=');
      String name = equals < 0 ? argument : argument.substring(0, equals);
      String full = SHORT.getOrDefault(name, name);
      flags.add(full + (equals < 0 ? "" : argument.substring(equals)));
      Flag<?> flag = table.find(full.replaceFirst("^--?", ""));
      boolean takesNext = equals < 0 && flag != null && !flag.type().isSwitch();
      if (takesNext && next < arguments.size()) {
        flags.add(arguments.get(next++));
      }
    }
    return new Operands(flags, operands);
  }

  /**
   * Moves the name of a subcommand in front of the flags that precede it: {@code -w json status
   * FILE} becomes {@code status -w json FILE}. Changes nothing if one of those flags is unknown.
   *
   * @param tables the flags of all subcommands
   */
  public static List<String> commandFirst(List<String> arguments, List<FlagTable> tables) {
    int next = 0;
    while (next < arguments.size() && arguments.get(next).startsWith("-")) {
      String[] parts = arguments.get(next).split("=", 2);
      String name = SHORT.getOrDefault(parts[0], parts[0]).replaceFirst("^--?", "");
      Optional<FlagTable> owner =
          tables.stream().filter(table -> table.find(name) != null).findFirst();
      Flag<?> flag = owner.isPresent() ? owner.get().find(name) : null;
      if (flag == null) {
        return arguments;
      }
      next += parts.length == 2 || flag.type().isSwitch() ? 1 : 2;
    }
    List<String> moved = new ArrayList<>(arguments);
    if (next < moved.size()) {
      moved.add(0, moved.remove(next));
    }
    return moved;
  }

  /**
   * Returns the operand of a command that takes exactly one.
   *
   * @throws BadUsageException if there is not exactly one
   */
  public String onlyOne(String what) {
    if (operands.size() != 1) {
      throw new BadUsageException(
          "expected one argument, " + what + ", but found " + operands.size());
    }
    return operands.get(0);
  }
}

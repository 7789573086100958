package io.cornerstone.cli.ctl;

import static io.cornerstone.cli.flags.CommandLine.withoutValue;

import com.google.common.base.Throwables;
import io.cornerstone.cli.ctl.command.CommandTree;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.ctl.run.GlobalOptions;
import io.cornerstone.internal.net.UrlLogins;
import io.cornerstone.internal.text.TokenText;
import io.cornerstone.internal.text.Typed;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The control command, compatible with etcdctl in its commands, options, variables, output and exit
 * codes. Uses only the public API of the client.
 */
public final class Ctl {
  private static final String VARIABLE_PREFIX = "ETCDCTL_";

  private final Console console;
  private final StrayPassword stray;

  private Ctl(Console console, List<String> arguments) {
    this.console = console;
    int dashes = arguments.indexOf("--");
    this.stray = StrayPassword.in(dashes < 0 ? arguments : arguments.subList(0, dashes));
  }

  /**
   * Runs a command and returns its exit code. Does not exit the JVM.
   *
   * @param arguments the command with its options and operands
   */
  public static int run(List<String> arguments, Console console) {
    return new Ctl(console, arguments).run(arguments);
  }

  private int run(List<String> arguments) {
    int dashes = arguments.indexOf("--");
    List<String> tail = dashes < 0 ? List.of() : arguments.subList(dashes + 1, arguments.size());
    List<String> head = dashes < 0 ? arguments : arguments.subList(0, dashes);
    if (dashes >= 0 && tail.isEmpty() && head.contains("watch")) {
      return fail(
          Failure.arguments("bad number of arguments (found separator --, but no commands)"));
    }
    GlobalOptions options = new GlobalOptions();
    try (Context context = new Context(console, options, tail)) {
      return runCommand(context, head);
    } catch (RuntimeException e) {
      if (options.isDebug()) {
        console.err().print(withoutSecrets(Throwables.getStackTraceAsString(e)));
      }
      return fail(unexpected(e));
    } finally {
      console.out().flush();
      console.err().flush();
    }
  }

  private int runCommand(Context context, List<String> arguments) {
    try {
      return execute(tree(context, arguments), helpLast(arguments));
    } catch (Failure e) {
      int exitCode = fail(e);
      context.quorumHint().ifPresent(console.err()::println);
      return exitCode;
    }
  }

  /** The client refuses an argument that a command has passed on, or a number overflows. */
  private static Failure unexpected(RuntimeException thrown) {
    if (thrown instanceof ArithmeticException) {
      return Failure.arguments("a number is out of range");
    }
    return thrown instanceof IllegalArgumentException
        ? Failure.arguments(String.valueOf(thrown.getMessage()))
        : new Failure(Failure.ERROR, thrown.toString());
  }

  private CommandLine tree(Context context, List<String> arguments) {
    CommandLine tree = CommandTree.of(context, arguments);
    tree.setOut(new PrintWriter(console.out(), true, StandardCharsets.UTF_8));
    tree.setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8));
    readVariables(tree, List.copyOf(tree.getCommandSpec().options()), console);
    return tree;
  }

  /** Takes the defaults of the given options from their variables {@code ETCDCTL_NAME}. */
  public static void readVariables(CommandLine line, List<OptionSpec> options, Console console) {
    Ctl ctl = new Ctl(console, List.of());
    line.setDefaultValueProvider(argument ->
        argument instanceof OptionSpec option && options.contains(option)
            ? ctl.variable(option)
            : null);
  }

  /** Converts {@code help get} to {@code get --help}. */
  private static List<String> helpLast(List<String> arguments) {
    if (arguments.isEmpty() || !arguments.get(0).equals("help")) {
      return arguments;
    }
    List<String> moved = new ArrayList<>(arguments.subList(1, arguments.size()));
    moved.add("--help");
    return moved;
  }

  private int execute(CommandLine tree, List<String> arguments) {
    ParseResult parsed;
    try {
      parsed = tree.parseArgs(EarlyOptions.moved(tree, arguments).toArray(String[]::new));
    } catch (ParameterException e) {
      return failUsage(e);
    }
    ParseResult last = parsed;
    refuseTwice(parsed, tree);
    while (last.hasSubcommand()) {
      last = last.subcommand();
      refuseTwice(last, tree);
    }
    CommandLine chosen = last.commandSpec().commandLine();
    if (last.isUsageHelpRequested()) {
      chosen.usage(tree.getOut());
      return 0;
    }
    return call(last.commandSpec().userObject());
  }

  private static int call(Object command) {
    if (command instanceof Callable<?> callable) {
      try {
        return (Integer) callable.call();
      } catch (RuntimeException e) {
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException("unexpected checked exception", e);
      }
    }
    ((Runnable) command).run();
    return 0;
  }

  /** Rejects an option that is also set by its variable, as etcdctl does. */
  private void refuseTwice(ParseResult parsed, CommandLine tree) {
    for (OptionSpec option : tree.getCommandSpec().options()) {
      if (parsed.hasMatchedOption(option.longestName()) && variable(option) != null) {
        throw new Failure(
            Failure.ERROR,
            "conflicting environment variable \"%s\" is shadowed by corresponding command-line flag"
                    .formatted(variableName(option))
                + " (either unset environment variable or disable flag)");
      }
    }
  }

  private @Nullable String variable(OptionSpec option) {
    String given = console.environment().getOrDefault(variableName(option), "");
    String value =
        switch (option.longestName()) {
          case "--password" -> Typed.withoutReturn(given);
          case "--user" -> Typed.login(given);
          default -> Typed.value(given);
        };
    return value.isEmpty() ? null : value;
  }

  private static String variableName(OptionSpec option) {
    String name = option.longestName().replaceFirst("^--?", "");
    return VARIABLE_PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private int failUsage(ParameterException e) {
    if (e.getCause() instanceof Failure failure) {
      return fail(failure);
    }
    CommandLine at = e.getCommandLine();
    printError(
        e instanceof UnmatchedArgumentException unmatched
            ? unknown(unmatched)
            : String.valueOf(e.getMessage()));
    console.remark("Run '" + name(at) + " --help' for usage.");
    return Failure.ERROR;
  }

  private String unknown(UnmatchedArgumentException e) {
    String command = name(e.getCommandLine());
    for (String offline : List.of("restore", "status")) {
      if (command.equals("ctl snapshot") && e.getUnmatched().contains(offline)) {
        return "unknown command \"%1$s\" for \"ctl snapshot\"; use \"cornerstone utl snapshot %1$s\""
            .formatted(offline);
      }
    }
    String first = e.getUnmatched().get(0);
    if (stray.mayBe(first)) {
      return "unknown argument for \"%s\" (%s)".formatted(command, StrayPassword.REASON);
    }
    return e.isUnknownOption()
        ? "unknown flag: " + withoutValue(first)
        : "unknown command \"%s\" for \"%s\"".formatted(first, command);
  }

  private void printError(String text) {
    console.remark("Error: " + withoutSecrets(text));
  }

  private static String withoutSecrets(String text) {
    return UrlLogins.hide(TokenText.hide(text));
  }

  private static String name(CommandLine line) {
    return line.getCommandSpec().qualifiedName(" ");
  }

  private int fail(Failure failure) {
    if (!failure.text().isEmpty()) {
      printError(stray.hide(failure.text()));
    }
    return failure.exitCode();
  }
}

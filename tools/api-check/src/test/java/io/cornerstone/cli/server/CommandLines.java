package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.console.ConsoleCommand;
import io.cornerstone.cli.ctl.command.CommandTree;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.GlobalOptions;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagState;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.compatibility.Listing;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lists the commands and flags of the program. In its package, to run it without an exit. */
public final class CommandLines {
  private static final String COMMAND = "command";

  /** In a help text: a subcommand, the heading of its flags, or a flag with its description. */
  private static final Pattern HELP =
      Pattern.compile(
          "(?m)^  (?<command>[a-z][a-z-]*(?: [a-z][a-z-]*)*)|^Flags of (?<heading>.+):|^  (?<flag>--\\S+) .*\\n(?<description>.*)");

  private CommandLines() {}

  /** Returns a section for each command. */
  public static Listing list() {
    Listing listing = new Listing();
    // Not from the help text, which leaves out the flags of etcd 2.
    for (Flag<?> flag : ServerFlags.table().all()) {
      listing.add("server", "--" + flag.name(), restriction(flag.state().kind()));
    }
    addHelp("gateway", "gateway start", listing);
    addHelp("grpc-proxy", "grpc-proxy start", listing);
    addHelp("utl", "utl", listing);
    addHelp("snapshot", "snapshot", listing);
    Console console = Console.of(InputStream.nullInputStream(), System.out, System.err, Map.of());
    try (Context context = new Context(console, new GlobalOptions(), List.of())) {
      addCtl("ctl", CommandTree.of(context).getCommandSpec(), listing);
    }
    addCtl("console", ConsoleCommand.spec(), listing);
    return listing;
  }

  private static String restriction(FlagState.Kind kind) {
    return switch (kind) {
      case ACCEPTED, FORGOTTEN -> "ignored";
      case REFUSED -> Listing.REFUSED;
      default -> "";
    };
  }

  private static void addHelp(String command, String firstSection, Listing listing) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, UTF_8);
    assertThat(Main.run(List.of(command, "--help"), Map.of(), out, System.err))
        .as("exit code of %s --help", command)
        .isZero();
    String section = firstSection;
    for (Matcher part = HELP.matcher(text.toString(UTF_8)); part.find(); ) {
      if (part.group("command") != null) {
        listing.add(part.group("command"), COMMAND);
      } else if (part.group("heading") != null) {
        section = command + " " + part.group("heading");
      } else {
        String description = part.group("description");
        String ignored = description.contains("(No effect:") ? "ignored" : "";
        listing.add(
            section,
            part.group("flag"),
            description.contains("(Not supported:") ? Listing.REFUSED : ignored);
      }
    }
  }

  private static void addCtl(String name, CommandSpec command, Listing listing) {
    listing.add(name, COMMAND);
    for (OptionSpec option : command.options()) {
      if (!option.inherited()) {
        String value = option.arity().min() > 0 ? " VALUE" : "";
        Stream.of(option.names()).forEach(flag -> listing.add(name, flag + value));
      }
    }
    command
        .subcommands()
        .forEach((word, below) -> addCtl(name + " " + word, below.getCommandSpec(), listing));
  }
}

package io.cornerstone.cli.server;

import io.cornerstone.cli.console.ConsoleCommand;
import io.cornerstone.cli.ctl.CtlProcess;
import io.cornerstone.cli.ctl.RawArguments;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.HelpText;
import io.cornerstone.cli.flags.VersionText;
import io.cornerstone.cli.gateway.command.GatewayCommand;
import io.cornerstone.cli.log.LogSettings;
import io.cornerstone.cli.proxy.command.ProxyCommand;
import io.cornerstone.cli.settings.LogSetup;
import io.cornerstone.cli.settings.OtherFlags;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.cli.utl.SnapshotCommand;
import io.cornerstone.cli.utl.UtlCommand;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.protocol.library.LibraryCheck;
import io.cornerstone.server.ServerConfig;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Main class of the executable jar: runs one member with etcd's flags and environment variables.
 * The first argument can select another command: {@code ctl} is the client; {@code console} serves
 * pages for a browser; {@code utl} and its part {@code snapshot} work offline on data directories
 * and snapshot files; {@code recover} mends a self-forming cluster; {@code prepare}, used by the
 * launcher, creates the class-data archive, and runs {@code rehearse} in a child process for it.
 *
 * <p>Exit codes: 0 after {@code SIGTERM}, {@code SIGINT}, {@code --version} or {@code --help}; 1 if
 * the member cannot start or fails, or if a flag, variable or configuration value is not allowed; 2
 * if the command line cannot be parsed. Errors are one line on standard error.
 */
public final class Main {

  private Main() {}

  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT); // Scripts read the output, so its digits are always ASCII.
    JvmDefaults.configureNetwork();
    if (arguments.length > 0 && List.of("gateway", "grpc-proxy").contains(arguments[0])) {
      JvmDefaults.shortenNameCache();
    }
    if (arguments.length > 0 && arguments[0].equals("ctl")) {
      LogSetup.apply(LogSetup.CLIENT, System.out, System.err);
      CtlProcess.main(List.of(arguments).subList(1, arguments.length));
    }
    if (arguments.length > 0 && arguments[0].equals("console")) {
      LogSetup.apply(LogSetup.CLIENT, System.out, System.err);
      ConsoleCommand.configureProcess();
      CtlProcess.main(List.of(arguments).subList(1, arguments.length), ConsoleCommand::run);
    }
    int exitCode;
    try {
      List<String> words = RawArguments.repaired(List.of(arguments));
      exitCode = run(words, RawArguments.environment(), System.out, System.err);
    } catch (Failure e) {
      System.err.println("cornerstone-server: " + e.text());
      exitCode = ExitCode.USAGE;
    } catch (LinkageError e) { // The offline tools start neither a client nor a server.
      System.err.println("cornerstone-server: " + LibraryCheck.problem().orElseThrow(() -> e));
      exitCode = ExitCode.FAILED;
    }
    System.out.flush();
    System.exit(exitCode);
  }

  /** Runs a command and returns the exit code; for a member, blocks until it has stopped. */
  static int run(
      List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
    if (!arguments.isEmpty()) {
      switch (arguments.get(0)) {
        case "snapshot" -> {
          LogSetup.apply(LogSetup.TOOL, out, err);
          return SnapshotCommand.run(arguments.subList(1, arguments.size()), out, err);
        }
        case "utl" -> {
          LogSetup.apply(LogSetup.TOOL, out, err);
          return UtlCommand.run(arguments.subList(1, arguments.size()), out, err);
        }
        case "gateway" -> {
          return GatewayCommand.run(arguments.subList(1, arguments.size()), out, err);
        }
        case "grpc-proxy" -> {
          return ProxyCommand.run(arguments.subList(1, arguments.size()), out, err);
        }
        case "recover" -> {
          LogSetup.apply(LogSetup.TOOL, out, err);
          return RecoverCommand.run(arguments.subList(1, arguments.size()), environment, out, err);
        }
        case "prepare" -> {
          LogSetup.apply(LogSetup.TOOL, out, err);
          return SharedArchive.prepare(out, err);
        }
        case "rehearse" -> {
          LogSetup.apply(LogSettings.DEFAULT, out, err);
          return Rehearsal.run();
        }
        default -> {} // No command, but flags of a member.
      }
    }
    return runMember(arguments, environment, out, err);
  }

  private static int runMember(
      List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
    FlagValues values;
    ServerConfig config;
    try {
      values = CommandLine.read(ServerFlags.table(), arguments, environment);
      if (values.get(OtherFlags.HELP)) {
        out.print(HelpText.of(ServerFlags.table()));
        return ExitCode.OK;
      }
      if (values.get(OtherFlags.VERSION)) {
        out.print(VersionText.get());
        return ExitCode.OK;
      }
      config = toConfig(values, err);
      LogSetup.apply(LogSetup.settings(values), out, err);
    } catch (BadUsageException e) {
      err.println("cornerstone-server: " + e.getMessage());
      return e.exitCode();
    }
    return new ProcessRun(err).run(config, values);
  }

  /** An ignored key of a file can be the cause of an error, and the log has not started yet. */
  private static ServerConfig toConfig(FlagValues values, PrintStream err) {
    try {
      return ServerSettings.toConfig(values);
    } catch (BadUsageException e) {
      if (values.isFromFile()) {
        values
            .warnings()
            .forEach(line -> err.println("cornerstone-server: warning: " + Printable.of(line)));
      }
      throw e;
    }
  }
}

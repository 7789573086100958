package io.cornerstone.cli.console;

import static java.util.Objects.requireNonNull;

import io.cornerstone.cli.console.demo.Demo;
import io.cornerstone.cli.console.model.Failures;
import io.cornerstone.cli.console.web.ConsoleServer;
import io.cornerstone.cli.console.web.ConsoleSettings;
import io.cornerstone.cli.ctl.Ctl;
import io.cornerstone.cli.ctl.StrayPassword;
import io.cornerstone.cli.ctl.command.CommandTree;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.ctl.run.GlobalOptions;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.net.UrlLogins;
import io.cornerstone.internal.text.TokenText;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code console}: serves the pages until the process is asked to stop. */
public final class ConsoleCommand {
  private static final List<String> ONLY_FOR_CTL = List.of("--write-out", "--hex", "--debug");
  private static final List<String> NOT_FOR_DEMO =
      List.of(
          "--endpoints",
          "--user",
          "--password",
          "--auth-jwt-token",
          "--token-file",
          "--cacert",
          "--cert",
          "--key");

  /** Without these, the JDK's server lets a stalled browser keep its thread for ever. */
  private static final Map<String, String> HTTP_LIMITS =
      Map.of(
          "sun.net.httpserver.maxReqTime", "20",
          "sun.net.httpserver.maxRspTime", "60",
          "sun.net.httpserver.nodelay", "true",
          "jdk.httpserver.maxConnections", "1000");

  private final ConsoleOptions options = new ConsoleOptions();
  private final GlobalOptions connection = new GlobalOptions();

  private ConsoleCommand() {}

  /** Sets the limits of the JDK's HTTP server, which are system properties, unless they are set. */
  public static void configureProcess() {
    HTTP_LIMITS.forEach(System.getProperties()::putIfAbsent);
  }

  /** Returns the flags. */
  public static CommandSpec spec() {
    return new ConsoleCommand().commandLine().getCommandSpec();
  }

  /** Runs the command and returns its exit code. Does not exit the JVM. */
  public static int run(List<String> arguments, Console process) {
    int exitCode = ExitCode.FAILED;
    String error;
    try {
      new ConsoleCommand().parseAndServe(arguments, process);
      return ExitCode.OK;
    } catch (UnmatchedArgumentException e) { // The rest may be a password.
      String first = e.getUnmatched().get(0);
      String shown =
          StrayPassword.in(arguments).mayBe(first)
              ? "(" + StrayPassword.REASON + ")"
              : UrlLogins.hide(first).split("[=:]", 2)[0];
      error = "unknown argument " + shown + "; see --help";
      exitCode = ExitCode.USAGE;
    } catch (ParameterException e) {
      error = e.getCause() instanceof Failure failure ? failure.text() : e.getMessage();
      exitCode = ExitCode.USAGE;
    } catch (Failure | IllegalArgumentException e) {
      error = e.getMessage();
    } catch (CompletionException e) {
      error = "cannot reach the cluster: " + Failures.text(e);
    } catch (IOException e) {
      error = "cannot start: " + e.getMessage();
    }
    String printable = UrlLogins.hide(TokenText.hide(String.valueOf(error)));
    process.remark("cornerstone console: " + printable);
    return exitCode;
  }

  private CommandLine commandLine() {
    CommandLine line = new CommandLine(options).addMixin("connection", connection);
    CommandSpec spec = line.getCommandSpec();
    ONLY_FOR_CTL.forEach(name -> spec.remove(spec.findOption(name)));
    return CommandTree.settings(line);
  }

  private void parseAndServe(List<String> arguments, Console process) throws IOException {
    CommandLine line = commandLine();
    CommandSpec shared = line.getCommandSpec().mixins().get("connection");
    Ctl.readVariables(line, requireNonNull(shared).options(), process);
    ParseResult parsed = line.parseArgs(arguments.toArray(String[]::new));
    if (parsed.isUsageHelpRequested()) {
      line.usage(process.out(), CommandLine.Help.Ansi.OFF);
    } else if (!options.isDemo()) {
      ConsoleSettings settings = options.settings(connection.config(process));
      serve(settings, process, process.stopRequest());
    } else if (NOT_FOR_DEMO.stream().anyMatch(parsed::hasMatchedOption)) {
      throw new IllegalArgumentException("--demo has its own cluster: remove the connection flags");
    } else {
      options.settings(ClientConfig.DEFAULT); // Reports bad flags before the cluster starts.
      CompletableFuture<Void> stop = process.stopRequest();
      try (Demo demo = Demo.start()) {
        process.out().println("Demonstration cluster: " + String.join(",", demo.endpoints()));
        serve(
            options.settings(ClientConfig.DEFAULT.withEndpoints(demo.endpoints())), process, stop);
      }
    }
  }

  private static void serve(ConsoleSettings settings, Console process, CompletableFuture<Void> stop)
      throws IOException {
    try (ConsoleServer server =
        ConsoleServer.start(settings, InstantSource.system(), process.err()::println)) {
      String mode = settings.allowsWrites() ? "writes allowed" : "read-only";
      process.out().println("Console (" + mode + "): " + server.url());
      String token = server.url().getPath().substring(1);
      settings
          .publicUrl()
          .ifPresent(url -> process.out().println("Through the proxy: " + url + token));
      stop.join();
    }
  }
}

package io.cornerstone.cli.proxy.command;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.HelpText;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.cli.flags.Operands;
import io.cornerstone.cli.log.LogSettings;
import io.cornerstone.cli.log.ProcessLog;
import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.settings.LogSetup;
import io.cornerstone.cli.systemd.Systemd;
import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/** The command {@code grpc-proxy start}, with etcd's flags. They have no variables. */
public final class ProxyCommand {
  private static final String USAGE =
      """
      Usage:
        grpc-proxy start [flags]    serve many clients with few watches and connections to the members

      Flags:
      """;

  private ProxyCommand() {}

  /**
   * Runs a proxy until the process gets a signal, or returns the exit code if it fails.
   *
   * @param arguments arguments after {@code grpc-proxy}
   */
  public static int run(List<String> arguments, PrintStream out, PrintStream err) {
    try {
      Operands line = Operands.split(ProxyFlags.TABLE, arguments);
      FlagValues values = CommandLine.read(ProxyFlags.TABLE, line.flags(), Map.of());
      if (values.get(ProxyFlags.HELP) || arguments.isEmpty()) {
        out.print(USAGE + HelpText.flags(ProxyFlags.TABLE));
        return ExitCode.OK;
      }
      if (!line.operands().equals(List.of("start"))) {
        throw BadUsageException.unreadable("expected \"grpc-proxy start\"; see grpc-proxy --help");
      }
      LogSetup.apply(
          LogSettings.DEFAULT.withLevel(values.get(ProxyFlags.DEBUG) ? "debug" : "info"), out, err);
      values.warnings().forEach(Log.of(ProxyCommand.class)::warn);
      return serve(GrpcProxy.start(ProxyFlags.toConfig(values)));
    } catch (BadUsageException e) {
      err.println("cornerstone-server: " + e.getMessage());
      return e.exitCode();
    } catch (IOException | IllegalArgumentException e) {
      err.println("cornerstone-server: " + OneLine.of(String.valueOf(e.getMessage())));
      return ExitCode.FAILED;
    }
  }

  /**
   * Blocks until the proxy stops. A signal ends the process with exit code 0, like that of a
   * member.
   */
  private static int serve(GrpcProxy proxy) {
    ProcessLog.writeInBackground();
    CompletableFuture<Integer> exitCode =
        proxy.stopped().handle((any, failure) -> failure == null ? ExitCode.OK : ExitCode.FAILED);
    Runnable stop =
        () -> {
          try {
            proxy.close();
          } finally {
            ProcessLog.finish();
            Runtime.getRuntime().halt(exitCode.getNow(ExitCode.OK));
          }
        };
    Runtime.getRuntime().addShutdownHook(Executors.defaultThreadFactory().newThread(stop));
    ProcessLog.always("started gRPC proxy", Map.of("address", proxy.endpoint()));
    Systemd.notifyReady();
    return exitCode.join();
  }
}

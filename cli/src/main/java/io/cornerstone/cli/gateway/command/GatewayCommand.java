package io.cornerstone.cli.gateway.command;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.HelpText;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.cli.flags.Operands;
import io.cornerstone.cli.gateway.Gateway;
import io.cornerstone.cli.gateway.GatewayConfig;
import io.cornerstone.cli.gateway.GatewayEndpoint;
import io.cornerstone.cli.gateway.SrvEndpoints;
import io.cornerstone.cli.log.LogSettings;
import io.cornerstone.cli.log.ProcessLog;
import io.cornerstone.cli.settings.LogSetup;
import io.cornerstone.cli.systemd.Systemd;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** The command {@code gateway start}, with etcd's flags. It reads no environment variables. */
public final class GatewayCommand {
  private static final String USAGE =
      """
      Usage:
        gateway start [flags]    forward TCP connections to the members of a cluster

      Flags:
      """;

  private static final Duration RETRY_DELAY_FOR_ZERO = Duration.ofMinutes(5);
  private static final FlagTable FLAGS = new FlagTable();

  private static final Flag<String> LISTEN_ADDR =
      flag("listen-addr", FlagType.TEXT, "127.0.0.1:23790", "Address for clients.");
  private static final Flag<String> ENDPOINTS =
      flag("endpoints", FlagType.TEXT, "127.0.0.1:2379", "Members, separated by commas.");
  private static final Flag<String> DISCOVERY_SRV =
      flag("discovery-srv", FlagType.TEXT, "", "Domain whose SRV records name the members.");
  private static final Flag<String> DISCOVERY_SRV_NAME =
      flag("discovery-srv-name", FlagType.TEXT, "", "Suffix of the SRV service name.");
  private static final Flag<Boolean> INSECURE_DISCOVERY =
      flag("insecure-discovery", FlagType.SWITCH, "false", "Use SRV records without a TLS check.");
  private static final Flag<String> TRUSTED_CA_FILE =
      flag("trusted-ca-file", FlagType.TEXT, "", "CA certificates for the check of SRV records.");
  private static final Flag<Duration> RETRY_DELAY =
      flag("retry-delay", FlagType.duration(), "1m", "Time between checks of a dead endpoint.");
  private static final Flag<Duration> DIAL_TIMEOUT =
      flag("dial-timeout", FlagType.duration(), "2s", "Time limit for connecting to an endpoint.");
  private static final Flag<Boolean> HELP =
      flag("help", FlagType.SWITCH, "false", "Print this text.");

  private GatewayCommand() {}

  private static <T> Flag<T> flag(String name, FlagType<T> type, String defaultText, String help) {
    return FLAGS.add(name, Flag.Group.OTHER, type, defaultText, help);
  }

  /**
   * Runs a gateway until the process gets a signal, or returns the exit code if it does not start.
   *
   * @param arguments arguments after {@code gateway}
   */
  public static int run(List<String> arguments, PrintStream out, PrintStream err) {
    try {
      final Operands line = Operands.split(FLAGS, arguments);
      final FlagValues values = CommandLine.read(FLAGS, line.flags(), Map.of());
      if (values.get(HELP) || arguments.isEmpty()) {
        out.print(USAGE + HelpText.flags(FLAGS));
        return ExitCode.OK;
      }
      if (!line.operands().equals(List.of("start"))) {
        throw BadUsageException.unreadable("expected \"gateway start\"; see gateway --help");
      }
      LogSetup.apply(LogSettings.DEFAULT, out, err);
      return serve(Gateway.start(config(values)));
    } catch (BadUsageException e) {
      err.println("cornerstone-server: " + e.getMessage());
      return e.exitCode();
    } catch (IOException | IllegalArgumentException e) {
      err.println("cornerstone-server: " + OneLine.of(String.valueOf(e.getMessage())));
      return ExitCode.FAILED;
    }
  }

  private static GatewayConfig config(FlagValues values) throws IOException {
    final Duration retryDelay = values.get(RETRY_DELAY);
    final GatewayConfig config =
        GatewayConfig.DEFAULT
            .withListenAddress(values.get(LISTEN_ADDR))
            .withRetryDelay(retryDelay.isZero() ? RETRY_DELAY_FOR_ZERO : retryDelay)
            .withDialTimeout(values.get(DIAL_TIMEOUT));
    final List<GatewayEndpoint> discovered = discover(values);
    return discovered.isEmpty()
        ? config.withEndpoints(List.of(Endpoints.withCommas(values.get(ENDPOINTS)).split(",")))
        : config.withWeightedEndpoints(discovered);
  }

  private static List<GatewayEndpoint> discover(FlagValues values) throws IOException {
    final String domain = values.get(DISCOVERY_SRV);
    if (domain.isEmpty()) {
      return List.of();
    }
    final SrvEndpoints records = new SrvEndpoints(domain, values.get(DISCOVERY_SRV_NAME));
    final Optional<Path> caFile =
        Optional.of(values.get(TRUSTED_CA_FILE))
            .filter(name -> !name.isEmpty())
            .map(FileNames::path);
    final List<GatewayEndpoint> found =
        values.get(INSECURE_DISCOVERY)
            ? records.unverified()
            : records.verified(caFile, values.get(DIAL_TIMEOUT));
    if (found.isEmpty()) {
      // Not a constant: this class is initialized before the log is set up.
      Log.of(GatewayCommand.class)
          .warn("no usable SRV record, using --endpoints: domain={}", Endpoints.printable(domain));
    }
    return found;
  }

  /** Blocks until a signal ends the process, with exit code 0 like that of a member. */
  private static int serve(Gateway gateway) {
    ProcessLog.writeInBackground();
    final Runnable stop =
        () -> {
          gateway.close();
          ProcessLog.finish();
          Runtime.getRuntime().halt(ExitCode.OK);
        };
    Runtime.getRuntime().addShutdownHook(Executors.defaultThreadFactory().newThread(stop));
    final Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("endpoints", gateway.liveEndpoints());
    fields.put("address", gateway.endpoint());
    ProcessLog.always("ready to proxy client requests", fields);
    Systemd.notifyReady();
    while (true) {
      LockSupport.park();
    }
  }
}

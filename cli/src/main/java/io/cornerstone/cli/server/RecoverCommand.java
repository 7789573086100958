package io.cornerstone.cli.server;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.cli.settings.JoinSettings;
import io.cornerstone.cli.settings.OtherFlags;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.boot.instance.RecoveryCall;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Recovers a self-forming cluster that has lost its majority. It takes the flags and variables of
 * an instance, so in the container of one it needs no arguments.
 */
final class RecoverCommand {
  private static final String HELP =
      """
      Usage: cornerstone recover --join ADDRESSES [--join-secret-file FILE] [--cluster-name NAME]
                                 [--lock-ttl DURATION]

      Recovers a self-forming cluster whose majority has lost its data for good. The surviving
      instance with the newest log becomes the only voter, and the others join it. Writes that it
      had not received are lost. Does nothing while a leader or a majority of the voters answers.

      First waits until the old holders of locks have given up: for --lock-ttl, the longest TTL
      of your sessions. The default is the longest TTL of a lease, if that is at most a minute.

      Takes the flags and the ETCD_ variables of an instance, also those for peer certificates.
      """;
  private static final FlagTable FLAGS = FlagTable.of(ServerFlags.table());
  private static final Flag<Duration> LOCK_TTL =
      FLAGS.add(
          "lock-ttl",
          Flag.Group.SELF_FORMING,
          FlagType.duration(),
          "0s",
          "Longest TTL of a session that holds locks.");

  private RecoverCommand() {}

  static int run(
      List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
    try {
      final FlagValues values = CommandLine.read(FLAGS, arguments, environment);
      if (values.get(OtherFlags.HELP)) {
        out.print(HELP);
        return ExitCode.OK;
      }
      if (!JoinSettings.isOn(values)) {
        throw new BadUsageException(
            "recover needs --join with the peer addresses of the instances");
      }
      final ServerConfig config = ServerSettings.toConfig(values);
      final JoinConfig join = JoinSettings.of(values);
      err.println("asking the instances; a recovery first waits until the old locks have expired");
      out.println(RecoveryCall.run(join, config, values.get(LOCK_TTL)));
      return ExitCode.OK;
    } catch (BadUsageException e) {
      err.println("cornerstone-server: " + e.getMessage());
      return e.exitCode();
    } catch (ServerStartException e) {
      err.println("cornerstone-server: " + OneLine.of(e));
      return ExitCode.FAILED;
    }
  }
}

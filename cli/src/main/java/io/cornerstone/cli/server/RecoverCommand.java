package io.cornerstone.cli.server;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.cli.settings.JoinSettings;
import io.cornerstone.cli.settings.OtherFlags;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import java.io.PrintStream;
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

      Recovers a self-forming cluster whose majority has lost its data for good. The surviving
      instance with the newest log becomes the only voter, and the others join it. Writes that it
      had not received are lost. Does nothing while a leader or a majority of the voters answers.

      Takes the flags and the ETCD_ variables of an instance, also those for peer certificates.
      """;

  private RecoverCommand() {}

  static int run(
      List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
    try {
      final FlagValues values = CommandLine.read(ServerFlags.table(), arguments, environment);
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
      out.println(ClusterInstance.recover(join, config));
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

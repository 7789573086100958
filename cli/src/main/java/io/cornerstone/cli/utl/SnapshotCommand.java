package io.cornerstone.cli.utl;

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
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.SnapshotRestore;
import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.env.FileDisk;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * {@code snapshot restore FILE} and {@code snapshot status FILE}, which work offline. Flags and
 * output are etcdctl's.
 */
public final class SnapshotCommand {
  private static final String USAGE =
      """
      Usage:
        snapshot restore FILE [flags]   restore a snapshot to a new data directory
        snapshot status FILE [flags]    print hash, revision, number of keys and size
      """;

  private static final FlagTable RESTORE = new FlagTable();
  private static final FlagTable STATUS = new FlagTable();

  /** The flags of all subcommands. */
  static final List<FlagTable> TABLES = List.of(RESTORE, STATUS);

  static {
    // Named like the server's flags, since the server's settings are built from them.
    RESTORE.add(
        "name", Flag.Group.CLUSTERING, FlagType.nonEmpty(), "default", "Name of this member.");
    RESTORE.add(
        "data-dir",
        Flag.Group.CLUSTERING,
        FlagType.nonEmpty(),
        "${name}.etcd",
        "Path of the new data directory; must be empty or missing.");
    RESTORE.add(
        "wal-dir",
        Flag.Group.CLUSTERING,
        FlagType.TEXT,
        "",
        "Path of the log, if the member runs with --wal-dir; must not have a log yet.");
    RESTORE.add(
        "initial-cluster",
        Flag.Group.CLUSTERING,
        FlagType.MEMBERS,
        "default=http://localhost:2380",
        "Members of the new cluster as name=url, separated by commas; default: this member alone.");
    RESTORE.add(
        "initial-cluster-token",
        Flag.Group.CLUSTERING,
        FlagType.TEXT,
        "etcd-cluster",
        "Token from which cluster and member ids are derived; use another one for each cluster.");
    RESTORE.add(
        "initial-advertise-peer-urls",
        Flag.Group.CLUSTERING,
        FlagType.URLS,
        "http://localhost:2380",
        "Peer URLs that this member advertises to the other members.");
  }

  private static final Flag<Boolean> SKIP_HASH_CHECK =
      RESTORE.add(
          "skip-hash-check",
          Flag.Group.OTHER,
          FlagType.SWITCH,
          "false",
          "Accept a file without a valid hash, such as a copied database.");

  private static final Flag<Long> BUMP_REVISION =
      RESTORE.add(
          "bump-revision",
          Flag.Group.OTHER,
          FlagType.number(0, Long.MAX_VALUE / 2, "revisions"),
          "1000000000",
          "Number by which to raise the revision; 0 keeps the revision and history of the file.");

  private static final Flag<Boolean> MARK_COMPACTED =
      RESTORE.add(
          "mark-compacted",
          Flag.Group.OTHER,
          FlagType.SWITCH,
          "true",
          "Mark all revisions below the raised one as compacted, as every raise does.");

  private static final Flag<String> WRITE_OUT = WriteOut.addTo(STATUS);

  private final PrintStream out;

  private SnapshotCommand(PrintStream out) {
    this.out = out;
  }

  /**
   * Runs a subcommand of {@code snapshot} and returns the exit code.
   *
   * @param arguments arguments after {@code snapshot}
   */
  public static int run(List<String> arguments, PrintStream out, PrintStream err) {
    try {
      return new SnapshotCommand(out).run(Operands.commandFirst(arguments, TABLES));
    } catch (BadUsageException e) {
      err.println("cornerstone-server: " + e.getMessage());
      return ExitCode.USAGE;
    } catch (ServerStartException | IOException e) {
      err.println("cornerstone-server: " + OneLine.of(e));
      return ExitCode.FAILED;
    }
  }

  private int run(List<String> arguments) throws IOException {
    String action = arguments.isEmpty() ? "" : arguments.get(0);
    switch (action) {
      case "restore" -> restore(Operands.split(RESTORE, tail(arguments)));
      case "status" -> status(Operands.split(STATUS, tail(arguments)));
      case "-h", "--help", "help" -> {
        out.print(USAGE + "\nFlags of restore:\n" + HelpText.flags(RESTORE));
        out.print("\nFlags of status:\n" + HelpText.flags(STATUS));
      }
      default ->
          throw new BadUsageException(
              "snapshot "
                  + CommandLine.withoutValue(action)
                  + ": the commands are snapshot restore and snapshot status");
    }
    return ExitCode.OK;
  }

  private static List<String> tail(List<String> arguments) {
    return arguments.subList(1, arguments.size());
  }

  private void restore(Operands operands) {
    FlagValues values = CommandLine.read(RESTORE, operands.flags(), Map.of());
    long bump = values.get(BUMP_REVISION);
    if (values.isGiven(MARK_COMPACTED) && (bump > 0) != values.get(MARK_COMPACTED)) {
      throw new BadUsageException(
          bump > 0
              ? "a raised revision is always marked as compacted: drop --mark-compacted=false, or"
                  + " pass --bump-revision 0 to keep the revision and history of the file"
              : "--mark-compacted has no effect with --bump-revision 0: drop one of the two flags");
    }
    ServerConfig config = ServerSettings.toConfig(values);
    Path file = file(operands);
    SnapshotRestore restore = SnapshotRestore.from(file).withRevisionIncrease(bump);
    restore = config.storage().walDir().map(restore::withWalDir).orElse(restore);
    (values.get(SKIP_HASH_CHECK) ? restore.withoutHashCheck() : restore).run(config);
    out.println("restored " + file + " to " + config.storage().dataDir().orElseThrow());
  }

  private void status(Operands operands) throws IOException {
    FlagValues values = CommandLine.read(STATUS, operands.flags(), Map.of());
    try (SnapshotFile file = SnapshotFile.open(new FileDisk(), file(operands), false)) {
      WriteOut.print(new StatusView(file.status()), values.get(WRITE_OUT), out);
    }
  }

  private static Path file(Operands operands) {
    String text = operands.onlyOne("the snapshot file");
    try {
      return FileNames.printablePath(text);
    } catch (InvalidPathException e) {
      throw new BadUsageException("\"" + text + "\" is not a path: " + e.getReason());
    }
  }
}

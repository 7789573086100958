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
import io.cornerstone.cli.flags.VersionText;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.server.backup.Import;
import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.datadir.OfflineStore;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.KvHash;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.store.SegmentEngine;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * {@code utl}: offline commands for data directories and snapshot files. Commands, flags and output
 * are etcdutl's.
 */
public final class UtlCommand {
  private static final String USAGE =
      """
      Usage:
        utl snapshot status FILE [flags]    print hash, revision, number of keys and size
        utl snapshot restore FILE [flags]   restore a snapshot to a new data directory
        utl hashkv PATH [flags]             print the hash of the key history of a snapshot file or data directory
        utl defrag --data-dir DIR           defragment a data directory
        utl version                         print the version
      """;

  private static final FlagTable HASH = new FlagTable();
  private static final FlagTable DEFRAG = new FlagTable();

  private static final Flag<Long> REV =
      HASH.add(
          "rev",
          Flag.Group.OTHER,
          FlagType.number(0, Long.MAX_VALUE, "revisions"),
          "0",
          "Highest revision to include; 0 means all.");

  private static final Flag<String> WRITE_OUT = WriteOut.addTo(HASH);

  private static final Flag<String> DATA_DIR =
      DEFRAG.add(
          "data-dir",
          Flag.Group.OTHER,
          FlagType.TEXT,
          "",
          "Path of the data directory; the member must be stopped.");

  private final PrintStream out;

  private UtlCommand(PrintStream out) {
    this.out = out;
  }

  /**
   * Runs a subcommand of {@code utl} and returns the exit code.
   *
   * @param given arguments after {@code utl}
   */
  public static int run(List<String> given, PrintStream out, PrintStream err) {
    List<FlagTable> tables = new ArrayList<>(SnapshotCommand.TABLES);
    tables.addAll(List.of(HASH, DEFRAG));
    List<String> arguments = Operands.commandFirst(given, tables);
    String action = arguments.isEmpty() ? "help" : arguments.get(0);
    List<String> tail = arguments.isEmpty() ? arguments : arguments.subList(1, arguments.size());
    if (action.equals("snapshot")) {
      return SnapshotCommand.run(tail, out, err);
    }
    try {
      new UtlCommand(out).run(action, tail);
      return ExitCode.OK;
    } catch (BadUsageException e) {
      err.println("Error: " + e.getMessage());
      return ExitCode.USAGE;
    } catch (IOException | UncheckedIOException e) {
      err.println("Error: " + OneLine.of(e));
      return ExitCode.FAILED;
    }
  }

  private void run(String action, List<String> arguments) throws IOException {
    switch (action) {
      case "hashkv" -> hashKv(Operands.split(HASH, arguments));
      case "defrag" -> defragment(Operands.split(DEFRAG, arguments));
      case "version" -> out.print(VersionText.get());
      case "-h", "--help", "help" -> {
        out.print(USAGE + "\nFlags of hashkv:\n" + HelpText.flags(HASH));
        out.print("\nFlags of defrag:\n" + HelpText.flags(DEFRAG));
      }
      default ->
          throw new BadUsageException(
              "unknown command \""
                  + CommandLine.withoutValue(action)
                  + "\" for \"utl\"; see utl help");
    }
  }

  private void hashKv(Operands operands) throws IOException {
    FlagValues values = CommandLine.read(HASH, operands.flags(), Map.of());
    Path path = path(operands.onlyOne("a snapshot file or data directory"));
    long revision = values.get(REV);
    KvHash hash =
        Files.isDirectory(path) ? hashOfDirectory(path, revision) : hashOfFile(path, revision);
    WriteOut.print(new HashView(hash), values.get(WRITE_OUT), out);
  }

  private static KvHash hashOfDirectory(Path dataDir, long revision) throws IOException {
    try (OfflineStore store = OfflineStore.open(new FileDisk(), dataDir)) {
      return hash(store.engine(), revision);
    }
  }

  /** Imports the file into a temporary store. */
  private static KvHash hashOfFile(Path file, long revision) throws IOException {
    Disk disk = new FileDisk();
    Path directory = Files.createTempDirectory("cornerstone-utl-");
    try (SnapshotFile snapshot = SnapshotFile.open(disk, file, false)) {
      Engine engine = SegmentEngine.open(disk, directory, SegmentEngine.Options.DEFAULT);
      try {
        Import.run(snapshot, engine, 0);
        engine.commit(LogPosition.ZERO);
        return hash(engine, revision);
      } finally {
        engine.abort();
      }
    } finally {
      disk.delete(directory);
    }
  }

  private static KvHash hash(Engine engine, long revision) throws IOException {
    try {
      return MvccStore.open(engine).hash(revision);
    } catch (RefusedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void defragment(Operands operands) throws IOException {
    FlagValues values = CommandLine.read(DEFRAG, operands.flags(), Map.of());
    if (values.get(DATA_DIR).isEmpty() || !operands.operands().isEmpty()) {
      throw new BadUsageException("defrag needs --data-dir and nothing else");
    }
    Path dataDir = path(values.get(DATA_DIR));
    try (OfflineStore store = OfflineStore.open(new FileDisk(), dataDir)) {
      Engine engine = store.engine();
      MvccStore.open(engine); // Reports versions that are no longer readable to the engine.
      long before = engine.sizeBytes();
      engine.beginDefragment();
      while (engine.defragmentStep()) {
        engine.sync(); // What was copied counts once it is durable.
      }
      out.println(
          "Finished defragmenting directory %s: %d bytes, now %d"
              .formatted(dataDir, before, engine.sizeBytes()));
    }
  }

  private static Path path(String text) {
    try {
      return FileNames.printablePath(text);
    } catch (InvalidPathException e) {
      throw new BadUsageException("\"" + text + "\" is not a path: " + e.getReason());
    }
  }
}

package io.cornerstone.server.boot.firststart;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.backup.Import;
import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.datadir.RestoreMark;
import io.cornerstone.server.datadir.RestoredDirectory;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.Invariant.InvariantViolation;
import io.cornerstone.server.peer.SocketFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the data directory of a member of a new cluster from a snapshot file. */
public final class SnapshotImport {
  private SnapshotImport() {}

  /**
   * Blocks until all data is on disk. Leaves nothing behind if it fails.
   *
   * @param walDir where the log is written; null for the data directory
   * @param checksHash whether a file without a valid hash is refused
   * @param revisionIncrease added to the revision of the snapshot
   * @throws ServerStartException if the file or the configuration cannot be used
   */
  public static void run(
      Path file,
      ServerConfig config,
      @Nullable Path walDir,
      boolean checksHash,
      long revisionIncrease) {
    ClusterCheck.check(config);
    Path dataDir =
        config
            .storage()
            .dataDir()
            .orElseThrow(() -> new ServerStartException("a restore needs a data directory"));
    InitialCluster initial = FoundingPlan.of(config, peerUrls(config));
    Disk disk = new FileDisk();
    try (SnapshotFile snapshot = SnapshotFile.open(disk, file, checksHash)) {
      RestoredDirectory.create(
          disk,
          dataDir,
          walDir,
          initial,
          engine -> {
            long revision = Import.load(snapshot, engine, revisionIncrease);
            RestoreMark.write(engine, snapshot.fingerprint(), revision);
          });
    } catch (IOException | UncheckedIOException | InvariantViolation e) {
      throw new ServerStartException("restore failed: " + e.getMessage(), e);
    }
  }

  /** Member ids are derived from the peer URLs, so a port that is chosen later is not enough. */
  private static List<URI> peerUrls(ServerConfig config) {
    List<URI> peerUrls = config.listeners().peerUrls();
    boolean isKnown =
        !config.cluster().initialMembers().isEmpty()
            || !config.listeners().advertisedPeerUrls().isEmpty()
            || peerUrls.stream().allMatch(SocketFiles::isReachable);
    if (!isKnown) {
      throw new ServerStartException(
          "a restore needs peer URLs with ports, since member ids are derived from them");
    }
    return peerUrls;
  }
}

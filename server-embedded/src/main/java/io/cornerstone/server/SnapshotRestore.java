package io.cornerstone.server;

import io.cornerstone.server.boot.firststart.SnapshotImport;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Restores a snapshot file of this server or of etcd as a new cluster. Keys, leases with their full
 * time to live, alarms, users and roles are kept; the cluster and its members are new. The revision
 * rises by one billion and the history is compacted, so that fencing tokens keep growing and
 * watchers cannot miss changes; see {@link #withRevisionIncrease}.
 *
 * <pre>{@code
 * SnapshotRestore.from(file).run(config);
 * EmbeddedServer server = EmbeddedServer.start(config);
 * }</pre>
 *
 * <p>For a cluster of several members, run it once per member with the same file and options, and
 * with all members in the configuration. Members whose files or resulting revisions differ refuse
 * each other. Immutable.
 */
public final class SnapshotRestore {
  private static final long DEFAULT_INCREASE = 1_000_000_000;

  private final Path file;
  private final boolean checksHash;
  private final long revisionIncrease;
  private final @Nullable Path walDir;

  private SnapshotRestore(
      Path file, boolean checksHash, long revisionIncrease, @Nullable Path walDir) {
    this.walDir = walDir;
    this.file = Check.notNull("file", file);
    this.checksHash = checksHash;
    this.revisionIncrease = Check.atLeast("revisionIncrease", 0, revisionIncrease);
  }

  /** Restores this file, whose hash must be valid. */
  public static SnapshotRestore from(Path file) {
    return new SnapshotRestore(file, true, DEFAULT_INCREASE, null);
  }

  /** Accepts a file without a valid hash, such as a copy of an etcd database. */
  public SnapshotRestore withoutHashCheck() {
    return new SnapshotRestore(file, false, revisionIncrease, walDir);
  }

  /**
   * Raises the revision by this number and marks all lower revisions as compacted. Watches that
   * resume from the old cluster then fail instead of missing events. The default is one billion.
   * Zero keeps the revision and the history of the file, so the cluster repeats the revisions that
   * followed the snapshot. A second restore of one file repeats those of the first, unless it has a
   * greater number.
   *
   * @throws IllegalArgumentException if the number is negative
   */
  public SnapshotRestore withRevisionIncrease(long revisions) {
    return new SnapshotRestore(file, checksHash, revisions, walDir);
  }

  /**
   * Writes the log to this directory, for a member that runs with {@link StorageConfig#withWalDir}.
   * The restore fails if the directory already has a log.
   */
  public SnapshotRestore withWalDir(Path walDir) {
    return new SnapshotRestore(file, checksHash, revisionIncrease, Check.notNull("walDir", walDir));
  }

  /**
   * Creates the data directory of a member. Blocks until all data is on disk. Leaves nothing behind
   * if it fails. The log is in {@code member/wal}, unless {@link #withWalDir} names another place.
   *
   * @param config configuration of the member. Its data directory must be missing, or empty except
   *     for {@code lost+found}. Its peer URLs must have ports, since member ids are derived from
   *     them
   * @throws ServerStartException if the file or the configuration cannot be used; the message is
   *     one line
   */
  public void run(ServerConfig config) {
    SnapshotImport.run(file, Check.notNull("config", config), walDir, checksHash, revisionIncrease);
  }
}

package io.cornerstone.server.datadir;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.store.SegmentEngine;
import io.cornerstone.server.version.Program;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Opens the store of a member that is not running. Locks the data directory, so the member cannot
 * start meanwhile. Not thread-safe.
 *
 * <p>The store may be behind the log. The member replays the difference at its next start.
 */
public final class OfflineStore implements AutoCloseable {
  private final DataDirectory directory;
  private final Engine engine;

  private OfflineStore(DataDirectory directory, Engine engine) {
    this.directory = directory;
    this.engine = engine;
  }

  /**
   * Opens the store.
   *
   * @throws IOException with a message of one line, if there is no store, a member uses it, or it
   *     is damaged or of a later version
   */
  public static OfflineStore open(Disk disk, Path dataDir) throws IOException {
    if (!disk.exists(dataDir.resolve("member"))) {
      throw new IOException("there is no member in " + dataDir);
    }
    final DataDirectory directory = DataDirectory.lock(disk, dataDir, FileSizes.DEFAULT);
    try {
      directory.versionMark().check(Program.CURRENT, dataDir);
      final Path store =
          directory
              .stores()
              .mostAdvanced()
              .orElseThrow(() -> new IOException("there is no store in " + dataDir));
      return new OfflineStore(
          directory, SegmentEngine.open(disk, store, SegmentEngine.Options.DEFAULT));
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /** The store. */
  public Engine engine() {
    return engine;
  }

  /** Makes the store durable, closes it and unlocks the data directory. */
  @Override
  public void close() {
    try {
      engine.close();
    } finally {
      directory.close();
    }
  }
}

package io.cornerstone.server.boot.runtime;

import io.cornerstone.internal.text.TextFile;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.TemporaryDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates the data directory of a member or instance for which none is set. */
public final class TemporaryDirectory {
  private TemporaryDirectory() {}

  /** Leaves out the syncs if no directory is set, since no later process reads the files. */
  public static Disk diskFor(StorageConfig storage, Disk disk) {
    return storage.dataDir().isEmpty() && storage.walDir().isEmpty()
        ? new TemporaryDisk(disk)
        : disk;
  }

  public static Path create() {
    return createIn(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /**
   * @throws ServerStartException if that fails, as on a read-only root file system
   */
  static Path createIn(Path parent) {
    try {
      return Files.createTempDirectory(parent, "cornerstone-");
    } catch (IOException e) {
      throw new ServerStartException(
          "cannot create a temporary data directory (%s): set a data directory, or mount a writable volume at %s"
              .formatted(TextFile.reason(e), parent),
          e);
    }
  }
}

package io.cornerstone.testkit.cluster;

import java.nio.file.Path;

/**
 * The data of a {@link TestCluster} at one moment; see {@link Faults#backup}. It can be restored
 * any number of times, and is deleted with the cluster.
 */
public final class Backup {
  private final Path directory;

  Backup(Path directory) {
    this.directory = directory;
  }

  Path directory() {
    return directory;
  }
}

package io.cornerstone.testkit.simulation;

import com.google.protobuf.ByteString;
import io.cornerstone.server.backup.Import;
import io.cornerstone.server.backup.SnapshotContent;
import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The data of a {@link SimulatedCluster} at one moment, as a snapshot file in memory. It can be
 * restored any number of times.
 */
public final class SimulatedBackup {
  private static final Path FILE = Path.of("/snapshot.db");

  private final Disk medium = new SimDisk();

  private SimulatedBackup() {}

  /** Writes the content of a store. */
  static SimulatedBackup of(Engine.View store) throws IOException {
    final SnapshotContent content = new SnapshotContent(store);
    while (content.measure()) {
      // Each call measures a part.
    }
    final SimulatedBackup backup = new SimulatedBackup();
    try (DiskFile file = backup.medium.create(FILE)) {
      for (ByteString piece = content.next(); !piece.isEmpty(); piece = content.next()) {
        file.write(piece.asReadOnlyByteBuffer(), file.size());
      }
    }
    return backup;
  }

  /** Creates the data directory of a member. */
  void restore(Disk disk, Path directory, InitialCluster initial, long revisionIncrease)
      throws IOException {
    try (SnapshotFile file = SnapshotFile.open(medium, FILE, false)) {
      DataDirectory.restore(
          disk, directory, initial, engine -> Import.run(file, engine, revisionIncrease));
    }
  }
}

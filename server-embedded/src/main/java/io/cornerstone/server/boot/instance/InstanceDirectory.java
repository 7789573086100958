package io.cornerstone.server.boot.instance;

import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.boot.runtime.CloseableStack;
import io.cornerstone.server.boot.runtime.TemporaryDirectory;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.instance.InstanceFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the data directory of an instance. */
final class InstanceDirectory {
  private InstanceDirectory() {}

  /** Locks the directory until {@code opened} closes, which also deletes a temporary one. */
  static InstanceFiles lock(StorageConfig storage, Disk given, CloseableStack opened)
      throws IOException {
    final Disk disk = TemporaryDirectory.diskFor(storage, given);
    final boolean isTemporary = storage.dataDir().isEmpty();
    final Path dataDir = storage.dataDir().orElseGet(TemporaryDirectory::create);
    if (isTemporary) {
      opened.push(() -> disk.delete(dataDir));
    }
    final InstanceFiles files =
        new InstanceFiles(disk, dataDir, storage.walDir().orElse(null), FileSizes.DEFAULT);
    final AutoCloseable lock = files.lock();
    opened.push(() -> unlock(lock));
    return files;
  }

  private static void unlock(AutoCloseable lock) throws IOException {
    try {
      lock.close();
    } catch (Exception e) {
      throw new IOException("cannot unlock the data directory", e);
    }
  }
}

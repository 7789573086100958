package io.cornerstone.server.datadir;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the data directory of an initial member whose store already has content. The folder
 * {@code member} gets its name only when it is complete, and a failure leaves nothing behind. All
 * work is done inside the data directory, which may be a mount point below a read-only parent.
 */
public final class RestoredDirectory {
  private static final String MEMBER = "member";
  private static final String UNFINISHED = "member.restoring";

  private RestoredDirectory() {}

  /**
   * @param walDir the directory of the log, which may have other files; null for the usual one
   * @throws IOException if {@code dataDir} is not empty, if {@code walDir} has a log, or if the
   *     content throws it
   */
  public static void create(
      Disk disk, Path dataDir, @Nullable Path walDir, InitialCluster initial, StoreContent content)
      throws IOException {
    checkEmpty(disk, dataDir);
    if (walDir != null && !logFiles(disk, walDir).isEmpty()) {
      throw new IOException(
          "WAL directory "
              + walDir
              + " already has a log: move it away, or name another directory");
    }
    final Path target = dataDir.toAbsolutePath().normalize();
    final Path place = target.resolve(UNFINISHED);
    final Path log =
        walDir == null ? target.resolve("member/wal") : walDir.toAbsolutePath().normalize();
    final boolean isNew = !disk.exists(target);
    disk.delete(place);
    try {
      disk.createDirectories(place);
      if (log.startsWith(target.resolve(MEMBER))) {
        fillWithLogInside(disk, place, target.relativize(log), initial, content);
        publish(disk, place, target);
      } else {
        fillWithLogOutside(disk, place, target, log, initial, content);
      }
    } finally {
      disk.delete(place);
      if (isNew && disk.list(target).isEmpty()) {
        disk.delete(target);
      }
    }
    disk.syncDirectory(target);
  }

  /** Refuses a directory without a member in which a restore has begun. */
  public static void checkNotBegun(Disk disk, Path dataDir) throws IOException {
    if (disk.exists(dataDir.resolve(UNFINISHED).resolve(MEMBER))) {
      throw new IOException(
          "the restore into data directory %s has not finished: empty it, and restore again"
              .formatted(dataDir));
    }
  }

  private static void checkEmpty(Disk disk, Path dataDir) throws IOException {
    for (String name : disk.list(dataDir)) {
      if (!name.equals("lost+found") && !name.equals(UNFINISHED)) {
        throw new IOException("data directory " + dataDir + " is not empty");
      }
    }
  }

  private static void publish(Disk disk, Path place, Path target) throws IOException {
    disk.rename(place.resolve(MEMBER), target.resolve(MEMBER));
    disk.syncDirectory(target);
  }

  private static void fillWithLogInside(
      Disk disk, Path place, Path log, InitialCluster initial, StoreContent content)
      throws IOException {
    try (DataDirectory directory =
        log.equals(Path.of("member/wal"))
            ? DataDirectory.lock(disk, place, FileSizes.DEFAULT)
            : DataDirectory.lock(disk, place, place.resolve(log), FileSizes.DEFAULT)) {
      directory.fill(initial, content);
    }
  }

  /** Deletes a log only after it has got the lock, since the log may be another member's. */
  private static void fillWithLogOutside(
      Disk disk, Path place, Path target, Path log, InitialCluster initial, StoreContent content)
      throws IOException {
    final boolean isNew = !disk.exists(log);
    final DataDirectory directory = DataDirectory.lock(disk, place, log, FileSizes.DEFAULT);
    try {
      try (directory) {
        directory.fill(initial, content);
      }
      publish(disk, place, target);
    } catch (IOException | RuntimeException e) {
      for (String name : logFiles(disk, log)) {
        disk.delete(log.resolve(name));
      }
      disk.delete(isNew ? log : log.resolve("lock"));
      throw e;
    }
  }

  /** Returns the names of the files of a {@link Wal} in a directory that may have other content. */
  public static List<String> logFiles(Disk disk, Path directory) throws IOException {
    return disk.list(directory).stream()
        .filter(name -> name.endsWith(".wal") || name.endsWith(".wal.tmp"))
        .toList();
  }
}

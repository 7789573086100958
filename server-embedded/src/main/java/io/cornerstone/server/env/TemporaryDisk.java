package io.cornerstone.server.env;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A disk for files that no later process reads, which therefore leaves out all syncs. A write can
 * then fail unseen, and a cleaner of temporary files can delete some. {@link #checkWrites} finds
 * both before this process uses the files again. Thread-safe.
 */
public final class TemporaryDisk implements Disk {
  private final Disk disk;

  /** The files that were written here, and the sizes that they must have at least. */
  private final Map<Path, AtomicLong> sizes = new ConcurrentHashMap<>();

  /** The files lack something that was written to them. That never passes. */
  public static final class LostWritesException extends IOException implements Damage {
    private static final long serialVersionUID = 1;

    LostWritesException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  public TemporaryDisk(Disk disk) {
    this.disk = disk;
  }

  /**
   * Syncs all files, which reports the writes that have failed since. Nothing may use the files
   * meanwhile.
   *
   * @throws LostWritesException if a write has failed unseen, or a file is missing or too short
   * @throws IOException if the files cannot be checked now
   */
  public void checkWrites() throws IOException {
    for (Map.Entry<Path, AtomicLong> written : sizes.entrySet()) {
      try (DiskFile file = disk.open(written.getKey(), true)) {
        if (file.size() < written.getValue().get()) {
          throw new LostWritesException(written.getKey() + " has lost its end", null);
        }
        sync(file, written.getValue());
      } catch (NoSuchFileException e) {
        throw new LostWritesException(written.getKey() + " is missing", e);
      }
    }
  }

  /** The system reports a failed write only once, so the file stays too short from then on. */
  private static void sync(DiskFile file, AtomicLong sizeMin) throws IOException {
    try {
      file.sync();
    } catch (IOException e) {
      sizeMin.set(Long.MAX_VALUE);
      throw new LostWritesException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    final DiskFile file = disk.create(path);
    sizes.remove(path);
    return unsynced(path, file);
  }

  @Override
  public DiskFile open(Path path, boolean writable) throws IOException {
    return writable ? unsynced(path, disk.open(path, true)) : disk.open(path, false);
  }

  private DiskFile unsynced(Path path, DiskFile file) {
    return new Unsynced(file, sizes.computeIfAbsent(path, any -> new AtomicLong()));
  }

  @Override
  public boolean exists(Path path) throws IOException {
    return disk.exists(path);
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    return disk.list(directory);
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    disk.createDirectoriesUnsynced(directory);
  }

  /** The sizes are forgotten first, so that an error between the steps leaves no wrong one. */
  @Override
  public void rename(Path from, Path to) throws IOException {
    final Map<Path, AtomicLong> moved = new HashMap<>();
    sizes.forEach((path, size) -> {
      if (path.startsWith(from)) {
        moved.put(to.resolve(from.relativize(path)), size);
      }
    });
    sizes.keySet().removeIf(path -> path.startsWith(from) || path.startsWith(to));
    disk.rename(from, to);
    sizes.putAll(moved);
  }

  @Override
  public void delete(Path path) throws IOException {
    sizes.keySet().removeIf(file -> file.startsWith(path));
    disk.delete(path);
  }

  @Override
  public void syncDirectory(Path directory) {}

  @Override
  public AutoCloseable lock(Path lockFile) throws IOException {
    return disk.lock(lockFile);
  }

  private record Unsynced(DiskFile file, AtomicLong sizeMin) implements DiskFile {
    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      final long end = source.hasRemaining() ? position + source.remaining() : 0;
      file.write(source, position);
      sizeMin.accumulateAndGet(end, Math::max);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      return file.read(target, position);
    }

    @Override
    public void sync() {}

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void truncate(long size) throws IOException {
      sizeMin.accumulateAndGet(size, Math::min);
      file.truncate(size);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}

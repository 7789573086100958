package io.cornerstone.server.env;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A disk that its owner takes back, so that the same process can open the files again. A user that
 * has run out of heap, or whose thread hangs, may not have closed its files and locks. {@link
 * #close} refuses all further operations, and releases them as soon as no operation is in progress.
 * Thread-safe.
 */
public final class LentDisk implements Disk, AutoCloseable {
  private static final ServerLog log = ServerLog.of(LentDisk.class);

  private final Disk disk;
  private final Set<AutoCloseable> files = ConcurrentHashMap.newKeySet();
  private final Set<AutoCloseable> locks = ConcurrentHashMap.newKeySet();
  private final AtomicInteger operations = new AtomicInteger(); // Those in progress.
  private volatile boolean isClosed;

  private interface Query<T> {
    T run() throws IOException;
  }

  private interface Change {
    void run() throws IOException;
  }

  public LentDisk(Disk disk) {
    this.disk = disk;
  }

  /** Does not wait for an operation that hangs. May be repeated after an error. */
  @Override
  public void close() {
    isClosed = true;
    if (operations.get() == 0) {
      releaseAll();
    }
  }

  private void releaseAll() {
    files.forEach(file -> release(file, files));
    locks.forEach(lock -> release(lock, locks));
  }

  private static void release(AutoCloseable resource, Set<AutoCloseable> open) {
    try {
      resource.close();
    } catch (Exception e) {
      log.warn("a file that was left open cannot be closed", e);
    }
    open.remove(resource);
  }

  private void begin() throws IOException {
    operations.incrementAndGet();
    if (isClosed) {
      end();
      throw new ClosedChannelException();
    }
  }

  private void end() {
    if (operations.decrementAndGet() == 0 && isClosed) {
      releaseAll();
    }
  }

  private <T> T query(Query<T> query) throws IOException {
    begin();
    try {
      return query.run();
    } finally {
      end();
    }
  }

  private void change(Change change) throws IOException {
    begin();
    try {
      change.run();
    } finally {
      end();
    }
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    return query(() -> new LentFile(disk.create(path)));
  }

  @Override
  public DiskFile open(Path path, boolean writable) throws IOException {
    return query(() -> new LentFile(disk.open(path, writable)));
  }

  @Override
  public boolean exists(Path path) throws IOException {
    return query(() -> disk.exists(path));
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    return query(() -> disk.list(directory));
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    change(() -> disk.createDirectories(directory));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    change(() -> disk.rename(from, to));
  }

  @Override
  public void delete(Path path) throws IOException {
    change(() -> disk.delete(path));
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    change(() -> disk.syncDirectory(directory));
  }

  @Override
  public AutoCloseable lock(Path lockFile) throws IOException {
    return query(() -> {
      final AutoCloseable lock = disk.lock(lockFile);
      locks.add(lock);
      return () -> {
        lock.close();
        locks.remove(lock);
      };
    });
  }

  private final class LentFile implements DiskFile {
    private final DiskFile file;

    LentFile(DiskFile file) {
      this.file = file;
      files.add(file);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      change(() -> file.write(source, position));
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      begin();
      try {
        return file.read(target, position);
      } finally {
        end();
      }
    }

    @Override
    public void sync() throws IOException {
      change(file::sync);
    }

    @Override
    public long size() throws IOException {
      return query(file::size);
    }

    @Override
    public void truncate(long size) throws IOException {
      change(() -> file.truncate(size));
    }

    @Override
    public void close() throws IOException {
      try {
        file.close();
      } finally {
        files.remove(file);
      }
    }
  }
}

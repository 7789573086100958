package io.cornerstone.testkit.cluster;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A disk with the rules of Windows for open files. The JDK opens files so that they can be renamed
 * and deleted. But an open file cannot be replaced, a directory with an open file can neither be
 * renamed nor deleted, and the name of a deleted file can stay in use until it is closed.
 */
final class WindowsDisk implements Disk {
  private final Disk disk = new FileDisk();
  private final Map<Object, Path> open = new HashMap<>();
  private final List<String> refused = new ArrayList<>();

  synchronized List<String> refused() {
    return List.copyOf(refused);
  }

  synchronized List<Path> openFiles() {
    return List.copyOf(open.values());
  }

  private void refuseIfOpen(String operation, Path path) throws IOException {
    for (Path file : open.values()) {
      if (file.startsWith(path)) {
        refused.add(operation + " " + path + " while " + file + " is open");
        throw new AccessDeniedException(path.toString());
      }
    }
  }

  @Override
  public synchronized DiskFile create(Path path) throws IOException {
    refuseIfOpen("create", path);
    return track(disk.create(path), path);
  }

  @Override
  public synchronized DiskFile open(Path path, boolean writable) throws IOException {
    return track(disk.open(path, writable), path);
  }

  private DiskFile track(DiskFile file, Path path) {
    open.put(file, path);
    return new Tracked(file);
  }

  private synchronized void closed(Object file) {
    open.remove(file);
  }

  @Override
  public synchronized void rename(Path from, Path to) throws IOException {
    refuseIfOpen("replace", to);
    if (Files.isDirectory(from)) {
      refuseIfOpen("rename", from);
    }
    if (Files.isDirectory(to)) {
      refused.add("replace the directory " + to);
      throw new AccessDeniedException(to.toString());
    }
    disk.rename(from, to);
    open.replaceAll((file, path) -> path.equals(from) ? to : path);
  }

  @Override
  public synchronized void delete(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      refuseIfOpen("delete", path);
    }
    disk.delete(path);
  }

  @Override
  public synchronized AutoCloseable lock(Path lockFile) throws IOException {
    AutoCloseable lock = disk.lock(lockFile);
    open.put(lock, lockFile);
    return () -> {
      lock.close();
      closed(lock);
    };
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
    disk.createDirectories(directory);
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    disk.syncDirectory(directory);
  }

  private final class Tracked implements DiskFile {
    private final DiskFile file;

    Tracked(DiskFile file) {
      this.file = file;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      file.write(source, position);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      return file.read(target, position);
    }

    @Override
    public void sync() throws IOException {
      file.sync();
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(size);
    }

    @Override
    public void close() throws IOException {
      file.close();
      closed(file);
    }
  }
}

package io.cornerstone.server.datadir;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.version.Program;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The lowest version of a program that may open a data directory. A directory of the first version
 * has no mark.
 *
 * <p>The mark has the form of a further store, whose only segment is a header with that version.
 * Programs that do not know the mark open every store to find the most advanced one, and so refuse
 * the directory as one of a newer format. Thread-safe.
 */
public final class VersionMark {
  /** The name among the stores; no log index reaches it. */
  static final String NAME = "ffffffffffffffff";

  private static final String SEGMENT = "0000000000000001-0000000000000001-00000000.seg";
  private static final long MAGIC = 0x434F524E53454731L; // "CORNSEG1"
  private static final int BYTES = 36;

  private final Disk disk;
  private final Path stores;
  private final Path file;
  private final Object lock = new Object();

  VersionMark(Disk disk, Path stores) {
    this.disk = disk;
    this.stores = stores;
    this.file = stores.resolve(NAME).resolve(SEGMENT);
  }

  /**
   * Checks that a program may open the directory.
   *
   * @throws IOException with a message of one line, if it is too old or the mark is damaged
   */
  public void check(Program program, Path dataDir) throws IOException {
    final int version = read();
    if (version > program.version()) {
      throw new IOException(program.tooOldFor("data directory " + dataDir, version));
    }
  }

  /** Raises the mark to at least {@code version}; atomic, and durable on return. */
  public void raise(int version) throws IOException {
    if (version == Program.FIRST) {
      return;
    }
    synchronized (lock) {
      if (version > read()) {
        write(version);
      }
      // Also for an existing mark: a killed process may not have synced its name.
      disk.syncDirectory(stores.resolve(NAME));
      disk.syncDirectory(stores);
    }
  }

  private int read() throws IOException {
    if (!disk.exists(stores.resolve(NAME))) {
      return Program.FIRST;
    }
    final ByteBuffer found = ByteBuffer.allocate(BYTES);
    try (DiskFile opened = disk.open(file, false)) {
      opened.read(found, 0);
    }
    final int version = found.getInt(Long.BYTES);
    if (!Arrays.equals(found.array(), header(version))) {
      throw new IOException("version mark " + file + " is damaged");
    }
    return version;
  }

  private void write(int version) throws IOException {
    final Path unfinished = stores.resolve(NAME + ".incoming");
    disk.delete(unfinished);
    disk.createDirectories(unfinished);
    try (DiskFile created = disk.create(unfinished.resolve(SEGMENT))) {
      created.write(ByteBuffer.wrap(header(version)), 0);
      created.sync();
    }
    disk.syncDirectory(unfinished);
    if (disk.exists(file)) {
      disk.rename(unfinished.resolve(SEGMENT), file);
      disk.syncDirectory(stores.resolve(NAME));
      disk.delete(unfinished);
    } else {
      disk.rename(unfinished, stores.resolve(NAME));
    }
  }

  /** The header of segment 1 as the first version reads it. This layout must never change. */
  private static byte[] header(int version) {
    final ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    bytes.putLong(MAGIC).putInt(version).putLong(1).putLong(1).putInt(0);
    final CRC32C sum = new CRC32C();
    sum.update(bytes.array(), 0, bytes.position());
    return bytes.putInt((int) sum.getValue()).array();
  }
}

package io.cornerstone.server.wal;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Opens an existing log: reads all segments, and cleans up after a crash.
 *
 * <p>The log begins at the last segment that is marked as its beginning. If that segment was
 * deleted by a compaction, the log begins at the first one of the consecutive segments that lead to
 * the last. Earlier segments are left over from an interrupted compaction or reset.
 */
final class LogOpener {
  private final Disk disk;
  private final Path directory;
  private final Wal.Options options;

  LogOpener(Disk disk, Path directory, Wal.Options options) {
    this.disk = disk;
    this.directory = directory;
    this.options = options;
  }

  /** The names of the segments in a directory, in order. */
  static List<WalFileName> segments(Disk disk, Path directory) throws IOException {
    List<WalFileName> names = new ArrayList<>();
    for (String file : disk.list(directory)) {
      WalFileName.parse(file).ifPresent(names::add);
    }
    names.sort(Comparator.comparingLong(WalFileName::sequence));
    return names;
  }

  /** Deletes segments that a crash has left incomplete. */
  static void deleteUnfinished(Disk disk, Path directory) throws IOException {
    for (String file : disk.list(directory)) {
      if (file.endsWith(WalFileName.TEMPORARY)) {
        disk.delete(directory.resolve(file));
      }
    }
  }

  Wal.Recovered open() throws IOException {
    List<WalFileName> all = segments(disk, directory);
    if (all.isEmpty()) {
      throw new NoSuchFileException(
          directory.toString(), null, "no write-ahead log in this directory");
    }
    requireDistinct(all);
    List<WalFileName> live = all.subList(firstLive(all), all.size());
    LogReplay replay = new LogReplay(live.get(0).firstIndex());
    Optional<WalFileReader> before = Optional.empty();
    for (WalFileName name : live.subList(0, live.size() - 1)) {
      before = Optional.of(readSealed(name, before, replay));
    }
    WalFileName last = live.getLast();
    Path path = directory.resolve(last.toString());
    DiskFile file = disk.open(path, true);
    boolean done = false;
    try {
      WalFileReader reader = read(file, last, before, replay, true);
      Optional<String> problem = replay.problem();
      if (problem.isPresent()) {
        throw reader.damaged(reader.position(), problem.get());
      }
      makeDurable(file, reader);
      deleteLeftOver(all.subList(0, all.size() - live.size()));
      Wal wal =
          new Wal(
              new WalFiles(disk, directory, reader.header().metadata(), options, live),
              WalFileWriter.after(reader, file, options.segmentBytes()),
              replay);
      done = true;
      return new Wal.Recovered(
          wal, reader.header().metadata(), replay.start(), replay.hardState(), replay.entries());
    } finally {
      if (!done) {
        file.close();
      }
    }
  }

  private void requireDistinct(List<WalFileName> all) throws Wal.DamagedException {
    for (int i = 1; i < all.size(); i++) {
      if (all.get(i).sequence() == all.get(i - 1).sequence()) {
        throw new Wal.DamagedException(
            directory.resolve(all.get(i).toString()), 0, "another file has the same sequence");
      }
    }
  }

  private int firstLive(List<WalFileName> all) throws IOException {
    int first = all.size() - 1;
    while (first > 0
        && all.get(first - 1).sequence() == all.get(first).sequence() - 1
        && !header(all.get(first)).begins()) {
      first--;
    }
    return first;
  }

  private WalFileHeader header(WalFileName name) throws IOException {
    Path path = directory.resolve(name.toString());
    try (DiskFile file = disk.open(path, false)) {
      return WalFileReader.open(file, path, name).header();
    }
  }

  private WalFileReader readSealed(
      WalFileName name, Optional<WalFileReader> before, LogReplay replay) throws IOException {
    try (DiskFile file = disk.open(directory.resolve(name.toString()), false)) {
      return read(file, name, before, replay, false);
    }
  }

  private WalFileReader read(
      DiskFile file,
      WalFileName name,
      Optional<WalFileReader> before,
      LogReplay replay,
      boolean isLastSegment)
      throws IOException {
    WalFileReader reader = WalFileReader.open(file, directory.resolve(name.toString()), name);
    if (before.isPresent()) {
      requireSuccession(before.get(), reader);
    }
    for (var batch = reader.next(isLastSegment);
        batch != null;
        batch = reader.next(isLastSegment)) {
      Optional<String> problem = replay.apply(batch);
      if (problem.isPresent()) {
        throw reader.damaged(reader.position(), problem.get());
      }
    }
    return reader;
  }

  private static void requireSuccession(WalFileReader before, WalFileReader after)
      throws Wal.DamagedException {
    WalFileHeader header = after.header();
    if (!header.metadata().equals(before.header().metadata())) {
      throw after.damaged(0, "it belongs to another cluster or member than the one before it");
    }
    if (header.firstBatch() != before.nextBatch() || header.chain() != before.chain()) {
      throw before.damaged(before.position(), "the next segment does not continue this one");
    }
  }

  /**
   * Makes the last batch durable, which a killed process may not have synced. Writes it again
   * before the sync: after a failed sync, the operating system may consider the data clean and
   * would not write it.
   */
  private void makeDurable(DiskFile file, WalFileReader reader) throws IOException {
    if (reader.isCut()) {
      file.truncate(reader.position());
    }
    ByteBuffer batch = ByteBuffer.allocate((int) (reader.position() - reader.lastStart()));
    file.read(batch, reader.lastStart());
    file.write(batch.flip(), reader.lastStart());
    file.sync();
    disk.syncDirectory(directory);
  }

  private void deleteLeftOver(List<WalFileName> names) throws IOException {
    for (WalFileName name : names) {
      disk.delete(directory.resolve(name.toString()));
    }
    deleteUnfinished(disk, directory);
  }
}

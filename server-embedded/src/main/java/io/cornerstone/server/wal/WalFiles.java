package io.cornerstone.server.wal;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates and deletes the segment files of one log. */
final class WalFiles {
  private final Disk disk;
  private final Path directory;
  private final Wal.Metadata metadata;
  private final Wal.Options options;
  private final List<WalFileName> names; // In order; the last one is being written.

  WalFiles(
      Disk disk,
      Path directory,
      Wal.Metadata metadata,
      Wal.Options options,
      List<WalFileName> names) {
    this.disk = disk;
    this.directory = directory;
    this.metadata = metadata;
    this.options = options;
    this.names = new ArrayList<>(names);
  }

  /**
   * Creates the next segment with {@code records} as its first batch. Durable on return. The file
   * is renamed to its final name after it was synced, so files with a final name are always
   * complete.
   */
  WalFileWriter create(
      long firstIndex, boolean begins, long firstBatch, int chain, RecordWriter records)
      throws IOException {
    long sequence = names.isEmpty() ? 0 : names.getLast().sequence() + 1;
    WalFileName name = new WalFileName(sequence, firstIndex);
    Path temporary = directory.resolve(name + WalFileName.TEMPORARY);
    DiskFile file = disk.create(temporary);
    boolean done = false;
    try {
      WalFileHeader header = new WalFileHeader(metadata, name, begins, firstBatch, chain);
      WalFileWriter writer = new WalFileWriter(file, header, options.segmentBytes());
      writer.begin(header, records);
      disk.rename(temporary, directory.resolve(name.toString()));
      disk.syncDirectory(directory);
      names.add(name);
      done = true;
      return writer;
    } finally {
      if (!done) {
        file.close();
      }
    }
  }

  WalReader newReader() {
    return new WalReader(disk, directory);
  }

  long segmentBytes() {
    return options.segmentBytes();
  }

  /** Deletes the segments that only contain entries up to {@code startIndex}. */
  void deleteUpTo(long startIndex) throws IOException {
    int kept = names.size() - 1;
    // When a segment with firstIndex <= startIndex + 1 was begun, no later entry existed yet.
    while (kept > 0 && names.get(kept).firstIndex() > startIndex + 1) {
      kept--;
    }
    deleteBefore(kept);
  }

  /** Deletes all segments except the current one. */
  void deleteAllButLast() throws IOException {
    deleteBefore(names.size() - 1);
  }

  private void deleteBefore(int kept) throws IOException {
    if (kept == 0) {
      return;
    }
    for (WalFileName name : names.subList(0, kept)) {
      disk.delete(directory.resolve(name.toString()));
    }
    names.subList(0, kept).clear();
    disk.syncDirectory(directory);
  }
}

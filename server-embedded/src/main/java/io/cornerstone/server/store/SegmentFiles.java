package io.cornerstone.server.store;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import java.io.IOException;
import java.nio.file.Path;

/** Creates and opens the segments of one engine. Writer thread only. */
final class SegmentFiles {
  /**
   * Bytes of a segment that stay in memory after they were written to the file. Kept small, so that
   * the buffers are collected before they reach the old generation.
   */
  private static final long TAIL_BYTES = 512 << 10;

  private final Disk disk;
  private final Path directory;
  private final BlockCache cache;
  private long nextSerial = 1;

  SegmentFiles(Disk disk, Path directory, long cacheBytes) {
    this.disk = disk;
    this.directory = directory;
    this.cache = new BlockCache(cacheBytes);
  }

  Disk disk() {
    return disk;
  }

  Path directory() {
    return directory;
  }

  Path path(SegmentName name) {
    return directory.resolve(name.fileName());
  }

  /** The path of a segment until it is complete. */
  Path temporaryPath(SegmentName name) {
    return directory.resolve(name.fileName() + SegmentName.TEMPORARY_SUFFIX);
  }

  /** Creates a segment in a new file. The header is written later. */
  SegmentWriter create(SegmentName name, Path path) throws IOException {
    DiskFile file = disk.create(path);
    Tail tail = new Tail(Footer.HEADER, TAIL_BYTES);
    Segment segment = new Segment(name, nextSerial++, file, new BlockIndex(), tail, cache);
    return SegmentWriter.start(segment, tail);
  }

  /** Deletes a segment that was not completed. */
  void discard(Segment unfinished) throws IOException {
    unfinished.release();
    Path path = temporaryPath(unfinished.name);
    if (disk.exists(path)) {
      disk.delete(path);
    }
  }

  /** A complete segment with its footer. */
  Segment sealed(SegmentName name, DiskFile file, Footer footer) throws IOException {
    Segment segment = new Segment(name, nextSerial++, file, footer.index(), null, cache);
    segment.setCounters(footer);
    segment.setFileBytes(file.size());
    segment.setDurableEnd(footer.bodyEnd());
    segment.publish(footer.bodyEnd());
    return segment;
  }

  /** Opens a complete segment. An invalid header or footer is damage. */
  Segment openSealed(SegmentName name) throws IOException {
    DiskFile file = disk.open(path(name), false);
    try {
      Footer footer = Footer.read(file, name);
      if (!Footer.hasHeader(file, name)) {
        throw new DamagedStoreException(name.fileName(), 0, "the header fails its checksum");
      }
      if (footer == null) {
        throw new DamagedStoreException(
            name.fileName(), file.size(), "the segment does not end with a valid footer");
      }
      return sealed(name, file, footer);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** Continues a segment after its last commit mark. */
  SegmentWriter resume(SegmentName name, DiskFile file, LastSegment.Content content) {
    Tail tail = new Tail(content.end(), TAIL_BYTES);
    Segment segment = new Segment(name, nextSerial++, file, content.index(), tail, cache);
    segment.setCounters(content.counters());
    segment.setFileBytes(content.end());
    segment.setDurableEnd(content.end());
    segment.publish(content.end());
    return new SegmentWriter(segment, tail, content.chain());
  }
}

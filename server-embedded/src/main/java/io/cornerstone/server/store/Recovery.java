package io.cornerstone.server.store;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.raft.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Opens a directory: finds the valid files, truncates the log after its last commit mark, and
 * deletes what a crash left behind. Everything in the result is durable.
 */
final class Recovery {
  /**
   * What was found.
   *
   * @param sealed in order
   * @param writer of the active segment; null if the next one must be started
   * @param nextNumber of the segment to start then
   */
  record Result(
      List<Segment> sealed,
      @Nullable SegmentWriter writer,
      long nextNumber,
      StateMaps state,
      LogPosition applied) {}

  private static final int REWRITE_BYTES = 64 << 10;

  private final SegmentFiles files;
  private final Disk disk;
  private final List<Segment> sealed = new ArrayList<>();
  private @Nullable DiskFile lastFile;

  private Recovery(SegmentFiles files) {
    this.files = files;
    this.disk = files.disk();
  }

  static Result open(SegmentFiles files) throws IOException {
    Recovery recovery = new Recovery(files);
    try {
      return recovery.run();
    } catch (IOException | RuntimeException e) {
      recovery.closeAfter(e);
      throw e;
    }
  }

  private Result run() throws IOException {
    disk.createDirectories(files.directory());
    // First: the names that a killed process left may be lost later than the deletions below.
    disk.syncDirectory(files.directory());
    List<String> names = disk.list(files.directory());
    List<SegmentName> superseded = new ArrayList<>();
    List<SegmentName> rest = currentNames(names, superseded);
    Result result = null;
    while (result == null && !rest.isEmpty()) {
      result = openLast(rest.removeLast(), rest);
    }
    for (SegmentName name : superseded) {
      disk.delete(files.path(name));
    }
    for (String name : names) {
      if (name.endsWith(SegmentName.TEMPORARY_SUFFIX)) {
        disk.delete(files.directory().resolve(name));
      }
    }
    return result == null
        ? new Result(List.of(), null, 1, new StateMaps(), LogPosition.ZERO)
        : result;
  }

  /** The names that no other file replaces, in order. */
  private static List<SegmentName> currentNames(List<String> names, List<SegmentName> superseded) {
    TreeSet<SegmentName> all = new TreeSet<>();
    names.forEach(name -> SegmentName.parse(name).ifPresent(all::add));
    List<SegmentName> current = new ArrayList<>();
    for (SegmentName name : all) {
      boolean isSuperseded = all.stream().anyMatch(other -> other.supersedes(name));
      (isSuperseded ? superseded : current).add(name);
    }
    return current;
  }

  /** Checks that no segment from number 1 to the last valid one is missing. */
  private static void requireAll(List<SegmentName> before, SegmentName last)
      throws DamagedStoreException {
    List<SegmentName> names = new ArrayList<>(before);
    names.add(last);
    long next = 1;
    for (SegmentName name : names) {
      if (name.first() != next || name.last() < next) {
        throw new DamagedStoreException(
            name.fileName(), 0, "expected segment " + next + " here: files are missing");
      }
      next = name.last() + 1;
    }
  }

  /** Opens the last segment, then those before it; null if the last one holds no commit. */
  private @Nullable Result openLast(SegmentName name, List<SegmentName> before) throws IOException {
    requireLog(name);
    DiskFile file = disk.open(files.path(name), true);
    lastFile = file;
    LastSegment last = new LastSegment(name, file);
    LastSegment.Content content = last.read();
    if (content == null) {
      discard(name, file, before);
      return null;
    }
    requireAll(before, name);
    for (SegmentName earlier : before) {
      sealed.add(files.openSealed(earlier));
    }
    Footer footer = last.footer();
    if (footer == null && file.size() > content.end()) {
      file.truncate(content.end());
    }
    rewrite(file, content.durableEnd());
    file.sync(); // Also prevents that truncated data reappears between later records.
    SegmentWriter writer = null;
    if (footer == null) {
      writer = files.resume(name, file, content);
    } else {
      sealed.add(files.sealed(name, file, footer));
    }
    return new Result(sealed, writer, name.last() + 1, content.state(), content.applied());
  }

  /**
   * Writes the end of the file again. If a sync of it failed in an earlier process, the system may
   * consider it clean, and the next sync would not write it.
   */
  private static void rewrite(DiskFile file, long from) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(REWRITE_BYTES);
    long position = from;
    while (file.read(buffer, position) > 0) {
      int length = buffer.flip().remaining();
      file.write(buffer, position);
      position += length;
      buffer.clear();
    }
  }

  /**
   * Checks that the last segment is not a rewritten one: a segment is only rewritten when a later
   * one is durable.
   */
  private static void requireLog(SegmentName last) throws DamagedStoreException {
    if (!last.isLog()) {
      throw new DamagedStoreException(
          last.fileName(), 0, "the last segment is a rewritten one: later segments are missing");
    }
  }

  /**
   * Deletes a segment without header or commit, which was just being started. The previous segment
   * is then the last one, and possibly not sealed.
   */
  private void discard(SegmentName name, DiskFile file, List<SegmentName> before)
      throws IOException {
    if (!before.isEmpty()) {
      requireLog(before.getLast());
    }
    lastFile = null;
    file.close();
    disk.delete(files.path(name));
    disk.syncDirectory(files.directory());
  }

  private void closeAfter(Exception cause) {
    for (Segment segment : sealed) {
      segment.release();
    }
    DiskFile file = lastFile;
    if (file != null && sealed.stream().noneMatch(segment -> segment.file() == file)) {
      try {
        file.close();
      } catch (IOException e) {
        cause.addSuppressed(e);
      }
    }
  }
}

package io.cornerstone.server.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaced segments. Their files are deleted when the last reader has released them or, after a
 * crash, at the next open. Writer thread only.
 */
final class Retired {
  private final SegmentFiles files;
  private final List<Segment> segments = new ArrayList<>();

  Retired(SegmentFiles files) {
    this.files = files;
  }

  /** Releases segments that no new reader can find. */
  void add(List<Segment> replaced) {
    segments.addAll(replaced);
    replaced.forEach(Segment::release);
  }

  /** Deletes the files that no reader uses. */
  void delete() throws IOException {
    for (Segment segment : List.copyOf(segments)) {
      if (segment.isFileClosed()) {
        files.disk().delete(files.path(segment.name));
        segments.remove(segment);
      }
    }
  }
}

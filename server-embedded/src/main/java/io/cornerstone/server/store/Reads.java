package io.cornerstone.server.store;

import io.cornerstone.server.mvcc.Engine.ChangeVisitor;
import io.cornerstone.server.mvcc.Engine.ClosedEngineException;
import io.cornerstone.server.mvcc.Engine.StoredChange;
import io.cornerstone.server.mvcc.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Reads changes without locks, on any thread. Holds a reference to a segment while reading it, and
 * retries if the segment was just replaced.
 */
public final class Reads {
  private volatile Segments segments;
  private volatile boolean isClosed;

  Reads(Segments segments) {
    this.segments = segments;
  }

  Segments segments() {
    return segments;
  }

  void replace(Segments changed) {
    segments = changed;
  }

  boolean isClosed() {
    return isClosed;
  }

  void checkOpen() {
    if (isClosed) {
      throw new ClosedEngineException();
    }
  }

  /** Releases the segments. Running reads can finish. */
  void close() {
    isClosed = true;
    segments.all().forEach(Segment::release);
  }

  StoredChange get(Revision revision) {
    Segment segment = acquire(revision, false);
    if (segment != null) {
      try {
        StoredChange change = segment.get(revision);
        if (change != null) {
          return change;
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } finally {
        segment.release();
      }
    }
    throw new NoSuchElementException(
        "no revision " + revision.main() + "." + revision.sub() + " in the store");
  }

  @Nullable StoredChange getInMemory(Revision revision) {
    checkOpen();
    Segment segment = segments.floor(revision);
    try {
      return segment == null ? null : segment.getInMemory(revision);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void scan(Revision from, Revision until, ChangeVisitor visitor) {
    ScanCursor cursor = new ScanCursor(from, until, visitor);
    while (!cursor.isDone()) {
      Segment segment = acquire(cursor.from(), true);
      if (segment == null) {
        return;
      }
      try {
        cursor.scan(segment, segment == segments.active());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } finally {
        segment.release();
      }
    }
  }

  /**
   * Acquires the segment that contains the revision or, with {@code orLater}, the next later one.
   */
  private @Nullable Segment acquire(Revision revision, boolean orLater) {
    while (true) {
      checkOpen();
      Segments now = segments;
      Segment segment = orLater ? now.ceiling(revision) : now.floor(revision);
      if (segment == null || segment.tryAcquire()) {
        return segment;
      }
    }
  }
}

package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.raft.LogPosition;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the revisions: an append-only log of changes, and a few small sorted maps (buckets) for
 * other state.
 *
 * <p>One thread writes; any thread reads. A change is readable as soon as it is appended. The disk
 * always holds the state as of some {@link #commit}: changes after the last complete commit mark
 * are dropped when the engine is opened, and replayed from the write-ahead log.
 *
 * <p>I/O errors are thrown as {@link UncheckedIOException} and stop the member. Reading a closed
 * engine throws {@link ClosedEngineException}.
 */
public interface Engine extends ChangeReader, AutoCloseable {
  /** One change. A tombstone has only its key and mod revision set. */
  record Change(Revision revision, boolean tombstone, KeyValue kv) {
    public Event event() {
      return RevisionEvents.event(tombstone, kv);
    }
  }

  /** Receives changes in order; returns false to stop the scan. */
  interface ChangeVisitor {
    boolean visit(Change change);
  }

  /** Appends a change. Revisions must be strictly ascending. */
  void append(Revision revision, boolean tombstone, KeyValue kv);

  /**
   * A change as it is stored. Do not retain it: {@code kv} keeps a whole block of the engine in
   * memory.
   *
   * @param kv an encoded {@link KeyValue}
   */
  record StoredChange(boolean tombstone, ByteString kv) {}

  /** Like {@link #stored}, but returns null unless the change is in memory. */
  default @Nullable StoredChange storedInMemory(Revision revision) {
    return stored(revision);
  }

  /** Visits the live changes with {@code from <= revision < until} in order. */
  void scan(Revision from, Revision until, ChangeVisitor visitor);

  /**
   * Marks a revision that will not be read again, so that its space can be reclaimed. Marks are not
   * persistent: the store repeats them after open, during a scan that has reached the revision.
   */
  void markDead(Revision revision);

  /** Sets an entry of a bucket, as part of the next commit. */
  void putState(String bucket, ByteString key, ByteString value);

  /** Removes an entry of a bucket if present, as part of the next commit. */
  void removeState(String bucket, ByteString key);

  /** An unmodifiable copy of a bucket, in unsigned byte order of the keys. Writer thread only. */
  SortedMap<ByteString, ByteString> state(String bucket);

  /**
   * Marks the current state as the result of applying the log up to {@code applied}. Not durable
   * until the next {@link #sync}.
   */
  void commit(LogPosition applied);

  /**
   * Makes the last commit durable and seals full files. The writer may continue meanwhile. Any
   * thread, but a member does not call it on the writer thread, which would have to wait.
   */
  void sync();

  /**
   * Whether {@link #sync} should be called now. Without it, no file is sealed or rewritten. Any
   * thread.
   */
  boolean isSyncDue();

  /**
   * Whether the data that is not durable exceeds its limit. The caller should then write nothing
   * before the next {@link #sync}. Any thread.
   */
  boolean isSyncOverdue();

  /** The log position of the last commit; {@link LogPosition#ZERO} in a new engine. */
  LogPosition committed();

  /** The log position of the last commit that is known to be durable. */
  LogPosition synced();

  /** An immutable view of the last commit. Any thread can stream it while writes continue. */
  View view();

  /**
   * Starts to rewrite the committed data, to release the disk space of dead revisions. Call it
   * right after a commit; writer thread only.
   */
  void beginDefragment();

  /**
   * Does a bounded step of what {@link #beginDefragment} began. Others may write and read between
   * the steps. Does nothing while the rewrite waits for a {@link #sync}. Writer thread only.
   *
   * @return whether there is more to do
   * @throws RewriteFailedException if the rewrite was abandoned
   */
  boolean defragmentStep();

  /** Size of the files on disk, in bytes, without replaced ones that wait for their last reader. */
  long sizeBytes();

  /** Size of the live data in them, in bytes. */
  long liveBytes();

  /** Grows with each write by what that adds to {@link #sizeBytes}. Writer thread only. */
  long appendedBytes();

  /**
   * Syncs the last commit and closes the engine. Changes after that commit are dropped, as after a
   * crash, because only the caller knows the log position that they belong to.
   */
  @Override
  void close();

  /** Closes the engine without writing anything, like a crash. */
  void abort();

  /** An immutable view of the store. Must be closed to release its files. */
  interface View extends AutoCloseable {
    LogPosition applied();

    /** Writes the whole content in a format from which a new engine can be restored. */
    void writeTo(OutputStream target) throws IOException;

    /**
     * Visits the changes from {@code from} on, in order; the visitor returns false to stop.
     * Includes compacted revisions that were not yet reclaimed when the view was taken, so all
     * scans of a view return the same changes.
     */
    void scan(Revision from, ChangeVisitor visitor) throws IOException;

    /** An unmodifiable copy of a bucket, in unsigned byte order of the keys. */
    SortedMap<ByteString, ByteString> state(String bucket);

    @Override
    void close();
  }

  /** A rewrite was abandoned, for example because the disk is full. The store is unchanged. */
  final class RewriteFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public RewriteFailedException(IOException cause) {
      super("rewriting the store failed: " + cause.getMessage(), cause);
    }
  }

  /** The engine was closed, for example because a snapshot replaced the whole store. */
  final class ClosedEngineException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ClosedEngineException() {
      super("the store is closed");
    }
  }
}

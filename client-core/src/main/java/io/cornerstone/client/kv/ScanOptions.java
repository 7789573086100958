package io.cornerstone.client.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Options of a scan. Immutable; start from {@link #DEFAULT}. */
public final class ScanOptions {
  /** Pages of 500 keys with their values, linearizable, at the newest revision. */
  public static final ScanOptions DEFAULT = new ScanOptions(500, 0, false, false, false);

  private final int pageSize;
  private final long revision;
  private final boolean keysOnly;
  private final boolean serializable;
  private final boolean resumeAfterCompaction;

  private ScanOptions(
      int pageSize,
      long revision,
      boolean keysOnly,
      boolean serializable,
      boolean resumeAfterCompaction) {
    if (resumeAfterCompaction && revision != 0) {
      throw new IllegalArgumentException(
          "withResumeAfterCompaction() cannot be combined with the fixed revision " + revision);
    }
    if (pageSize <= 0) {
      throw new IllegalArgumentException("pageSize must be positive: " + pageSize);
    }
    this.pageSize = pageSize;
    this.revision = revision;
    this.keysOnly = keysOnly;
    this.serializable = serializable;
    this.resumeAfterCompaction = resumeAfterCompaction;
  }

  /**
   * Sets the number of keys per get. It applies to the first page and to pages that replace a
   * broken stream; a server chooses the size of the parts that it streams.
   *
   * @throws IllegalArgumentException if the size is not positive
   */
  public ScanOptions withPageSize(int pageSize) {
    return new ScanOptions(pageSize, revision, keysOnly, serializable, resumeAfterCompaction);
  }

  /**
   * Reads at this revision; 0, the default, for the newest when the first page is read.
   *
   * @throws IllegalArgumentException if it is not 0, and {@link #withResumeAfterCompaction} is set
   */
  public ScanOptions withRevision(long revision) {
    return new ScanOptions(pageSize, revision, keysOnly, serializable, resumeAfterCompaction);
  }

  /** Returns keys without values. etcd 3.7 omits their leases too. */
  public ScanOptions withKeysOnly() {
    return new ScanOptions(pageSize, revision, true, serializable, resumeAfterCompaction);
  }

  /**
   * Reads from the local state of any member, which may be stale. Cheaper for the cluster. If a
   * later page reaches a member that lacks the revision of the first one, the remaining pages are
   * linearizable.
   */
  public ScanOptions withSerializable() {
    return new ScanOptions(pageSize, revision, keysOnly, true, resumeAfterCompaction);
  }

  /**
   * Lets the scan continue after its last key, at the newest revision, if its revision is
   * compacted. The remaining pages are then linearizable.
   *
   * <p>The scan delivers each key that exists throughout exactly once, in order, but is no longer
   * one snapshot. A key that is created or deleted meanwhile may or may not appear.
   *
   * @throws IllegalArgumentException if a {@linkplain #withRevision revision} is set
   */
  public ScanOptions withResumeAfterCompaction() {
    return new ScanOptions(pageSize, revision, keysOnly, serializable, true);
  }

  /** The number of keys per get. */
  public int pageSize() {
    return pageSize;
  }

  /** The revision to read at; 0 for the newest. */
  public long revision() {
    return revision;
  }

  /** Whether values are left out. */
  public boolean keysOnly() {
    return keysOnly;
  }

  /** Whether a member may answer from its local state. */
  public boolean serializable() {
    return serializable;
  }

  /** Whether the scan continues at the newest revision after a compaction. */
  public boolean resumeAfterCompaction() {
    return resumeAfterCompaction;
  }

  private List<Object> settings() {
    return List.of(pageSize, revision, keysOnly, serializable, resumeAfterCompaction);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ScanOptions options && settings().equals(options.settings());
  }

  @Override
  public int hashCode() {
    return settings().hashCode();
  }

  @Override
  public String toString() {
    return "ScanOptions" + settings();
  }
}

package io.cornerstone.client.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Options of a scan. Immutable; start from {@link #DEFAULT}. */
public final class ScanOptions {
  /** Pages of 500 keys with their values, linearizable, at the newest revision. */
  public static final ScanOptions DEFAULT = new ScanOptions(500, 0, false, false);

  private final int pageSize;
  private final long revision;
  private final boolean keysOnly;
  private final boolean serializable;

  /**
   * @deprecated Start from {@link #DEFAULT}.
   */
  @Deprecated
  public ScanOptions(int pageSize, long revision, boolean keysOnly, boolean serializable) {
    if (pageSize <= 0) {
      throw new IllegalArgumentException("pageSize must be positive: " + pageSize);
    }
    this.pageSize = pageSize;
    this.revision = revision;
    this.keysOnly = keysOnly;
    this.serializable = serializable;
  }

  /**
   * Sets the number of keys per get. It applies to the first page and to pages that replace a
   * broken stream; a server chooses the size of the parts that it streams.
   *
   * @throws IllegalArgumentException if the size is not positive
   */
  public ScanOptions withPageSize(int pageSize) {
    return new ScanOptions(pageSize, revision, keysOnly, serializable);
  }

  /** Reads at this revision; 0, the default, for the newest when the first page is read. */
  public ScanOptions withRevision(long revision) {
    return new ScanOptions(pageSize, revision, keysOnly, serializable);
  }

  /** Returns keys without values. etcd 3.7 omits their leases too. */
  public ScanOptions withKeysOnly() {
    return new ScanOptions(pageSize, revision, true, serializable);
  }

  /**
   * Reads from the local state of any member, which may be stale. Cheaper for the cluster. If a
   * later page reaches a member that lacks the revision of the first one, the remaining pages are
   * linearizable.
   */
  public ScanOptions withSerializable() {
    return new ScanOptions(pageSize, revision, keysOnly, true);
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

  private List<Object> settings() {
    return List.of(pageSize, revision, keysOnly, serializable);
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

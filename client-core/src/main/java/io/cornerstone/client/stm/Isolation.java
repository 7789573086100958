package io.cornerstone.client.stm;

/**
 * The isolation of a transaction, from strict to weak.
 *
 * <p>At every level, writes are atomic. Every level but {@link #READ_COMMITTED} prevents lost
 * updates of keys that the transaction reads before it writes them.
 */
public enum Isolation {
  /**
   * Serializable. In addition, a key that is written without being read must not have been put by
   * another client since the first read. The default, as in etcd's own client.
   */
  SERIALIZABLE_SNAPSHOT(true, true, true),
  /**
   * Transactions behave as if they ran one after the other: all reads see one revision, and no key
   * or range that was read has changed at commit.
   */
  SERIALIZABLE(true, true, false),
  /**
   * All reads see one revision, and the written keys have not been changed by another client since.
   * Two transactions that read the same keys and write different ones can both succeed (write
   * skew). The deletion of a key that the transaction writes without reading it is no conflict.
   */
  SNAPSHOT(true, false, true),
  /**
   * Each read sees the newest revision, repeated reads of a key return the same value, and the keys
   * that were read have not changed at commit. Reads of different keys may see different revisions
   * in an attempt that fails, and a range may miss keys that were created meanwhile (phantoms).
   */
  REPEATABLE_READ(false, true, false),
  /** Each read sees the newest revision. The commit has no conditions and never conflicts. */
  READ_COMMITTED(false, false, false);

  private final boolean pinsSnapshot;
  private final boolean comparesReads;
  private final boolean comparesWrites;

  Isolation(boolean pinsSnapshot, boolean comparesReads, boolean comparesWrites) {
    this.pinsSnapshot = pinsSnapshot;
    this.comparesReads = comparesReads;
    this.comparesWrites = comparesWrites;
  }

  /** Whether all reads of an attempt see the revision of the first read. */
  boolean pinsSnapshot() {
    return pinsSnapshot;
  }

  /** Whether keys that were read must not have changed at commit. */
  boolean comparesReads() {
    return comparesReads;
  }

  /** Whether written keys must not have been changed by others at commit. */
  boolean comparesWrites() {
    return comparesWrites;
  }

  /** Whether ranges that were read must have no new keys at commit. */
  boolean guardsRanges() {
    return pinsSnapshot && comparesReads;
  }

  /** Whether this level makes each check that the other one makes. */
  boolean gives(Isolation other) {
    return (pinsSnapshot || !other.pinsSnapshot)
        && (comparesReads || !other.comparesReads)
        && (comparesWrites || !other.comparesWrites);
  }

  /** Whether a transaction without writes needs no commit request. */
  boolean readsNeedNoCommit() {
    return pinsSnapshot || !comparesReads;
  }
}

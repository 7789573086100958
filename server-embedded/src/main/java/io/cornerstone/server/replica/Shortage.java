package io.cornerstone.server.replica;

/** What a member lacks for a write. */
public enum Shortage {
  /** The write fits. */
  NONE,

  /** The files would exceed the quota, or their blocks take most of the full index. */
  FILES,

  /** The index is full. */
  INDEX,

  /** The existing keys and leases alone fill the index, so no compaction can make room. */
  LIVE_KEYS,

  /** The write alone exceeds the quota, so no compaction can make room. */
  QUOTA
}

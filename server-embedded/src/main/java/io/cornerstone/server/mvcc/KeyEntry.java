package io.cornerstone.server.mvcc;

import org.jspecify.annotations.Nullable;

/**
 * An index entry: a key and all revisions that changed it. Immutable: every change creates a new
 * entry that replaces the old one. A reader can use either entry to find the version that is valid
 * at its revision. The values are in the engine.
 *
 * <p>The entry itself holds the latest version (48 bytes with compressed references). Older
 * versions, usually none, are in a list that successive entries share.
 */
final class KeyEntry {
  private static final int TOMBSTONE = 1;
  private static final int LEASED = 2;
  private static final int FLAG_BITS = 2;

  /** The largest sub revision that fits into an entry. */
  static final long SUB_MAX = Integer.MAX_VALUE >> FLAG_BITS;

  // Estimates with compressed references: the entry with its slot and its list of older versions,
  // one version in that list, and the key in the lessor.
  static final int KEY_BYTES = 128;
  static final int VERSION_BYTES = 24;
  private static final int ATTACHED_BYTES = 176;

  private final byte[] key;
  private final @Nullable OlderVersions older;
  // The sub revision of the latest version, shifted left, and the two flags.
  private final int place;
  private final long main;
  // Both are 0 if the latest version is a tombstone.
  private final long createRevision;
  private final long version;

  private KeyEntry(
      byte[] key,
      @Nullable OlderVersions older,
      int place,
      long main,
      long createRevision,
      long version) {
    this.key = key;
    this.older = older;
    this.place = place;
    this.main = main;
    this.createRevision = createRevision;
    this.version = version;
  }

  /** Creates an entry with one version. */
  static KeyEntry first(
      byte[] key, Revision revision, long createRevision, long version, boolean leased) {
    final int place = place(revision, leased ? LEASED : 0);
    return new KeyEntry(key, null, place, revision.main(), createRevision, version);
  }

  /** Creates an entry that consists of a tombstone. */
  static KeyEntry firstTombstone(byte[] key, Revision revision) {
    return new KeyEntry(key, null, place(revision, TOMBSTONE), revision.main(), 0, 0);
  }

  /** Returns this entry with a new version. */
  KeyEntry withPut(Revision revision, long createdAt, long newVersion, boolean leased) {
    final int newPlace = place(revision, leased ? LEASED : 0);
    return new KeyEntry(key, history(), newPlace, revision.main(), createdAt, newVersion);
  }

  /** Returns this entry with a tombstone. */
  KeyEntry withTombstone(Revision revision) {
    return new KeyEntry(key, history(), place(revision, TOMBSTONE), revision.main(), 0, 0);
  }

  private OlderVersions history() {
    return OlderVersions.append(older, main, place);
  }

  private static int place(Revision revision, int flags) {
    return (int) revision.sub() << FLAG_BITS | flags;
  }

  /**
   * The estimated heap of this entry. That of an existing key includes its future tombstone, so a
   * deletion never needs memory that was not counted.
   */
  long heapBytes() {
    final long own = KEY_BYTES + key.length + (long) VERSION_BYTES * versions();
    final long lease = isLeased() ? ATTACHED_BYTES + key.length : 0;
    return own + lease + (isAlive() ? VERSION_BYTES : 0);
  }

  byte[] key() {
    return key;
  }

  /** Whether the key currently exists. */
  boolean isAlive() {
    return (place & TOMBSTONE) == 0;
  }

  /** Whether the key currently exists and is attached to a lease. */
  boolean isLeased() {
    return (place & LEASED) != 0;
  }

  Revision latest() {
    return new Revision(main, place >>> FLAG_BITS);
  }

  /** The create revision of the latest version; 0 for a tombstone. */
  long createRevision() {
    return createRevision;
  }

  /** The version number of the latest version; 0 for a tombstone. */
  long version() {
    return version;
  }

  /** Whether the key existed at {@code revision}. */
  boolean existsAt(long revision) {
    if (main <= revision) {
      return isAlive();
    }
    final int count = older == null ? 0 : older.countUpTo(revision);
    return older != null && count > 0 && (older.place(count - 1) & TOMBSTONE) == 0;
  }

  /** The version that was valid at {@code revision}; null if the key did not exist. */
  @Nullable Match matchAt(long revision) {
    if (main <= revision) {
      return isAlive() ? new Match(this) : null;
    }
    final int count = older == null ? 0 : older.countUpTo(revision);
    if (older == null || count == 0 || (older.place(count - 1) & TOMBSTONE) != 0) {
      return null;
    }
    return new Match(revisionAt(older, count - 1));
  }

  private static Revision revisionAt(OlderVersions versions, int index) {
    return new Revision(versions.main(index), versions.place(index) >>> FLAG_BITS);
  }

  /** The number of versions, including tombstones. */
  int versions() {
    return older == null ? 1 : older.size() + 1;
  }

  /** The version at {@code index}, starting with the oldest. */
  Revision versionAt(int index) {
    return older == null || index == older.size() ? latest() : revisionAt(older, index);
  }

  /**
   * The number of oldest versions that a compaction at {@code compactRevision} makes unreadable:
   * all that were superseded at that revision, and also the latest of the rest if it is a tombstone
   * from before that revision.
   */
  int deadAt(long compactRevision) {
    final int settled = settledAt(compactRevision);
    if (settled == 0) {
      return 0;
    }
    final boolean isTombstone = (placeAt(settled - 1) & TOMBSTONE) != 0;
    final boolean isGone = isTombstone && versionAt(settled - 1).main() < compactRevision;
    return isGone ? settled : settled - 1;
  }

  private int settledAt(long revision) {
    if (main <= revision) {
      return versions();
    }
    return older == null ? 0 : older.countUpTo(revision);
  }

  private int placeAt(int index) {
    return older == null || index == older.size() ? place : older.place(index);
  }

  /** Returns this entry without its {@code count} oldest versions; null if none is left. */
  @Nullable KeyEntry dropOldest(int count) {
    if (count == versions()) {
      return null;
    }
    final OlderVersions rest = older == null || count == 0 ? older : older.dropFirst(count);
    return new KeyEntry(key, rest, place, main, createRevision, version);
  }
}

package io.cornerstone.server.mvcc;

import org.jspecify.annotations.Nullable;

/**
 * An index entry: a key and all revisions that changed it. Immutable: every change creates a new
 * entry that replaces the old one. A reader can use either entry to find the version that is valid
 * at its revision. The values are in the engine.
 *
 * <p>The entry itself holds the latest version (48 bytes with compressed references). Older
 * versions, usually none, are in a list that successive entries share. A tombstone also holds the
 * version before it, so that a deletion needs no memory.
 */
final class KeyEntry {
  private static final int TOMBSTONE = 1;
  private static final int LEASED = 2;
  private static final int FLAG_BITS = 2;

  /** The largest sub revision that fits into an entry. */
  static final long SUB_MAX = Integer.MAX_VALUE >> FLAG_BITS;

  // With compressed references: the entry, its share of the tree, and the key in the lessor.
  private static final int ENTRY_BYTES = 48 + 6;
  private static final int ATTACHED_BYTES = 176;

  private final byte[] key;
  private final @Nullable OlderVersions older;
  // The sub revision of the latest version, shifted left, and the two flags.
  private final int place;
  private final long main;
  // A tombstone has neither. It keeps main and place of the version before it here, or else 0.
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
    return new KeyEntry(key, listed(), place(revision, TOMBSTONE), revision.main(), main, place);
  }

  private OlderVersions history() {
    return OlderVersions.append(listed(), main, place);
  }

  /** All versions but the latest, as a list. */
  private @Nullable OlderVersions listed() {
    return holdsPrevious() ? OlderVersions.append(older, createRevision, (int) version) : older;
  }

  private boolean holdsPrevious() {
    return !isAlive() && createRevision != 0;
  }

  private static int place(Revision revision, int flags) {
    return (int) revision.sub() << FLAG_BITS | flags;
  }

  /** The heap of this entry. A deletion does not increase it. */
  long heapBytes() {
    return latestHeapBytes() + (older == null ? 0 : older.heapBytes());
  }

  /** The part of {@link #heapBytes()} that no compaction frees. */
  long liveHeapBytes() {
    return isAlive() ? latestHeapBytes() : 0;
  }

  private long latestHeapBytes() {
    return heapBytes(key.length) + (isLeased() ? ATTACHED_BYTES + key.length : 0);
  }

  /** The heap of an entry with one version and no lease. */
  static long heapBytes(int keyBytes) {
    return ENTRY_BYTES + arrayBytes(keyBytes);
  }

  /** The heap of an array with this much content: a header, and padding to 8 bytes. */
  static long arrayBytes(long contentBytes) {
    return (16 + contentBytes + 7) & -8;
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
    return isAlive() ? createRevision : 0;
  }

  /** The version number of the latest version; 0 for a tombstone. */
  long version() {
    return isAlive() ? version : 0;
  }

  /** Whether the key existed at {@code revision}. */
  boolean existsAt(long revision) {
    if (main <= revision) {
      return isAlive();
    }
    final int count = settledAt(revision);
    return count > 0 && (placeAt(count - 1) & TOMBSTONE) == 0;
  }

  /** The version that was valid at {@code revision}; null if the key did not exist. */
  @Nullable Match matchAt(long revision) {
    if (main <= revision) {
      return isAlive() ? new Match(this) : null;
    }
    final int count = settledAt(revision);
    if (count == 0 || (placeAt(count - 1) & TOMBSTONE) != 0) {
      return null;
    }
    return new Match(versionAt(count - 1));
  }

  /** The number of versions, including tombstones. */
  int versions() {
    return (older == null ? 0 : older.size()) + (holdsPrevious() ? 2 : 1);
  }

  /** The version at {@code index}, starting with the oldest. */
  Revision versionAt(int index) {
    return new Revision(mainAt(index), placeAt(index) >>> FLAG_BITS);
  }

  /**
   * The number of oldest versions that a compaction at {@code compactRevision} makes unreadable:
   * all that were superseded at that revision, and also the latest of the rest if it is a
   * tombstone.
   */
  int deadAt(long compactRevision) {
    final int settled = settledAt(compactRevision);
    return settled == 0 || (placeAt(settled - 1) & TOMBSTONE) != 0 ? settled : settled - 1;
  }

  /** Whether the version at {@code index} deleted the key as its last change in that revision. */
  boolean isDeletionAt(int index, long revision) {
    return mainAt(index) == revision
        && (placeAt(index) & TOMBSTONE) != 0
        && index == settledAt(revision) - 1;
  }

  private int settledAt(long revision) {
    if (main <= revision) {
      return versions();
    }
    if (holdsPrevious() && createRevision <= revision) {
      return versions() - 1;
    }
    return older == null ? 0 : older.countUpTo(revision);
  }

  private long mainAt(int index) {
    if (older != null && index < older.size()) {
      return older.main(index);
    }
    return index == versions() - 1 ? main : createRevision;
  }

  private int placeAt(int index) {
    if (older != null && index < older.size()) {
      return older.place(index);
    }
    return index == versions() - 1 ? place : (int) version;
  }

  /** Returns this entry without its {@code count} oldest versions; null if none is left. */
  @Nullable KeyEntry dropOldest(int count) {
    if (count == versions()) {
      return null;
    }
    if (!isAlive() && count == versions() - 1) {
      return new KeyEntry(key, null, place, main, 0, 0);
    }
    final OlderVersions rest = older == null || count == 0 ? older : older.dropFirst(count);
    return new KeyEntry(key, rest, place, main, createRevision, version);
  }
}

package io.cornerstone.server.mvcc;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * All versions of a key except the latest, in ascending order; 12 bytes each. Immutable for readers
 * on any thread.
 *
 * <p>Successive lists of a key share their arrays: a longer list writes only past the end of the
 * lists published before it. Appending to the history of a hot key thus takes amortized constant
 * time. This requires a single writer that always appends to the newest list.
 */
final class OlderVersions {
  private static final int CAPACITY_MIN = 2;
  private static final int OWN_BYTES = 32;

  private final long[] mains;
  // Sub revision and flags, encoded like KeyEntry.place.
  private final int[] places;
  // The list is [from, until) of the arrays; never empty once published.
  private final int from;
  private final int until;

  private OlderVersions(long[] mains, int[] places, int from, int until) {
    this.mains = mains;
    this.places = places;
    this.from = from;
    this.until = until;
  }

  /** Returns a list with one more version at the end. Writer thread only. */
  static OlderVersions append(@Nullable OlderVersions older, long main, int place) {
    final OlderVersions roomy = older == null ? empty() : older.withRoom();
    roomy.mains[roomy.until] = main;
    roomy.places[roomy.until] = place;
    return new OlderVersions(roomy.mains, roomy.places, roomy.from, roomy.until + 1);
  }

  private static OlderVersions empty() {
    return new OlderVersions(new long[CAPACITY_MIN], new int[CAPACITY_MIN], 0, 0);
  }

  private OlderVersions withRoom() {
    return until < mains.length ? this : copy(Math.max(CAPACITY_MIN, size() * 2));
  }

  private OlderVersions copy(int capacity) {
    final long[] newMains = new long[capacity];
    final int[] newPlaces = new int[capacity];
    System.arraycopy(mains, from, newMains, 0, size());
    System.arraycopy(places, from, newPlaces, 0, size());
    return new OlderVersions(newMains, newPlaces, 0, size());
  }

  /** Returns a list without the first {@code count} versions; null if none is left. */
  @Nullable OlderVersions dropFirst(int count) {
    if (count == size()) {
      return null;
    }
    final OlderVersions rest = new OlderVersions(mains, places, from + count, until);
    // Copying only when less than a quarter is used keeps the total cost of dropping linear.
    final boolean wasteful = rest.size() < mains.length / 4 && mains.length > CAPACITY_MIN;
    return wasteful ? rest.copy(Math.max(CAPACITY_MIN, rest.size())) : rest;
  }

  /** The heap of this list, with its spare capacity. */
  long heapBytes() {
    return OWN_BYTES
        + KeyEntry.arrayBytes((long) Long.BYTES * mains.length)
        + KeyEntry.arrayBytes((long) Integer.BYTES * places.length);
  }

  int size() {
    return until - from;
  }

  long main(int index) {
    return mains[from + index];
  }

  int place(int index) {
    return places[from + index];
  }

  /** The number of versions whose main revision is at most {@code revision}. */
  int countUpTo(long revision) {
    // Several versions can have the same main revision, so this finds the first greater one.
    int low = from;
    int high = until;
    while (low < high) {
      final int middle = (low + high) >>> 1;
      if (mains[middle] <= revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - from;
  }

  @Override
  public String toString() {
    return Arrays.toString(Arrays.copyOfRange(mains, from, until));
  }
}

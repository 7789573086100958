package io.cornerstone.server.store;

import io.cornerstone.server.mvcc.Revision;
import java.util.Arrays;

/**
 * The dead revisions of one segment. Most main revisions have a single change, which is stored as
 * one bit. All others are in a hash table with open addressing, whose slots each hold 32
 * consecutive sub revisions, so that the deletion of a large range needs little memory too.
 *
 * <p>Thread-safe: scans read while the writer adds.
 */
final class DeadSet {
  /** Maximum size of the bit set, in bits per change of the segment. */
  private static final int BITS_PER_CHANGE = 16;

  private static final long EMPTY = 0; // A used slot has a bit in its mask.
  private static final int GROUP_BITS = 5;

  private final long firstMain;
  private long[] bits = new long[0];

  // A slot is a main revision and a word: a group of subs in the upper half, their mask in the
  // lower.
  private long[] pairs = new long[0];
  private int pairCount;
  private volatile long size;

  /**
   * @param firstMain the lowest possible main revision
   */
  DeadSet(long firstMain) {
    this.firstMain = firstMain;
  }

  long size() {
    return size;
  }

  /**
   * Adds a revision.
   *
   * @param changes the number of changes in the segment
   * @return false if it was already present
   */
  synchronized boolean add(Revision revision, long changes) {
    if (contains(revision.main(), revision.sub())) {
      return false;
    }
    long bit = revision.main() - firstMain;
    if (revision.sub() == 0 && bit >= 0 && bit < changes * BITS_PER_CHANGE + Long.SIZE) {
      setBit(Math.toIntExact(bit));
    } else {
      addPair(revision.main(), revision.sub());
    }
    size++;
    return true;
  }

  synchronized boolean contains(long main, long sub) {
    if (size == 0) {
      return false;
    }
    return (sub == 0 && hasBit(main - firstMain)) || hasPair(main, sub);
  }

  private boolean hasBit(long bit) {
    return bit >= 0
        && (bit >>> 6) < bits.length
        && (bits[(int) (bit >>> 6)] & (1L << (bit & 63))) != 0;
  }

  private void setBit(int bit) {
    int word = bit >>> 6;
    if (word >= bits.length) {
      bits = Arrays.copyOf(bits, Math.max(word + 1, bits.length * 2));
    }
    bits[word] |= 1L << (bit & 63);
  }

  private boolean hasPair(long main, long sub) {
    if (pairCount == 0) {
      return false;
    }
    return (pairs[place(main, sub >>> GROUP_BITS) + 1] & maskOf(sub)) != 0;
  }

  private static long maskOf(long sub) {
    return 1L << (sub & ((1 << GROUP_BITS) - 1));
  }

  private void addPair(long main, long sub) {
    if ((pairCount + 1) * 3 > pairs.length) { // At most two thirds full.
      rehash(Math.max(16, pairs.length * 2));
    }
    long group = sub >>> GROUP_BITS;
    int at = place(main, group);
    pairCount += pairs[at + 1] == EMPTY ? 1 : 0;
    pairs[at] = main;
    pairs[at + 1] |= group << Integer.SIZE | maskOf(sub);
  }

  /** The slot of this group, or the free one where it belongs. */
  private int place(long main, long group) {
    int mask = pairs.length / 2 - 1;
    long mixed = (main * 0x9E3779B97F4A7C15L + group) * 0xC2B2AE3D27D4EB4FL;
    int slot = (int) (mixed >>> 33) & mask;
    while (pairs[2 * slot + 1] != EMPTY
        && (pairs[2 * slot] != main || pairs[2 * slot + 1] >>> Integer.SIZE != group)) {
      slot = (slot + 1) & mask;
    }
    return 2 * slot;
  }

  private void rehash(int length) {
    long[] old = pairs;
    pairs = new long[length];
    for (int i = 0; i < old.length; i += 2) {
      if (old[i + 1] != EMPTY) {
        int at = place(old[i], old[i + 1] >>> Integer.SIZE);
        pairs[at] = old[i];
        pairs[at + 1] = old[i + 1];
      }
    }
  }
}

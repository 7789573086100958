package io.cornerstone.server.mvcc;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The sorted key index: a B+tree for one writer and any number of lock-free readers.
 *
 * <p>The shape of a tree node never changes. A change replaces a single array slot with release
 * semantics: an entry in its leaf or, if nodes must be added or removed, the smallest affected
 * subtree in its parent. A reader may therefore traverse nodes that have been replaced, and may or
 * may not see changes made during its scan. It sees every change made before the scan began. That
 * is sufficient: versions above the reader's pinned revision are irrelevant, and the reader checks
 * afterwards whether a compaction has removed versions that it needed.
 *
 * <p>Arrays have no spare slots, which keeps the tree at about 5 bytes per key. Copying an array
 * for each new key is cheap compared to the search. When deletions make a node small, it is merged
 * with a neighbour if both fit into one; empty nodes are removed.
 */
final class KeyTree {
  /** Maximum number of entries in a leaf and of children in an inner node. */
  private static final int FANOUT = 64;

  // A node smaller than SMALL is merged with a neighbour if the sum is at most MERGED_MAX.
  private static final int SMALL = FANOUT / 4;
  private static final int MERGED_MAX = FANOUT / 4 * 3;

  private static final VarHandle ENTRY = MethodHandles.arrayElementVarHandle(KeyEntry[].class);
  private static final VarHandle CHILD = MethodHandles.arrayElementVarHandle(Part[].class);
  private static final Leaf EMPTY = new Leaf(new KeyEntry[0]);

  private static final Leaf RELEASED = new Leaf(new KeyEntry[0]);

  private volatile Part root = EMPTY;
  private final AtomicLong heapBytes = new AtomicLong();

  /** Receives entries in key order; returns false to stop the scan. */
  interface Visitor {
    boolean visit(KeyEntry entry);
  }

  /** A leaf or an inner node. */
  private abstract static sealed class Part permits Leaf, Inner {
    /** The number of entries or children. */
    abstract int size();

    /** Inserts or replaces an entry. Returns null if this part stays, otherwise its replacement. */
    abstract @Nullable Grown put(KeyEntry entry);

    /** Removes a key. Returns this part if it stays, otherwise its replacement. */
    abstract Part remove(byte[] key);

    /** Concatenates this part and its right neighbour, which has the same height. */
    abstract Part merge(byte[] separator, Part right);

    /**
     * Visits the entries in {@code [from, until)}, where null means unbounded. Returns whether the
     * scan should continue with the next part.
     */
    abstract boolean scan(byte @Nullable [] from, byte @Nullable [] until, Visitor visitor);
  }

  /** The replacement of a part: one part, or two after a split. */
  private record Grown(Part left, @Nullable Right right) {
    static Grown one(Part part) {
      return new Grown(part, null);
    }

    static Grown two(Part left, byte[] from, Part right) {
      return new Grown(left, new Right(from, right));
    }
  }

  /** The right half of a split, and the separator between the halves. */
  private static final class Right {
    private final byte[] from;
    private final Part part;

    private Right(byte[] from, Part part) {
      this.from = from;
      this.part = part;
    }
  }

  /** The entry of a key; null if absent. */
  @Nullable KeyEntry get(byte[] key) {
    Part part = readableRoot();
    while (part instanceof Inner inner) {
      part = inner.child(inner.childIndex(key));
    }
    final Leaf leaf = (Leaf) part;
    final int index = leaf.find(key);
    return index < 0 ? null : leaf.entry(index);
  }

  /** Visits the entries in {@code [from, until)} in key order; null means unbounded. */
  void scan(byte @Nullable [] from, byte @Nullable [] until, Visitor visitor) {
    if (from == null || until == null || Arrays.compareUnsigned(from, until) < 0) {
      final boolean _ = readableRoot().scan(from, until, visitor);
    }
  }

  private Part readableRoot() {
    final Part current = root;
    if (current == RELEASED) {
      throw new Engine.ClosedEngineException();
    }
    return current;
  }

  /** Drops all entries for good. Reads that have begun finish; later ones fail. */
  void release() {
    root = RELEASED;
  }

  /** Inserts an entry, or replaces the one with the same key. Writer thread only. */
  void put(KeyEntry entry) {
    final Grown grown = root.put(entry);
    if (grown == null) {
      return;
    }
    final Right right = grown.right;
    if (right == null) {
      root = grown.left;
    } else {
      root = new Inner(new byte[][] {right.from}, new Part[] {grown.left, right.part});
    }
  }

  /** Like {@link #put}, and counts the memory. Writer thread only. */
  void replace(@Nullable KeyEntry before, KeyEntry entry) {
    put(entry);
    count(entry.heapBytes() - (before == null ? 0 : before.heapBytes()));
  }

  /** Changes the count of memory. Writer thread only. */
  void count(long bytes) {
    heapBytes.setRelease(heapBytes.getPlain() + bytes);
  }

  /** The counted memory. Any thread. */
  long heapBytes() {
    return heapBytes.get();
  }

  /** Removes a key if present. Writer thread only. */
  void remove(byte[] key) {
    Part rest = root.remove(key);
    while (rest instanceof Inner inner && inner.size() == 1) {
      rest = inner.child(0);
    }
    if (rest != root) {
      root = rest;
    }
  }

  private static final class Leaf extends Part {
    private final KeyEntry[] entries;

    private Leaf(KeyEntry[] entries) {
      this.entries = entries;
    }

    @Override
    int size() {
      return entries.length;
    }

    private KeyEntry entry(int index) {
      return (KeyEntry) ENTRY.getAcquire(entries, index);
    }

    /** The index of a key, or {@code -(insertion point) - 1} if absent. */
    private int find(byte[] key) {
      int low = 0;
      int high = entries.length - 1;
      while (low <= high) {
        final int middle = (low + high) >>> 1;
        final int order = Arrays.compareUnsigned(entry(middle).key(), key);
        if (order == 0) {
          return middle;
        }
        if (order < 0) {
          low = middle + 1;
        } else {
          high = middle - 1;
        }
      }
      return -low - 1;
    }

    @Override
    @Nullable Grown put(KeyEntry entry) {
      final int index = find(entry.key());
      if (index >= 0) {
        ENTRY.setRelease(entries, index, entry);
        return null;
      }
      final KeyEntry[] more = insert(entries, entry, -index - 1);
      if (more.length <= FANOUT) {
        return Grown.one(new Leaf(more));
      }
      final int half = more.length / 2;
      final Leaf left = new Leaf(Arrays.copyOf(more, half));
      final Leaf right = new Leaf(Arrays.copyOfRange(more, half, more.length));
      return Grown.two(left, right.entries[0].key(), right);
    }

    @Override
    Part remove(byte[] key) {
      final int index = find(key);
      if (index < 0) {
        return this;
      }
      return entries.length == 1 ? EMPTY : new Leaf(without(entries, index));
    }

    @Override
    Part merge(byte[] separator, Part right) {
      return new Leaf(concat(entries, ((Leaf) right).entries));
    }

    @Override
    boolean scan(byte @Nullable [] from, byte @Nullable [] until, Visitor visitor) {
      final int found = from == null ? 0 : find(from);
      final int end = end(until);
      for (int i = found >= 0 ? found : -found - 1; i < end; i++) {
        if (!visitor.visit(entry(i))) {
          return false;
        }
      }
      return end == entries.length;
    }

    private int end(byte @Nullable [] until) {
      if (until == null) {
        return entries.length;
      }
      final int found = find(until);
      return found >= 0 ? found : -found - 1;
    }
  }

  /** Separator i is greater than all keys of child i and at most the smallest key of child i+1. */
  private static final class Inner extends Part {
    private final byte[][] separators;
    private final Part[] children;

    private Inner(byte[][] separators, Part[] children) {
      this.separators = separators;
      this.children = children;
    }

    @Override
    int size() {
      return children.length;
    }

    private Part child(int index) {
      return (Part) CHILD.getAcquire(children, index);
    }

    /** The index of the child whose key range contains the key. */
    private int childIndex(byte[] key) {
      int low = 0;
      int high = separators.length;
      while (low < high) {
        final int middle = (low + high) >>> 1;
        if (Arrays.compareUnsigned(separators[middle], key) <= 0) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }

    @Override
    @Nullable Grown put(KeyEntry entry) {
      final int index = childIndex(entry.key());
      final Grown grown = child(index).put(entry);
      if (grown == null) {
        return null;
      }
      final Right right = grown.right;
      if (right == null) {
        CHILD.setRelease(children, index, grown.left);
        return null;
      }
      final byte[][] moreSeparators = insert(separators, right.from, index);
      final Part[] moreChildren = insert(children, right.part, index + 1);
      moreChildren[index] = grown.left;
      return split(moreSeparators, moreChildren);
    }

    private static Grown split(byte[][] separators, Part[] children) {
      if (children.length <= FANOUT) {
        return Grown.one(new Inner(separators, children));
      }
      final int half = children.length / 2;
      final Inner left =
          new Inner(Arrays.copyOf(separators, half - 1), Arrays.copyOf(children, half));
      final Inner right =
          new Inner(
              Arrays.copyOfRange(separators, half, separators.length),
              Arrays.copyOfRange(children, half, children.length));
      return Grown.two(left, separators[half - 1], right);
    }

    @Override
    Part remove(byte[] key) {
      final int index = childIndex(key);
      final Part child = child(index);
      final Part rest = child.remove(key);
      if (rest == child) {
        return this;
      }
      if (rest.size() == 0) {
        return dropChild(index);
      }
      final int left = rest.size() < SMALL ? mergeable(index, rest) : -1;
      if (left >= 0) {
        return mergeChildren(left, index, rest);
      }
      CHILD.setRelease(children, index, rest);
      return this;
    }

    private Part dropChild(int index) {
      if (children.length == 1) {
        return EMPTY;
      }
      return new Inner(without(separators, Math.max(0, index - 1)), without(children, index));
    }

    /**
     * The left index of two neighbours that can be merged, one of them {@code index}; -1 if none.
     */
    private int mergeable(int index, Part rest) {
      if (index > 0 && child(index - 1).size() + rest.size() <= MERGED_MAX) {
        return index - 1;
      }
      final boolean fitsRight =
          index + 1 < children.length && child(index + 1).size() + rest.size() <= MERGED_MAX;
      return fitsRight ? index : -1;
    }

    private Part mergeChildren(int left, int changed, Part rest) {
      final Part leftPart = left == changed ? rest : child(left);
      final Part rightPart = left == changed ? child(left + 1) : rest;
      final Part[] fewer = without(children, left + 1);
      fewer[left] = leftPart.merge(separators[left], rightPart);
      return new Inner(without(separators, left), fewer);
    }

    @Override
    Part merge(byte[] separator, Part right) {
      final Inner other = (Inner) right;
      final byte[][] between = insert(separators, separator, separators.length);
      return new Inner(concat(between, other.separators), concat(children, other.children));
    }

    @Override
    boolean scan(byte @Nullable [] from, byte @Nullable [] until, Visitor visitor) {
      final int first = from == null ? 0 : childIndex(from);
      for (int i = first; i < children.length; i++) {
        if (i > first && until != null && Arrays.compareUnsigned(separators[i - 1], until) >= 0) {
          return false;
        }
        if (!child(i).scan(i == first ? from : null, until, visitor)) {
          return false;
        }
      }
      return true;
    }
  }

  private static <T> T[] insert(T[] array, T element, int index) {
    final T[] longer = Arrays.copyOf(array, array.length + 1);
    System.arraycopy(array, index, longer, index + 1, array.length - index);
    longer[index] = element;
    return longer;
  }

  private static <T> T[] without(T[] array, int index) {
    final T[] shorter = Arrays.copyOf(array, array.length - 1);
    System.arraycopy(array, index + 1, shorter, index, shorter.length - index);
    return shorter;
  }

  private static <T> T[] concat(T[] left, T[] right) {
    final T[] both = Arrays.copyOf(left, left.length + right.length);
    System.arraycopy(right, 0, both, left.length, right.length);
    return both;
  }
}

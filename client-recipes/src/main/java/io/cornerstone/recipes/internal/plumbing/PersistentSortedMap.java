package io.cornerstone.recipes.internal.plumbing;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.AbstractIterator;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map whose changed copies share all but O(log n) nodes with it. So a recipe
 * can give its listeners a new immutable list after each change, without copying the elements.
 * Comparisons of two copies skip what they share.
 *
 * <p>It is a weight-balanced tree, whose sizes also locate the value at an index.
 */
public final class PersistentSortedMap<K extends Comparable<K>, V> {
  /** No subtree weighs more than this many times its sibling. */
  private static final int DELTA = 3;

  /** One rotation suffices if the inner grandchild weighs less than this many times the outer. */
  private static final int GAMMA = 2;

  private final @Nullable Node<K, V> root;

  /** The values of one key in two maps. Null stands for a missing key. */
  public record Change<V>(@Nullable V before, @Nullable V after) {}

  private PersistentSortedMap(@Nullable Node<K, V> root) {
    this.root = root;
  }

  public static <K extends Comparable<K>, V> PersistentSortedMap<K, V> empty() {
    return new PersistentSortedMap<>(null);
  }

  /** Returns a copy in which the key has the value. */
  public PersistentSortedMap<K, V> with(K key, V value) {
    return new PersistentSortedMap<>(put(root, key, value));
  }

  /** Returns a copy without the key. */
  public PersistentSortedMap<K, V> without(K key) {
    return new PersistentSortedMap<>(remove(root, key));
  }

  /** The keys in their order. */
  public Iterator<K> keys() {
    return iterate(root, node -> node.key);
  }

  /** The values in the order of their keys, as an immutable list. */
  public List<V> values() {
    return new Values<>(root);
  }

  /** Returns a change for each key whose value differs in an earlier map, in the order of keys. */
  public List<Change<V>> changesSince(PersistentSortedMap<K, V> earlier) {
    List<Change<V>> changes = new ArrayList<>();
    Cursor<K, V> before = new Cursor<>(earlier.root);
    Cursor<K, V> after = new Cursor<>(root);
    while (skipShared(before, after)) {
      int order = before.isAtEnd() ? 1 : after.isAtEnd() ? -1 : before.key().compareTo(after.key());
      V old = order <= 0 ? before.next().value : null;
      V current = order >= 0 ? after.next().value : null;
      if (!Objects.equals(old, current)) {
        changes.add(new Change<>(old, current));
      }
    }
    return changes;
  }

  private Node<K, V> put(@Nullable Node<K, V> node, K key, V value) {
    if (node == null) {
      return new Node<>(key, value, null, null);
    }
    int order = key.compareTo(node.key);
    if (order == 0) {
      return new Node<>(key, value, node.left, node.right);
    }
    return order < 0
        ? node.balanced(put(node.left, key, value), node.right)
        : node.balanced(node.left, put(node.right, key, value));
  }

  private @Nullable Node<K, V> remove(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    int order = key.compareTo(node.key);
    if (order != 0) {
      return order < 0
          ? node.balanced(remove(node.left, key), node.right)
          : node.balanced(node.left, remove(node.right, key));
    }
    if (node.right == null) {
      return node.left;
    }
    Node<K, V> successor = node.right.at(0);
    return successor.balanced(node.left, remove(node.right, successor.key));
  }

  private static int sizeOf(@Nullable Node<?, ?> node) {
    return node == null ? 0 : node.size;
  }

  private static int weightOf(@Nullable Node<?, ?> node) {
    return sizeOf(node) + 1;
  }

  /**
   * Moves two cursors to their next nodes, past a subtree that is next for both. Returns whether
   * one of them has a node left.
   */
  @SuppressWarnings("ReferenceEquality") // Shared subtrees are the same objects.
  private static boolean skipShared(Cursor<?, ?> one, Cursor<?, ?> other) {
    while (one.subtree != other.subtree) {
      (sizeOf(one.subtree) > sizeOf(other.subtree) ? one : other).descend();
    }
    one.subtree = null;
    other.subtree = null;
    return !one.isAtEnd() || !other.isAtEnd();
  }

  private static <K, V, T> Iterator<T> iterate(
      @Nullable Node<K, V> root, Function<Node<K, V>, T> part) {
    Cursor<K, V> cursor = new Cursor<>(root);
    return new AbstractIterator<>() {
      @Override
      protected @Nullable T computeNext() {
        return cursor.isAtEnd() ? endOfData() : part.apply(cursor.next());
      }
    };
  }

  private static final class Node<K, V> {
    final K key;
    final V value;
    final @Nullable Node<K, V> left;
    final @Nullable Node<K, V> right;
    final int size;

    Node(K key, V value, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
      this.key = key;
      this.value = value;
      this.left = left;
      this.right = right;
      this.size = sizeOf(left) + 1 + sizeOf(right);
    }

    Node<K, V> at(int index) {
      int own = sizeOf(left);
      if (index == own) {
        return this;
      }
      return index < own
          ? requireNonNull(left).at(index)
          : requireNonNull(right).at(index - own - 1);
    }

    /** This entry between two subtrees, which were in balance before one key came or went. */
    Node<K, V> balanced(@Nullable Node<K, V> low, @Nullable Node<K, V> high) {
      if (high != null && weightOf(high) > DELTA * weightOf(low)) {
        Node<K, V> inner = high.left;
        return inner == null || weightOf(inner) < GAMMA * weightOf(high.right)
            ? high.between(between(low, inner), high.right)
            : inner.between(between(low, inner.left), high.between(inner.right, high.right));
      }
      if (low != null && weightOf(low) > DELTA * weightOf(high)) {
        Node<K, V> inner = low.right;
        return inner == null || weightOf(inner) < GAMMA * weightOf(low.left)
            ? low.between(low.left, between(inner, high))
            : inner.between(low.between(low.left, inner.left), between(inner.right, high));
      }
      return between(low, high);
    }

    private Node<K, V> between(@Nullable Node<K, V> low, @Nullable Node<K, V> high) {
      return new Node<>(key, value, low, high);
    }
  }

  /** Visits a tree in order: first the subtree, then each ancestor and its right subtree. */
  private static final class Cursor<K, V> {
    private final Deque<Node<K, V>> ancestors = new ArrayDeque<>();
    private @Nullable Node<K, V> subtree;

    Cursor(@Nullable Node<K, V> root) {
      this.subtree = root;
    }

    boolean isAtEnd() {
      return subtree == null && ancestors.isEmpty();
    }

    void descend() {
      Node<K, V> top = requireNonNull(subtree);
      ancestors.push(top);
      subtree = top.left;
    }

    /** The key of the next node. */
    K key() {
      return peek().key;
    }

    Node<K, V> next() {
      subtree = peek().right;
      return ancestors.pop();
    }

    private Node<K, V> peek() {
      while (subtree != null) {
        descend();
      }
      return ancestors.element();
    }
  }

  private static final class Values<K, V> extends AbstractList<V> implements RandomAccess {
    private final @Nullable Node<K, V> root;

    Values(@Nullable Node<K, V> root) {
      this.root = root;
    }

    @Override
    public int size() {
      return sizeOf(root);
    }

    @Override
    public V get(int index) {
      Objects.checkIndex(index, size());
      return requireNonNull(root).at(index).value;
    }

    @Override
    public Iterator<V> iterator() {
      return iterate(root, node -> node.value);
    }

    @Override
    public Spliterator<V> spliterator() {
      return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.IMMUTABLE);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      if (!(other instanceof Values<?, ?> values)) {
        return super.equals(other);
      }
      if (size() != values.size()) {
        return false;
      }
      Cursor<K, V> own = new Cursor<>(root);
      Cursor<?, ?> others = new Cursor<>(values.root);
      while (skipShared(own, others)) {
        if (!Objects.equals(own.next().value, others.next().value)) {
          return false;
        }
      }
      return true;
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }
  }
}

package io.cornerstone.recipes.discovery;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.plumbing.PersistentSortedMap;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Spliterator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** An immutable list of descriptions that also knows which registration each belongs to. */
final class Instances<T> extends AbstractList<T> implements RandomAccess {
  private final PersistentSortedMap<Key, T> byKey;
  private final List<T> descriptions;
  private final RandomGenerator random; // Of the client, so that a simulation repeats its choices.

  /** Made at the first use, since each call of a sticky balancer reads all of them. */
  @SuppressWarnings("VolatileArrayField") // The elements never change.
  private volatile int @Nullable [] keyHashes;

  private record Key(Bytes bytes, int hash) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      return bytes.compareTo(other.bytes);
    }
  }

  private Instances(PersistentSortedMap<Key, T> byKey, RandomGenerator random) {
    this.byKey = byKey;
    this.descriptions = byKey.values();
    this.random = random;
  }

  static <T> Instances<T> none(RandomGenerator random) {
    return new Instances<>(PersistentSortedMap.<Key, T>empty(), random);
  }

  /** Returns a copy in which a key has this description, or is missing if that is empty. */
  Instances<T> with(Bytes key, Optional<T> description) {
    Key hashed = new Key(key, key.utf8().hashCode());
    return new Instances<>(
        description.isPresent() ? byKey.with(hashed, description.get()) : byKey.without(hashed),
        random);
  }

  /** A hash of the key of an instance if the list is from a view; otherwise of its description. */
  static int identity(List<?> instances, int index) {
    return instances instanceof Instances<?> keyed
        ? keyed.keyHashes()[index]
        : instances.get(index).hashCode();
  }

  private int[] keyHashes() {
    int[] hashes = keyHashes;
    if (hashes == null) {
      hashes = new int[size()];
      Iterator<Key> keys = byKey.keys();
      for (int i = 0; i < hashes.length; i++) {
        hashes[i] = keys.next().hash();
      }
      keyHashes = hashes;
    }
    return hashes;
  }

  /** The number of the first turn: random if the list is from a view, otherwise zero. */
  static long firstTurn(List<?> instances) {
    return instances instanceof Instances<?> keyed ? keyed.random.nextInt(Integer.MAX_VALUE) : 0;
  }

  @Override
  public T get(int index) {
    return descriptions.get(index);
  }

  @Override
  public int size() {
    return descriptions.size();
  }

  @Override
  public Iterator<T> iterator() {
    return descriptions.iterator();
  }

  @Override
  public Spliterator<T> spliterator() {
    return descriptions.spliterator();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return descriptions.equals(other instanceof Instances<?> keyed ? keyed.descriptions : other);
  }

  @Override
  public int hashCode() {
    return descriptions.hashCode();
  }
}

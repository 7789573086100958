package io.cornerstone.recipes.discovery;

import io.cornerstone.client.Bytes;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.random.RandomGenerator;

/** An immutable list of descriptions that also knows which registration each belongs to. */
final class Instances<T> extends AbstractList<T> implements RandomAccess {
  private final List<T> descriptions;
  private final int[] keyHashes;
  private final RandomGenerator random; // Of the client, so that a simulation repeats its choices.

  Instances(Map<Bytes, T> byKey, RandomGenerator random) {
    this.random = random;
    this.descriptions = List.copyOf(byKey.values());
    this.keyHashes = byKey.keySet().stream().mapToInt(key -> key.utf8().hashCode()).toArray();
  }

  /** A hash of the key of an instance if the list is from a view; otherwise of its description. */
  static int identity(List<?> instances, int index) {
    return instances instanceof Instances<?> keyed
        ? keyed.keyHashes[index]
        : instances.get(index).hashCode();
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
}

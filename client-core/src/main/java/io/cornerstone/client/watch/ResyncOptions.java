package io.cornerstone.client.watch;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Options of {@link Watch#resyncAfterCompaction(ResyncOptions)}. Immutable; start from {@link
 * #DEFAULT}.
 */
public final class ResyncOptions {
  /** No keys known at the start; at most 100,000 keys are tracked. */
  public static final ResyncOptions DEFAULT = new ResyncOptions(Set.of(), 100_000);

  private final Set<Bytes> knownKeys;
  private final int keysMax;

  private ResyncOptions(Set<Bytes> knownKeys, int keysMax) {
    if (keysMax < 1) {
      throw new IllegalArgumentException("keysMax must be positive: " + keysMax);
    }
    this.knownKeys = Set.copyOf(requireNonNull(knownKeys, "knownKeys"));
    this.keysMax = keysMax;
  }

  /**
   * Sets the keys that the caller knows when the watcher starts, usually those of the list that
   * precedes the watch. A resync reports their deletion too. Keys outside the watched range are
   * ignored.
   */
  public ResyncOptions withKnownKeys(Collection<Bytes> knownKeys) {
    return new ResyncOptions(Set.copyOf(requireNonNull(knownKeys, "knownKeys")), keysMax);
  }

  /**
   * Sets how many keys the watcher tracks. With more keys it stops tracking, and a compaction of
   * its next revision ends it.
   *
   * @throws IllegalArgumentException if the number is not positive
   */
  public ResyncOptions withKeysMax(int keysMax) {
    return new ResyncOptions(knownKeys, keysMax);
  }

  /** The keys that are known when the watcher starts. */
  public Set<Bytes> knownKeys() {
    return knownKeys;
  }

  /** How many keys the watcher tracks at most. */
  public int keysMax() {
    return keysMax;
  }

  private List<Object> settings() {
    return List.of(knownKeys, keysMax);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ResyncOptions options && settings().equals(options.settings());
  }

  @Override
  public int hashCode() {
    return settings().hashCode();
  }

  @Override
  public String toString() {
    return "ResyncOptions" + settings();
  }
}

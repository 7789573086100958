package io.cornerstone.recipes.discovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.watch.OwnWrites;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The instances that a view shows: those that its watch has reported, with the later writes of this
 * process on top. So nobody has to wait for the watch to see an own write. Thread-safe.
 */
final class KnownInstances<T> implements OwnWrites.Listener {
  private final BiFunction<Bytes, Bytes, Optional<T>> decoder;

  /** Null when it must be merged again. */
  private volatile @Nullable List<T> shown = List.of();

  @GuardedBy("this")
  private Instances<T> watched;

  @GuardedBy("this")
  private long watchedRevision;

  /** The own writes after that revision. */
  @GuardedBy("this")
  private final Map<Bytes, Write> ahead = new HashMap<>();

  private record Write(Optional<Bytes> value, long revision) {}

  /**
   * @param decoder gets a key and its value
   */
  KnownInstances(BiFunction<Bytes, Bytes, Optional<T>> decoder, RandomGenerator random) {
    this.watched = Instances.none(random);
    this.decoder = decoder;
  }

  /**
   * Takes what the watch has reported.
   *
   * @param revision the instances contain all writes up to this one
   */
  synchronized void watched(Instances<T> instances, long revision) {
    watched = instances;
    watchedRevision = revision;
    ahead.values().removeIf(write -> write.revision() <= revision);
    shown = ahead.isEmpty() ? instances : null;
  }

  @Override
  public synchronized void onWritten(Bytes key, Optional<Bytes> value, long revision) {
    if (revision > watchedRevision) {
      ahead.put(key, new Write(value, revision));
      shown = null;
    }
  }

  @Override
  public synchronized void onAbandoned(Bytes key) {
    if (ahead.remove(key) != null) {
      shown = null;
    }
  }

  List<T> get() {
    List<T> current = shown;
    return current != null ? current : merge();
  }

  /** The codec is code of the user, so it runs outside of the lock. */
  private List<T> merge() {
    Instances<T> base;
    Map<Bytes, Write> writes;
    synchronized (this) {
      base = watched;
      writes = Map.copyOf(ahead);
    }
    Instances<T> result = base;
    for (Map.Entry<Bytes, Write> write : writes.entrySet()) {
      Bytes key = write.getKey();
      result =
          result.with(key, write.getValue().value().flatMap(value -> decoder.apply(key, value)));
    }
    keep(result, base, writes);
    return result;
  }

  @SuppressWarnings("ReferenceEquality") // Equal lists can have different keys.
  private synchronized void keep(List<T> result, Instances<T> base, Map<Bytes, Write> writes) {
    if (base == watched && writes.equals(ahead)) {
      shown = result;
    }
  }
}

package io.cornerstone.recipes.internal.coordinator;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Keeps one object for each name, as long as the object is reachable from elsewhere. */
public final class WeakRegistry<T> {
  private final Map<String, Entry<T>> entries = new ConcurrentHashMap<>();
  private final ReferenceQueue<T> collected = new ReferenceQueue<>();

  private static final class Entry<T> extends WeakReference<T> {
    final String name;

    Entry(String name, T value, ReferenceQueue<T> queue) {
      super(value, queue);
      this.name = name;
    }
  }

  /** Returns the object of a name, and creates it if there is none. */
  public T get(String name, Supplier<T> factory) {
    while (collected.poll() instanceof Entry<?> gone) {
      entries.remove(gone.name, gone);
    }
    while (true) {
      Entry<T> entry = entries.get(name);
      T present = entry == null ? null : entry.get();
      if (present != null) {
        return present;
      }
      T created = factory.get();
      Entry<T> next = new Entry<>(name, created, collected);
      if (entry == null
          ? entries.putIfAbsent(name, next) == null
          : entries.replace(name, entry, next)) {
        return created;
      }
    }
  }
}

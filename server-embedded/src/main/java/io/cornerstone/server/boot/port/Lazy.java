package io.cornerstone.server.boot.port;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A part of the server that is built at its first use. Unlike Guava's memoizing supplier it has no
 * lock, since event loops use it: threads that come at the same time each build a value, and all
 * get the first. So building must have no side effect. A failure is not kept. Thread-safe.
 */
public final class Lazy<T> implements Supplier<T> {
  private final Supplier<T> builder;
  private final AtomicReference<@Nullable T> value = new AtomicReference<>();

  public Lazy(Supplier<T> builder) {
    this.builder = builder;
  }

  @Override
  public T get() {
    final T known = value.get();
    if (known != null) {
      return known;
    }
    final T built = builder.get();
    final T first = value.compareAndExchange(null, built);
    return first == null ? built : first;
  }
}

package io.cornerstone.recipes.session;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The objects that recipes attach to a session or its keeper, one of each class. Thread-safe. */
final class Attachments {
  private final Map<Class<?>, Object> byType = new ConcurrentHashMap<>();

  private final @Nullable Attachments inherited;

  Attachments(@Nullable Attachments inherited) {
    this.inherited = inherited;
  }

  <T> T get(Class<T> type, Supplier<? extends T> initial) {
    requireNonNull(initial, "initial");
    Object present = byType.get(requireNonNull(type, "type"));
    if (present == null && inherited != null) {
      present = inherited.byType.get(type);
    }
    if (present == null) { // Not computeIfAbsent: the supplier may ask for another attachment.
      byType.putIfAbsent(type, requireNonNull(initial.get(), "the supplier returned null"));
      present = byType.get(type);
    }
    return type.cast(requireNonNull(present));
  }
}

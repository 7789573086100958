package io.cornerstone.recipes.coordinator.internal;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the first use of a recipe whose data must outlive all processes. It is an attachment of a
 * coordinator's sessions; the Spring Boot starter listens if its member keeps no data.
 */
public final class LastingData {
  private final AtomicReference<@Nullable Consumer<String>> listener = new AtomicReference<>();

  public void onFirstUse(Consumer<String> action) {
    listener.set(action);
  }

  /** Notes the use of a recipe, as in "the queue orders". */
  public void noteUse(String recipe) {
    Consumer<String> action = listener.getAndSet(null);
    if (action != null) {
      action.accept(recipe);
    }
  }
}

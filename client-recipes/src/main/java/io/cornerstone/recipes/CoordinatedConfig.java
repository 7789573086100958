package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.config.LiveConfig;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A {@link LiveConfig} of a {@link Coordinator}, with a default value.
 *
 * @param <T> the type of the configuration
 */
public final class CoordinatedConfig<T> implements Supplier<T> {
  private final LiveConfig<T> config;
  private final T defaultValue;

  CoordinatedConfig(LiveConfig<T> config, T defaultValue) {
    this.config = config;
    this.defaultValue = defaultValue;
  }

  /** The last valid value, or the default while none is known. Sends no request. */
  @Override
  public T get() {
    try {
      return config.get();
    } catch (IllegalStateException noValueYet) {
      return defaultValue;
    }
  }

  /** Calls a listener with each new value, on the callback executor, until the result is closed. */
  @CanIgnoreReturnValue
  public Registration onChange(Consumer<? super T> listener) {
    return config.listen(listener);
  }
}

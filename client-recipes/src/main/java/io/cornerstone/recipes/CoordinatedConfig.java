package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.internal.coordinator.Scope;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A {@link LiveConfig} of a {@link Coordinator}, with a default value.
 *
 * @param <T> the type of the configuration
 */
public final class CoordinatedConfig<T> implements Supplier<T> {
  private final Scope scope;
  private final AtomicBoolean isKept = new AtomicBoolean();
  private final LiveConfig<T> config;
  private final T defaultValue;

  CoordinatedConfig(Scope scope, LiveConfig<T> config, T defaultValue) {
    this.scope = scope;
    this.config = config;
    this.defaultValue = defaultValue;
  }

  /** The last valid value, or the default while the key is absent or unknown. Sends no request. */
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
    return scope.addListener(config.listen(listener), this);
  }

  /** The asynchronous recipe. It follows the key until the coordinator closes it. */
  public LiveConfig<T> async() {
    if (isKept.compareAndSet(false, true)) {
      scope.addListener(() -> {}, this);
    }
    return config;
  }
}

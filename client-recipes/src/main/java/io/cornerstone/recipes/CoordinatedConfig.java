package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.coordinator.internal.Context;
import io.cornerstone.recipes.coordinator.internal.Follower;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A {@link LiveConfig} of a {@link Coordinator}, with a default value.
 *
 * <pre>{@code
 * CoordinatedConfig<Long> threads = coordinator.config("config/threads", Codec.DECIMAL, 4L);
 * long current = threads.get();
 * threads.onChange(changed -> resize(changed));
 * }</pre>
 *
 * <p>A coordinator always follows about 200 services and configurations. It stops following a
 * further one while that is idle and has no listener; the next call then reads it again, and waits
 * for at most a second.
 *
 * @param <T> the type of the configuration
 */
public final class CoordinatedConfig<T> implements Supplier<T> {
  private final Follower<LiveConfig<T>> config;
  private final T defaultValue;

  private CoordinatedConfig(Follower<LiveConfig<T>> config, T defaultValue) {
    this.config = config;
    this.defaultValue = defaultValue;
  }

  static <T> CoordinatedConfig<T> open(Context context, String key, Codec<T> codec, T defaultValue)
      throws InterruptedException {
    Object identity =
        List.of(
            LiveConfig.class,
            Arguments.requireName(key),
            requireNonNull(codec, "codec"),
            requireNonNull(defaultValue, "defaultValue"));
    Follower<LiveConfig<T>> follower =
        Follower.open(
            context,
            key,
            identity,
            () -> {
              LiveConfig<T> live =
                  LiveConfig.openWithDefault(context.client(), key, codec, defaultValue);
              return new Follower.Copy<>(context.client(), live, live.ready(), live::close);
            });
    return new CoordinatedConfig<>(follower, defaultValue);
  }

  /** The last valid value, or the default while the key is absent or unknown. */
  @Override
  public T get() {
    try {
      return config.current().get();
    } catch (IllegalStateException noValueYet) {
      return defaultValue;
    }
  }

  /** Calls a listener with each new value, on the callback executor, until the result is closed. */
  @CanIgnoreReturnValue
  public Registration onChange(Consumer<? super T> listener) {
    requireNonNull(listener, "listener");
    return config.listen(current -> current.listen(listener));
  }

  /** The asynchronous recipe. It follows the key until the coordinator closes it. */
  public LiveConfig<T> async() {
    return config.keep().state();
  }
}

package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.config.internal.ConfigAccess;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.follow.Follower;
import io.cornerstone.recipes.internal.follow.LiveCopy;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LiveConfig} of a {@link Coordinator}, with a default value.
 *
 * <pre>{@code
 * CoordinatedConfig<Long> threads = coordinator.config("config/threads", Codec.DECIMAL, 4L);
 * threads.follow(count -> resize(count)); // The current value, and then each change.
 * }</pre>
 *
 * <p>A coordinator always follows about 200 services and configurations. It stops following a
 * further one while that is idle and has no listener; the next call then reads it again, and waits
 * for at most a second.
 *
 * <p>In an outage, or if the stored value is invalid, a new lookup has the last value of the
 * coordinator's copy with the same key, codec object and default. If that copy was closed as idle,
 * a lookup has the default in an outage, and throws for an invalid value. An idle object has its
 * own last value, unless another object has opened the copy again, which it then shares. If the key
 * was deleted since that last value, an invalid one gives the object the default, and a lookup
 * throws.
 *
 * @param <T> the type of the configuration
 */
public final class CoordinatedConfig<T> implements Supplier<T> {
  private final Follower<LiveConfig<T>, T> config;

  private CoordinatedConfig(Follower<LiveConfig<T>, T> config) {
    this.config = config;
  }

  static <T> CoordinatedConfig<T> open(Context context, String key, Codec<T> codec, T defaultValue)
      throws InterruptedException {
    Object identity =
        List.of(
            LiveConfig.class,
            Arguments.requireName(key),
            requireNonNull(codec, "codec"),
            requireNonNull(defaultValue, "defaultValue"));
    Source<T> source = new Source<>(context.client(), key, codec, defaultValue);
    return new CoordinatedConfig<>(Follower.open(context, "configuration", key, identity, source));
  }

  /** The last valid value, or the default while the key is absent or unknown. Never throws. */
  @Override
  public T get() {
    return config.get();
  }

  /**
   * Calls a listener with the current value, and then with each new one, until the result is
   * closed. All calls run on the callback executor, so the first may come after this method has
   * returned. While the key is unknown, the current value is the default.
   */
  @CanIgnoreReturnValue
  public Registration follow(Consumer<? super T> listener) {
    return config.follow(requireNonNull(listener, "listener"));
  }

  /** As {@link #follow}, but without the current value. */
  @CanIgnoreReturnValue
  public Registration onChange(Consumer<? super T> listener) {
    requireNonNull(listener, "listener");
    return config.onChange(listener);
  }

  /** The asynchronous recipe. It follows the key until the coordinator closes it. */
  public LiveConfig<T> async() {
    return config.keep();
  }

  private record Source<T>(Client client, String key, Codec<T> codec, T defaultValue)
      implements LiveCopy.Source<LiveConfig<T>, T> {
    @Override
    public LiveConfig<T> open(@Nullable LiveConfig<T> earlier) {
      return ConfigAccess.get().open(client, key, codec, defaultValue, earlier);
    }

    @Override
    public CompletableFuture<?> ready(LiveConfig<T> config) {
      return ConfigAccess.get().answered(config);
    }

    @Override
    public void requireValid(LiveConfig<T> config) {
      ConfigAccess.get().requireValid(config);
    }

    /** Once it is ready, the recipe tries again by itself. */
    @Override
    public CompletableFuture<?> ended(LiveConfig<T> config) {
      return new ParkingFuture<>();
    }

    @Override
    public T get(LiveConfig<T> config) {
      try {
        return config.get();
      } catch (IllegalStateException noValueYet) {
        return defaultValue;
      }
    }

    @Override
    public boolean isChange(T first) {
      return true;
    }

    @Override
    public Registration listen(LiveConfig<T> config, Consumer<T> listener) {
      return config.listen(listener);
    }

    @Override
    public void close(LiveConfig<T> config) {
      config.close();
    }
  }
}

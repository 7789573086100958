package io.cornerstone.recipes.config.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.config.LiveConfig;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a {@link LiveConfig} that its public API lacks. That class registers the
 * implementation when it is initialized.
 */
public abstract class ConfigAccess {
  private static volatile @Nullable ConfigAccess instance;

  /** Called once, by {@link LiveConfig}. */
  public static void register(ConfigAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link LiveConfig} has not been used yet. */
  public static ConfigAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(LiveConfig.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("LiveConfig is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /**
   * As {@link LiveConfig#openWithDefault}.
   *
   * @param earlier has the last valid value, which stands in if the first one that is read is
   *     invalid. The new copy keeps no reference to the earlier one
   */
  public abstract <T> LiveConfig<T> open(
      Client client, String name, Codec<T> codec, T defaultValue, @Nullable LiveConfig<T> earlier);

  /** As {@link LiveConfig#ready}, but an invalid value does not fail it. */
  public abstract CompletableFuture<?> answered(LiveConfig<?> config);

  /** Throws {@link IllegalStateException} if the default hides an invalid stored value. */
  public abstract void requireValid(LiveConfig<?> config);
}

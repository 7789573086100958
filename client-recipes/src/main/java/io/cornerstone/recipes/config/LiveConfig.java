package io.cornerstone.recipes.config;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.config.internal.ConfigAccess;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A configuration that is stored in one key and reloaded when it changes.
 *
 * <pre>{@code
 * Codec<Limits> codec = Codec.of(Limits::format, Limits::parse); // Throws for a bad text.
 * LiveConfig<Limits> limits =
 *     LiveConfig.open(client, "config/limits", codec, Path.of("limits.last-good")).ready().join();
 * limits.listen(changed -> pool.resize(changed.threads()));
 * limits.get().threads(); // No request.
 * }</pre>
 *
 * <p><b>Invalid values.</b> If the codec throws an exception, the value is logged and ignored, and
 * the previous one stays in use. So the codec should validate the configuration.
 *
 * <p><b>Outages.</b> Each valid value can be saved to a file. A process that starts while the
 * cluster is unreachable uses the value of the file until it can read the current one. If the key
 * is deleted, the last value stays in use, unless there is a {@linkplain #openWithDefault default}.
 *
 * <p><b>Refusals.</b> If the cluster refuses to serve the key, for instance for lack of a
 * permission, the last value stays in use, and the key is requested again at intervals that grow to
 * 30 seconds. Only a refusal before the first value is final; {@link #ready} reports it.
 *
 * <p>Safe for any number of threads.
 *
 * @param <T> the type of the configuration
 */
public final class LiveConfig<T> implements AutoCloseable {
  private static final Log LOG = Log.of(LiveConfig.class);

  static {
    ConfigAccess.register(
        new ConfigAccess() {
          @Override
          public <V> LiveConfig<V> open(
              Client client,
              String name,
              Codec<V> codec,
              V defaultValue,
              @Nullable LiveConfig<V> earlier) {
            LiveConfig<V> config = new LiveConfig<>(client, name, codec, null, defaultValue);
            config.lastValid = earlier == null ? null : earlier.lastValid;
            return config.start(client);
          }

          @Override
          public CompletableFuture<?> answered(LiveConfig<?> config) {
            return config.answered.copy();
          }

          @Override
          public void requireValid(LiveConfig<?> config) {
            config.requireValid();
          }
        });
  }

  private final Bytes key;
  private final Codec<T> codec;
  private final @Nullable Path lastGood;
  private final @Nullable T defaultValue;
  private final ChangeListeners<T> listeners;
  private final CompletableFuture<LiveConfig<T>> answered = new ParkingFuture<>();
  private final Slot follower = new Slot();
  private volatile @Nullable T value; // Null before the first valid value.
  private @Nullable KeyValue version; // The last one that was received.
  private volatile @Nullable Valid<T> lastValid; // At first that of an earlier copy.

  /** The failure of the codec, while the default hides a stored value. */
  private volatile @Nullable Throwable invalid;

  /**
   * A key that is deleted and put again has another create revision.
   *
   * @param createRevision {@link #ABSENT} if the value is the default of a key that did not exist
   */
  private record Valid<T>(T value, long createRevision) {
    static final long ABSENT = 0;

    boolean standsInFor(KeyValue kv) {
      return createRevision == ABSENT || createRevision == kv.createRevision();
    }
  }

  private LiveConfig(
      Client client,
      String name,
      Codec<T> codec,
      @Nullable Path lastGood,
      @Nullable T defaultValue) {
    this.key = Bytes.of(Arguments.requireName(name));
    this.codec = requireNonNull(codec, "codec");
    this.listeners =
        new ChangeListeners<>(
            requireNonNull(client, "client").callbackExecutor(), LOG, "the configuration " + name);
    this.lastGood = lastGood;
    this.defaultValue = defaultValue;
  }

  private LiveConfig<T> start(Client client) {
    if (lastGood != null) {
      load(lastGood);
    }
    follower.put(RangeFollower.start(client, KeyRange.single(key), new Keys()));
    return this;
  }

  /**
   * Starts to follow a key.
   *
   * @param name the key that holds the configuration; not empty
   */
  public static <T> LiveConfig<T> open(Client client, String name, Codec<T> codec) {
    return new LiveConfig<>(client, name, codec, null, null).start(client);
  }

  /**
   * Starts to follow a key, with the last valid value of an earlier run until the cluster responds.
   *
   * @param name the key that holds the configuration; not empty
   * @param lastGood the file for the last valid value, as the codec encodes it; need not exist
   */
  public static <T> LiveConfig<T> open(Client client, String name, Codec<T> codec, Path lastGood) {
    return new LiveConfig<>(client, name, codec, requireNonNull(lastGood, "lastGood"), null)
        .start(client);
  }

  /**
   * Starts to follow a key that need not exist. The default is in use while the key does not exist.
   * The configuration is {@linkplain #ready ready} once the cluster has responded, so the default
   * never hides a stored value.
   *
   * @param name the key that holds the configuration; not empty
   */
  public static <T> LiveConfig<T> openWithDefault(
      Client client, String name, Codec<T> codec, T defaultValue) {
    return new LiveConfig<>(client, name, codec, null, requireNonNull(defaultValue, "defaultValue"))
        .start(client);
  }

  /**
   * Completes with this object once there is a good value, from the cluster or from the file. Fails
   * if the cluster refuses to serve the key before that, or this object is closed. To limit the
   * wait, use {@link CompletableFuture#orTimeout}.
   *
   * <p>With a default, it fails with {@link IllegalStateException} if the stored value is invalid
   * and no valid one is known. This object then has the default, and follows the key until it is
   * closed. A later call succeeds once the key is corrected.
   */
  public CompletableFuture<LiveConfig<T>> ready() {
    return answered.thenApply(config -> {
      requireValid();
      return config;
    });
  }

  private void requireValid() {
    Throwable cause = invalid;
    if (cause != null) {
      throw new IllegalStateException(
          "the stored configuration "
              + Printable.of(key.utf8())
              + " is invalid, and no valid one is known; store a valid value, or delete the key to use the default",
          cause);
    }
  }

  /**
   * The current configuration.
   *
   * @throws IllegalStateException if there is no valid value yet; see {@link #ready}
   */
  public T get() {
    T present = value;
    if (present == null) {
      throw new IllegalStateException("there is no valid configuration yet");
    }
    return present;
  }

  /**
   * Calls a listener with each new configuration, on the client's callback executor, one call at a
   * time. The current configuration is not reported. Listeners do not wait for each other. One that
   * falls 1,000 changes behind misses the oldest.
   *
   * @return removes the listener
   */
  public Registration listen(Consumer<? super T> listener) {
    return listeners.add(listener);
  }

  /** Stops following the key. The last value stays readable. */
  @Override
  public void close() {
    follower.close();
    listeners.close();
    answered.cancel(false);
  }

  private void load(Path file) {
    try {
      if (Files.exists(file)) {
        value = decode(Bytes.of(Files.readAllBytes(file)));
        answered.complete(this);
      }
    } catch (Throwable e) {
      LOG.warn("the saved configuration cannot be read: {}", file, e);
    }
  }

  private void save(Path file, Bytes encoded) {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    try {
      // Synced, or a power failure could leave an empty file behind the rename.
      Files.write(next, encoded.toByteArray(), CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
      Files.move(next, file, REPLACE_EXISTING, ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.warn("the configuration cannot be saved for the next start: {}", file, e);
    }
  }

  private void changed(KeyValue kv) {
    T decoded;
    try {
      decoded = decode(kv.value());
    } catch (Throwable e) {
      LOG.warn("the stored configuration is invalid, and is not used: key={}", key, e);
      if (value == null) {
        startWithInvalid(kv, e);
      }
      return;
    }
    if (lastGood != null) {
      save(lastGood, kv.value());
    }
    lastValid = new Valid<>(decoded, kv.createRevision());
    use(decoded, null);
  }

  /** The value of an earlier copy stands in, unless the key was deleted since. */
  private void startWithInvalid(KeyValue kv, Throwable cause) {
    Valid<T> earlier = lastValid;
    if (earlier != null && earlier.standsInFor(kv)) {
      use(earlier.value(), null);
    } else if (defaultValue != null) {
      lastValid = null;
      use(defaultValue, cause);
    }
  }

  private T decode(Bytes encoded) {
    return requireNonNull(codec.decode(encoded), "the codec returned null");
  }

  private void useDefault() {
    if (defaultValue != null) {
      lastValid = new Valid<>(defaultValue, Valid.ABSENT);
      use(defaultValue, null);
    }
  }

  /**
   * @param hidden why the stored value is invalid, if the default takes its place
   */
  private void use(T decoded, @Nullable Throwable hidden) {
    boolean isNew = !decoded.equals(value);
    value = decoded;
    invalid = hidden;
    if (isNew) {
      listeners.report(decoded);
    }
    answered.complete(
        this); // Last, so that listeners that are added afterwards do not receive this value.
  }

  private final class Keys implements RangeFollower.Listener {
    @Override
    public void onKeys(Map<Bytes, KeyValue> keys) {
      KeyValue kv = keys.get(key);
      if (kv == null) {
        version = null;
        useDefault();
      } else if (!kv.equals(version)) { // A restored cluster uses revisions again.
        version = kv;
        changed(kv);
      }
    }

    @Override
    public boolean continuesAfter(EtcdException refusal) {
      if (value == null) {
        return false; // The caller of ready() gets the refusal.
      }
      LOG.warn("the configuration cannot be read, trying again: error={}", refusal.getMessage());
      return true;
    }

    @Override
    public void onEnded(EtcdException cause) {
      if (!answered.completeExceptionally(cause)) {
        LOG.warn("changes of the configuration are no longer received", cause);
      }
    }
  }
}

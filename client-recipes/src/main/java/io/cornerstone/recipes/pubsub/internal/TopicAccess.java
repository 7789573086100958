package io.cornerstone.recipes.pubsub.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.pubsub.Topic;
import java.lang.invoke.MethodHandles;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a {@link Topic} that its public API lacks. That class registers the
 * implementation when it is initialized.
 */
public abstract class TopicAccess {
  private static volatile @Nullable TopicAccess instance;

  /** Called once, by {@link Topic}. */
  public static void register(TopicAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link Topic} has not been used yet. */
  public static TopicAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(Topic.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("Topic is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /**
   * As {@link Topic#subscribeFrom}.
   *
   * @param read of the topic's key. With it, the subscription notices another history before it has
   *     received a message
   * @param onStored gets each message as it is stored, before the subscriber gets it
   */
  public abstract <T> Registration subscribeFrom(
      Topic<T> topic,
      long revision,
      GetResult read,
      Consumer<KeyValue> onStored,
      Topic.Subscriber<? super T> subscriber);
}

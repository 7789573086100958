package io.cornerstone.spring;

import io.cornerstone.client.codec.Codec;
import java.lang.reflect.Type;

/**
 * Creates the codecs of {@link QueueListener}, and matching ones for producers. The starter's bean
 * uses the application's mapper of Jackson 3, Jackson 2 or Gson; a bean of yours replaces it.
 *
 * <pre>{@code
 * CoordinatedQueue<Mail> mails = coordinator.queue("mails", codecs.of(Mail.class));
 * }</pre>
 */
public interface JsonCodecs {
  /** Returns the codec of a type, which may be generic. */
  <T> Codec<T> ofType(Type type);

  /** Returns the codec of a class. */
  default <T> Codec<T> of(Class<T> type) {
    return ofType(type);
  }
}

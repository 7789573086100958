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
 *
 * <p>A payload can gain and lose fields, however strict that mapper is. A missing field is null,
 * zero or false, or has the value of its initializer. If the class also has a constructor with
 * parameters, Jackson 3 calls that one, and passes null, zero or false for the missing field.
 * Services with different libraries can read each other's values of {@code java.time} in the
 * default formats.
 */
public interface JsonCodecs {
  /** Returns the codec of a type, which may be generic. */
  <T> Codec<T> ofType(Type type);

  /** Returns the codec of a class. */
  default <T> Codec<T> of(Class<T> type) {
    return ofType(type);
  }
}

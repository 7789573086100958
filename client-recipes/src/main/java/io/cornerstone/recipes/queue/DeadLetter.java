package io.cornerstone.recipes.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.queue.internal.take.Backlog;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An item that was not acknowledged within the permitted number of deliveries, or that has
 * {@linkplain PermanentFailureException failed permanently}.
 *
 * <p>Jackson writes a property for each accessor. If the codec fails, {@code payload} is null, and
 * {@code payloadError} has the exception.
 *
 * @param <T> the type of the payload
 */
public final class DeadLetter<T> {
  private final KeyValue entry;
  private final Bytes encoded;
  private final Codec<T> codec;
  private final Optional<ItemFailure> lastFailure;

  DeadLetter(KeyValue entry, Bytes encoded, Codec<T> codec, Optional<StoredFailure> lastFailure) {
    this.entry = entry;
    this.encoded = encoded;
    this.codec = codec;
    this.lastFailure =
        lastFailure.map(
            last -> new ItemFailure(last.error(), last.time(), last.worker(), last.delivery()));
  }

  /** The key that makes the item a dead letter. */
  KeyValue entry() {
    return entry;
  }

  /** The payload. Decoded in each call, which throws the exception of the codec if it fails. */
  public T payload() {
    return codec.decode(encoded);
  }

  /** The stored payload, which is available even if the codec cannot decode it. */
  public Bytes encodedPayload() {
    return encoded;
  }

  /** See {@link Delivery#itemId}. */
  @JsonProperty
  public String itemId() {
    return ItemIds.idOf(entry.key());
  }

  /** How often the item was delivered. */
  @JsonProperty
  public int deliveries() {
    return (int) Backlog.deliveries(entry);
  }

  /**
   * The last failure that was recorded. If the process of the last delivery has died or lost its
   * session, the error says so, and the worker is {@code unknown}; but a single death does not
   * replace an earlier error. A delivery records none if it ends with {@code nack}, and a stored
   * letter need not have one. So the result can be empty, or the failure of an earlier {@linkplain
   * ItemFailure#delivery delivery}.
   */
  @JsonProperty
  public Optional<ItemFailure> lastFailure() {
    return lastFailure;
  }

  /** For Jackson, like the following methods. One bad payload must break no list. */
  @JsonProperty
  private @Nullable T getPayload() {
    try {
      return payload();
    } catch (Exception _) { // A codec in Kotlin can throw any.
      return null;
    }
  }

  @JsonProperty
  private @Nullable String getPayloadError() {
    try {
      var _ = payload();
      return null;
    } catch (Exception e) {
      return e.toString();
    }
  }

  @JsonProperty
  private byte[] getEncodedPayload() {
    return encoded.toByteArray();
  }

  @Override
  public String toString() {
    return "DeadLetter[" + itemId() + ", " + deliveries() + " deliveries]";
  }
}

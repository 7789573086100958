package io.cornerstone.recipes.internal.work;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import java.util.Optional;

/**
 * How one of our own workers takes items. Unlike an application that takes items itself, a worker
 * leaves an item in the queue while that item must not run beside another one of this process.
 *
 * @param attempts says when the worker gives an item up
 * @param keepsOrder whether later items must wait behind an item that is left in the queue
 */
public record WorkerTakes(Attempts attempts, boolean keepsOrder) {
  /**
   * Returns a codec that carries these rules through the public API of the queue. A queue object
   * with that codec follows them in each {@code take()}.
   */
  public <T> Codec<T> attachTo(Codec<T> codec) {
    return new Carrier<>(codec, this);
  }

  /** Returns the rules that were {@linkplain #attachTo attached} to a codec, if any. */
  public static Optional<WorkerTakes> attachedTo(Codec<?> codec) {
    return codec instanceof Carrier<?> carrier ? Optional.of(carrier.takes()) : Optional.empty();
  }

  private record Carrier<T>(Codec<T> codec, WorkerTakes takes) implements Codec<T> {
    @Override
    public Bytes encode(T value) {
      return codec.encode(value);
    }

    @Override
    public T decode(Bytes bytes) {
      return codec.decode(bytes);
    }
  }
}

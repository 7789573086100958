package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;

/**
 * Lets a new {@code LiveConfig} take over the last valid value of an earlier one. The public API
 * has no such parameter.
 *
 * @param earlier a {@code LiveConfig<T>}, which this package cannot name
 */
public record WithEarlierCopy<T>(Codec<T> codec, Object earlier) implements Codec<T> {
  @Override
  public Bytes encode(T decoded) {
    return codec.encode(decoded);
  }

  @Override
  public T decode(Bytes bytes) {
    return codec.decode(bytes);
  }
}

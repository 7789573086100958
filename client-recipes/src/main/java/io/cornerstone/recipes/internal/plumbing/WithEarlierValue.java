package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;

/**
 * Tells a new {@code LiveConfig} the last value of an earlier one, which it uses in place of the
 * default if the first value that it reads is invalid. The public API has no such parameter.
 */
public record WithEarlierValue<T>(Codec<T> codec, T value) implements Codec<T> {
  @Override
  public Bytes encode(T decoded) {
    return codec.encode(decoded);
  }

  @Override
  public T decode(Bytes bytes) {
    return codec.decode(bytes);
  }
}

package io.cornerstone.client.json;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import org.jspecify.annotations.Nullable;

/** Gives the codecs of all JSON libraries the same failures. */
record JsonCodec<T>(String type, Codec.CheckedEncoder<T> encoder, Parser<T> parser)
    implements Codec<T> {
  interface Parser<T> {
    @Nullable T parse(Bytes bytes) throws Exception;
  }

  @Override
  public Bytes encode(T value) {
    try {
      return encoder.encode(value);
    } catch (Exception e) {
      throw new IllegalArgumentException("cannot write " + type + " as JSON: " + e, e);
    }
  }

  @Override
  public T decode(Bytes bytes) {
    T value;
    try {
      value = parser.parse(bytes);
    } catch (Exception e) {
      throw new IllegalArgumentException("cannot read " + type + " from JSON: " + e, e);
    }
    if (value == null) {
      throw new IllegalArgumentException("cannot read " + type + " from JSON: it is empty or null");
    }
    return value;
  }
}

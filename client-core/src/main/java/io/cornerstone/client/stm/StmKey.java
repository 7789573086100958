package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A key with the type of its values.
 *
 * @param key the key
 * @param codec converts its values
 * @param <T> the type of the values
 */
public record StmKey<T>(Bytes key, Codec<T> codec) {
  /** Checks the arguments for null. */
  public StmKey {
    requireNonNull(key, "key");
    requireNonNull(codec, "codec");
  }

  /** A typed key. */
  public static <T> StmKey<T> of(String key, Codec<T> codec) {
    return new StmKey<>(Bytes.of(requireNonNull(key, "key")), codec);
  }

  static List<Bytes> keysOf(List<? extends StmKey<?>> keys) {
    return keys.stream().map(StmKey::key).toList();
  }

  /** Decodes each value with the codec of the key at the same index. */
  static <T> List<Optional<T>> decode(
      List<? extends StmKey<? extends T>> keys, List<Optional<Bytes>> values) {
    return IntStream.range(0, keys.size())
        .mapToObj(i -> values.get(i).<T>map(keys.get(i).codec()::decode))
        .toList();
  }
}

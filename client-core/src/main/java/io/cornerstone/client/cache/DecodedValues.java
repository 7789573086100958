package io.cornerstone.client.cache;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.internal.text.Printable;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the codec has made of the versions in one update of a cache. The codec is code of the user,
 * so it runs before the cache takes its lock.
 */
final class DecodedValues<V> {
  private final Map<KeyValue, V> values;
  private final Map<KeyValue, RuntimeException> failures = new IdentityHashMap<>(0);
  private long bytes;

  private DecodedValues(int count) {
    this.values = new IdentityHashMap<>(count);
  }

  static <V> DecodedValues<V> of(Codec<V> codec, List<KeyValue> kvs) {
    DecodedValues<V> decoded = new DecodedValues<>(kvs.size());
    kvs.forEach(kv -> decoded.add(codec, kv));
    return decoded;
  }

  static <V> DecodedValues<V> of(Codec<V> codec, WatchBatch batch) {
    DecodedValues<V> decoded = new DecodedValues<>(batch.events().size());
    for (WatchEvent event : batch.events()) {
      if (event instanceof WatchEvent.Put put) {
        decoded.add(codec, put.kv());
      }
    }
    return decoded;
  }

  private void add(Codec<V> codec, KeyValue kv) {
    bytes += kv.key().size() + kv.value().size();
    try {
      values.put(kv, requireNonNull(codec.decode(kv.value()), "the codec returned null"));
    } catch (RuntimeException e) {
      failures.put(kv, e);
    } catch (OutOfMemoryError e) {
      throw e; // The value may be valid, so the cache must fail instead of skipping it.
    } catch (Throwable e) {
      failures.put(
          kv, new IllegalArgumentException(Printable.of("cannot decode the value: " + e), e));
    }
  }

  /** Returns null if the codec has thrown; see {@link #failure}. */
  @Nullable V value(KeyValue kv) {
    return values.get(kv);
  }

  RuntimeException failure(KeyValue kv) {
    return requireNonNull(failures.get(kv));
  }

  /** The size of the keys and the encoded values. */
  long bytes() {
    return bytes;
  }
}

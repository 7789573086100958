package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads the contenders for a name. */
public final class Contenders {
  private Contenders() {}

  /**
   * Returns the contenders under a prefix, oldest first, converted by {@code view}. A contender
   * with a minimum hold or a delay has two keys with the same create revision; the key of its
   * session comes first.
   */
  public static <T> CompletableFuture<List<T>> read(
      Client client, Bytes prefix, Function<KeyValue, T> view) {
    return client
        .kv()
        .get(KeyRange.prefix(prefix))
        .thenApply(
            found ->
                found.kvs().stream()
                    .filter(kv -> ContenderNames.isContender(prefix, kv))
                    .sorted(
                        Comparator.comparingLong(KeyValue::createRevision)
                            .thenComparing(kv -> isNamedByLeaseAlone(prefix, kv)))
                    .map(view)
                    .toList());
  }

  private static boolean isNamedByLeaseAlone(Bytes prefix, KeyValue kv) {
    return kv.key().equals(prefix.concat(Bytes.of(kv.lease().hex())));
  }
}

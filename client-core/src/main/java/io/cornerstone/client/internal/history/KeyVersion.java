package io.cornerstone.client.internal.history;

import com.google.common.hash.Hashing;
import io.cornerstone.client.kv.KeyValue;

/**
 * Identifies a version of a key, also across histories. The revision alone does not: a restored
 * cluster may use it again for another write.
 *
 * @param hash of the value, the lease and the create revision. It is no CRC, which is the same for
 *     all values that end with their own CRC
 */
public record KeyVersion(long modRevision, long hash) {
  /** The version of a key. */
  public static KeyVersion of(KeyValue kv) {
    long hash =
        Hashing.murmur3_128()
            .newHasher()
            .putLong(kv.createRevision())
            .putLong(kv.lease().value())
            .putBytes(kv.value().asByteBuffer())
            .hash()
            .asLong();
    return new KeyVersion(kv.modRevision(), hash);
  }
}

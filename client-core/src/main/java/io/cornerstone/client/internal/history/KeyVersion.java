package io.cornerstone.client.internal.history;

import io.cornerstone.client.kv.KeyValue;
import java.util.zip.CRC32C;

/**
 * Identifies a version of a key, also across histories. The revision alone does not: a restored
 * cluster may use it again for another write.
 *
 * @param checksum of the value, the lease and the create revision
 */
public record KeyVersion(long modRevision, int checksum) {
  /** The version of a key. */
  public static KeyVersion of(KeyValue kv) {
    CRC32C value = new CRC32C();
    value.update(kv.value().asByteBuffer());
    int rest = Long.hashCode(31 * kv.createRevision() + kv.lease().value());
    return new KeyVersion(kv.modRevision(), (int) value.getValue() ^ rest);
  }
}

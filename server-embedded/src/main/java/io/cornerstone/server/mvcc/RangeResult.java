package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import java.util.List;

/**
 * The result of a range request.
 *
 * @param count number of keys in the range, regardless of limit and filters
 * @param more whether the limit cut off results
 * @param revision the store's current revision at the time of the read
 */
public record RangeResult(List<KeyValue> kvs, long count, boolean more, long revision) {
  /** The key-values, encoded as the field {@code kvs} of a range response. */
  public ByteString encodedKvs() {
    return kvs instanceof EncodedKeyValues encoded
        ? encoded.bytes()
        : EncodedKeyValues.of(kvs, KeyValue::toByteString).bytes();
  }
}

package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.cornerstone.protocol.KeyValue;
import io.cornerstone.protocol.RangeResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Key-values in the encoding of the field {@code kvs} of a {@link RangeResponse}. The engine stores
 * them encoded, so a response can be sent without decoding them. They are decoded when the first
 * element is accessed. Immutable.
 */
final class EncodedKeyValues extends AbstractList<KeyValue> {
  // Limits of the key-values that are copied into one array. Until then, each keeps a block of the
  // engine in memory.
  private static final int CHUNK_COUNT = 128;
  private static final int CHUNK_BYTES = 64 << 10;

  private final ByteString bytes;
  private final int size;
  private volatile @Nullable List<KeyValue> decoded;

  private EncodedKeyValues(ByteString bytes, int size) {
    this.bytes = bytes;
    this.size = size;
  }

  /**
   * @param encoding returns the encoded key-value of an item
   */
  static <T> EncodedKeyValues of(List<T> items, Function<T, ByteString> encoding) {
    final List<ByteString> chunks = new ArrayList<>();
    final List<ByteString> chunk = new ArrayList<>();
    for (Iterator<T> rest = items.iterator(); rest.hasNext(); chunk.clear()) {
      int chunkBytes = 0;
      while (rest.hasNext() && chunk.size() < CHUNK_COUNT && chunkBytes < CHUNK_BYTES) {
        final ByteString kv = encoding.apply(rest.next());
        chunk.add(kv);
        chunkBytes += CodedOutputStream.computeBytesSize(RangeResponse.KVS_FIELD_NUMBER, kv);
      }
      chunks.add(join(chunk, chunkBytes));
    }
    return new EncodedKeyValues(ByteString.copyFrom(chunks), items.size()); // Links the chunks.
  }

  private static ByteString join(List<ByteString> kvs, int bytes) {
    final byte[] joined = new byte[bytes];
    final CodedOutputStream out = CodedOutputStream.newInstance(joined);
    try {
      for (ByteString kv : kvs) {
        out.writeBytes(RangeResponse.KVS_FIELD_NUMBER, kv);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing into an array of the right size", e);
    }
    return UnsafeByteOperations.unsafeWrap(joined);
  }

  ByteString bytes() {
    return bytes;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public KeyValue get(int index) {
    List<KeyValue> kvs = decoded;
    if (kvs == null) {
      try {
        kvs = RangeResponse.parseFrom(bytes).getKvsList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      decoded = kvs;
    }
    return kvs.get(index);
  }
}

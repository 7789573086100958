package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeResponse;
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
 * them encoded, so a response can be sent without decoding them. The first access to any element
 * decodes all of them. Immutable.
 */
final class EncodedKeyValues extends AbstractList<KeyValue> {
  // A chunk ends when it reaches either limit. Chunks are small because each key-value keeps a
  // block of the engine in memory until it is copied into its chunk.
  private static final int CHUNK_KEY_VALUES = 128;
  private static final int CHUNK_BYTES = 64 << 10;

  private final List<ByteString> chunks;
  private final int size;
  private volatile @Nullable List<KeyValue> decoded;

  private EncodedKeyValues(List<ByteString> chunks, int size) {
    this.chunks = chunks;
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
      while (rest.hasNext() && chunk.size() < CHUNK_KEY_VALUES && chunkBytes < CHUNK_BYTES) {
        final ByteString kv = encoding.apply(rest.next());
        chunk.add(kv);
        chunkBytes += CodedOutputStream.computeBytesSize(RangeResponse.KVS_FIELD_NUMBER, kv);
      }
      chunks.add(join(chunk, chunkBytes));
    }
    return new EncodedKeyValues(chunks, items.size());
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

  /**
   * Concatenates the chunks without copying them; fails beyond 2 GiB. This runs after the store
   * read, because a failure during that read would stop the member.
   */
  ByteString bytes() {
    return ByteString.copyFrom(chunks);
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public KeyValue get(int index) {
    List<KeyValue> kvs = decoded;
    if (kvs == null) {
      kvs = new ArrayList<>(size);
      try {
        // One by one: protobuf parses concatenated chunks only with the module jdk.unsupported.
        for (ByteString chunk : chunks) {
          kvs.addAll(RangeResponse.parseFrom(chunk).getKvsList());
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      decoded = kvs;
    }
    return kvs.get(index);
  }
}

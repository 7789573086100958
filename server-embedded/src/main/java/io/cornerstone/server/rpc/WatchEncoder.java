package io.cornerstone.server.rpc;

import com.google.protobuf.CodedOutputStream;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.rpc.budget.MessageBatch;
import io.grpc.MethodDescriptor;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the events of a revision once for all their watchers. The responses of these watchers
 * share the objects of header and events, and differ only in the watch id. So the encoder keeps the
 * bytes of recent responses, and copies them around another id. Thread-safe.
 */
final class WatchEncoder implements MethodDescriptor.Marshaller<WatchResponse> {
  /** The time for larger responses goes into copying values, which sharing does not save. */
  static final int SHARED_BYTES_MAX = 4096;

  /** Streams lag behind each other by some revisions, and each has two forms: see {@link #slot}. */
  private static final int SLOTS = 32;

  private static final byte WATCH_ID_TAG = WatchResponse.WATCH_ID_FIELD_NUMBER << 3;

  private final MethodDescriptor.Marshaller<WatchResponse> plain =
      WatchGrpc.getWatchMethod().getResponseMarshaller();
  private final AtomicReferenceArray<@Nullable Encoded> recent = new AtomicReferenceArray<>(SLOTS);

  @Override
  public WatchResponse parse(InputStream stream) {
    return plain.parse(stream);
  }

  @Override
  public InputStream stream(WatchResponse response) {
    if (!hasOnlyEvents(response) || response.getSerializedSize() > SHARED_BYTES_MAX) {
      return plain.stream(response);
    }
    final ByteBuffer bytes = ByteBuffer.allocate(response.getSerializedSize());
    encode(response, bytes);
    return MessageBatch.streamOf(bytes.array());
  }

  /** Appends the bytes of a response of at most {@link #SHARED_BYTES_MAX}. */
  void encode(WatchResponse response, ByteBuffer target) {
    if (!hasOnlyEvents(response)) {
      target.put(response.toByteArray());
      return;
    }
    final int slot = slot(response);
    Encoded known = recent.get(slot);
    if (known == null || !known.isLike(response)) {
      known = new Encoded(response);
      recent.lazySet(slot, known);
    }
    known.copyWithId(response.getWatchId(), target);
  }

  private static boolean hasOnlyEvents(WatchResponse response) {
    return response.getEventsCount() > 0
        && response.hasHeader()
        && !response.getFragment()
        && !response.getCreated()
        && !response.getCanceled();
  }

  /** Watchers with and without previous versions do not displace each other. */
  private static int slot(WatchResponse response) {
    final long form = response.getEvents(0).hasPrevKv() ? 1 : 0;
    return Math.floorMod(response.getHeader().getRevision() * 2 + form, SLOTS);
  }

  /** A response, and where its watch id is in its bytes. */
  private static final class Encoded {
    private final WatchResponse response;
    private final byte[] bytes;
    private final int idStart;
    private final int idEnd;

    Encoded(WatchResponse response) {
      final long id = response.getWatchId();
      this.response = response;
      this.bytes = response.toByteArray();
      this.idStart =
          CodedOutputStream.computeMessageSize(
              WatchResponse.HEADER_FIELD_NUMBER, response.getHeader());
      this.idEnd = idStart + (id == 0 ? 0 : 1 + CodedOutputStream.computeInt64SizeNoTag(id));
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the contents would cost as much as encoding.
    boolean isLike(WatchResponse other) {
      boolean isSame =
          response.getEventsCount() == other.getEventsCount()
              && response.getHeader().equals(other.getHeader());
      for (int i = 0; isSame && i < other.getEventsCount(); i++) {
        isSame = response.getEvents(i) == other.getEvents(i);
      }
      return isSame;
    }

    void copyWithId(long id, ByteBuffer target) {
      target.put(bytes, 0, idStart);
      if (id != 0) { // Protobuf omits a zero.
        target.put(WATCH_ID_TAG);
        for (long rest = id; rest != 0; rest >>>= 7) {
          target.put((byte) (rest >>> 7 == 0 ? rest : rest | 0x80));
        }
      }
      target.put(bytes, idEnd, bytes.length - idEnd);
    }
  }
}

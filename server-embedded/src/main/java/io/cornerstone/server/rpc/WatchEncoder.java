package io.cornerstone.server.rpc;

import com.google.protobuf.CodedOutputStream;
import io.cornerstone.protocol.WatchGrpc;
import io.cornerstone.protocol.WatchResponse;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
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
    final int slot = slot(response);
    final Encoded known = recent.get(slot);
    if (known != null && known.isLike(response)) {
      return new Bytes(known.withId(response.getWatchId(), response.getSerializedSize()));
    }
    final Encoded first = new Encoded(response);
    recent.lazySet(slot, first);
    return new Bytes(first.bytes);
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

    byte[] withId(long id, int size) {
      final byte[] copy = new byte[size];
      System.arraycopy(bytes, 0, copy, 0, idStart);
      int at = idStart;
      if (id != 0) { // Protobuf omits a zero.
        copy[at++] = WATCH_ID_TAG;
        for (long rest = id; rest != 0; rest >>>= 7) {
          copy[at++] = (byte) (rest >>> 7 == 0 ? rest : rest | 0x80);
        }
      }
      System.arraycopy(bytes, idEnd, copy, at, bytes.length - idEnd);
      return copy;
    }
  }

  /** gRPC drains this stream into its buffers. */
  private static final class Bytes extends ByteArrayInputStream implements Drainable, KnownLength {
    Bytes(byte[] bytes) {
      super(bytes);
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
      final int length = count - pos;
      target.write(buf, pos, length);
      pos = count;
      return length;
    }
  }
}

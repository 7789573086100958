package io.cornerstone.server.rpc.budget;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/**
 * Several encoded messages of a stream, which gRPC sends with one write. It otherwise queues,
 * flushes and confirms each message on its own, which costs far more than a small message.
 *
 * <p>gRPC has no API for this. So a batch passes through it as one message: a mark, and the
 * messages with their prefixes. {@link BatchUnwrapper} removes gRPC's prefix and the mark, and the
 * client reads plain messages.
 */
public final class MessageBatch {
  /** gRPC's prefix of a message: a flag for compression, and the length. */
  static final int PREFIX_BYTES = 5;

  /** A zero, with which no protobuf message begins, and the {@link Secret}. */
  static final int MARK_BYTES = 1 + 2 * Long.BYTES;

  private final ByteBuffer bytes;
  private final int count;

  /** Never leaves the process, so no part of a user's value can pose as a batch. */
  private static final class Secret {
    static final long[] VALUE = new SecureRandom().longs(2).toArray();
  }

  /** Creates an empty batch for {@code count} messages with {@code messageBytes} together. */
  public MessageBatch(int count, int messageBytes) {
    this.bytes = ByteBuffer.allocate(MARK_BYTES + count * PREFIX_BYTES + messageBytes);
    this.count = count;
    bytes.put((byte) 0).putLong(Secret.VALUE[0]).putLong(Secret.VALUE[1]);
  }

  /** Returns a marshaller for batches, and for the single messages of another marshaller. */
  public static <T> MethodDescriptor.Marshaller<Object> orSingle(
      Class<T> type, MethodDescriptor.Marshaller<T> single) {
    return new MethodDescriptor.Marshaller<>() {
      @Override
      public InputStream stream(Object message) {
        return message instanceof MessageBatch batch
            ? streamOf(batch.bytes.array())
            : single.stream(type.cast(message));
      }

      @Override
      public Object parse(InputStream stream) {
        return single.parse(stream);
      }
    };
  }

  /** Returns a stream that gRPC drains into its buffers without a further copy. */
  public static InputStream streamOf(byte[] encoded) {
    return new Bytes(encoded);
  }

  /** Whether bytes from gRPC begin with its prefix and the mark of a batch. */
  static boolean begins(ByteBuf frame) {
    final int mark = frame.readerIndex() + PREFIX_BYTES;
    return frame.readableBytes() >= PREFIX_BYTES + MARK_BYTES
        && frame.getByte(mark) == 0
        && frame.getLong(mark + 1) == Secret.VALUE[0]
        && frame.getLong(mark + 1 + Long.BYTES) == Secret.VALUE[1];
  }

  /** Begins the next message, and returns the buffer into which the caller puts its bytes. */
  public ByteBuffer next(int messageBytes) {
    return bytes.put((byte) 0).putInt(messageBytes);
  }

  /** The number of messages. */
  public int count() {
    return count;
  }

  /** The encoded size in bytes. */
  public int size() {
    return bytes.capacity();
  }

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

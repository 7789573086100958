package io.cornerstone.server.rpc.budget;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A response in parts, which are encoded one after the other. In protobuf, that equals one message
 * with all their fields. The response is therefore not built a second time to add its header.
 *
 * @param header the first field of every response
 * @param encodedFields the next fields, already encoded
 * @param rest a response with only the remaining fields
 */
public record Reply(ResponseHeader header, ByteString encodedFields, MessageLite rest) {
  private static final int HEADER_FIELD = 1;

  /** Longer fields bypass the buffer. */
  private static final int BUFFER_BYTES_MAX = 4096;

  public static final MethodDescriptor.Marshaller<Reply> MARSHALLER =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(Reply reply) {
          return new Encoding(reply);
        }

        @Override
        public Reply parse(InputStream stream) {
          throw new UnsupportedOperationException("a server does not parse responses");
        }
      };

  /** The encoded size in bytes. */
  public int size() {
    return CodedOutputStream.computeMessageSize(HEADER_FIELD, header)
        + encodedFields.size()
        + rest.getSerializedSize();
  }

  private void writeTo(CodedOutputStream out) throws IOException {
    out.writeMessage(HEADER_FIELD, header);
    out.writeRawBytes(encodedFields);
    rest.writeTo(out);
    out.flush();
  }

  /** gRPC drains this stream into its buffers. Only in-process callers use {@code read}. */
  private static final class Encoding extends InputStream implements Drainable, KnownLength {
    private final Reply reply;
    private final int size;
    private @Nullable InputStream unread; // Null until the stream is drained or read.

    Encoding(Reply reply) {
      this.reply = reply;
      this.size = reply.size();
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
      if (unread != null) {
        return (int) unread.transferTo(target);
      }
      reply.writeTo(CodedOutputStream.newInstance(target, Math.min(size, BUFFER_BYTES_MAX)));
      unread = InputStream.nullInputStream();
      return size;
    }

    @Override
    public int available() throws IOException {
      return unread == null ? size : unread.available();
    }

    @Override
    public int read() throws IOException {
      return unread().read();
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
      return unread().read(target, from, length);
    }

    private InputStream unread() throws IOException {
      if (unread == null) {
        byte[] bytes = new byte[size];
        reply.writeTo(CodedOutputStream.newInstance(bytes));
        unread = new ByteArrayInputStream(bytes);
      }
      return unread;
    }
  }
}

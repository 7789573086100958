package io.cornerstone.cli.proxy.upstream;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.cornerstone.protocol.EtcdError;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Lets gRPC carry messages as bytes, so that the proxy decodes only those that it needs. */
public final class Wire {
  private static final MethodDescriptor.Marshaller<byte[]> BYTES = new ByteMarshaller();

  private Wire() {}

  /** Returns the same method with messages as bytes. */
  public static MethodDescriptor<byte[], byte[]> raw(MethodDescriptor<?, ?> method) {
    return method.toBuilder(BYTES, BYTES).build();
  }

  /**
   * Like {@link #raw}, but a request that cannot be decompressed arrives as a malformed one.
   * Otherwise gRPC would close the call on its event loop, while another thread writes to it.
   */
  public static MethodDescriptor<byte[], byte[]> lenient(MethodDescriptor<?, ?> method) {
    return method.toBuilder(new LenientMarshaller(), BYTES).build();
  }

  /**
   * Decodes a message.
   *
   * @throws StatusRuntimeException INTERNAL if it is malformed, as from any gRPC server
   */
  public static <T> T parse(Parser<T> parser, byte[] message) {
    try {
      return parser.parseFrom(message);
    } catch (InvalidProtocolBufferException e) {
      throw Status.INTERNAL.withDescription("malformed message").withCause(e).asRuntimeException();
    }
  }

  /** Returns etcd's code and exact message. */
  public static Status status(EtcdError error) {
    return Status.fromCodeValue(error.wireCode().number()).withDescription(error.message());
  }

  /** Returns whether a status is this error. */
  public static boolean is(Status status, EtcdError error) {
    return error.message().equals(status.getDescription());
  }

  /** Returns whether a message has exceeded a size limit of gRPC, in Java or in Go. */
  public static boolean isOversized(Status status) {
    String text = String.valueOf(status.getDescription());
    return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
        && (text.contains("exceeds maximum size") || text.contains("larger than max"));
  }

  /** Returns the status for a client. A broken connection to a member becomes UNAVAILABLE. */
  public static Status forClient(Status status) {
    return status.getCause() instanceof IOException cause
            && !(cause instanceof InvalidProtocolBufferException)
        ? Status.UNAVAILABLE.withDescription("grpc-proxy: lost the connection to a member")
        : status;
  }

  /** Copies metadata, which gRPC changes when it starts a call. */
  public static Metadata copy(Metadata metadata) {
    Metadata copy = new Metadata();
    copy.merge(metadata);
    return copy;
  }

  private static class ByteMarshaller implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new Outgoing(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        if (!(stream instanceof KnownLength)) {
          return stream.readAllBytes();
        }
        byte[] message = new byte[stream.available()];
        new DataInputStream(stream).readFully(message);
        return message;
      } catch (IOException e) {
        throw Status.INTERNAL
            .withDescription("unreadable message")
            .withCause(e)
            .asRuntimeException();
      }
    }
  }

  private static final class LenientMarshaller extends ByteMarshaller {
    @Override
    public byte[] parse(InputStream stream) {
      try {
        return super.parse(stream);
      } catch (StatusRuntimeException e) {
        return new byte[1]; // Zero is not a valid tag.
      }
    }
  }

  /** Lets gRPC copy a message into its buffers in one step. */
  private static final class Outgoing extends ByteArrayInputStream
      implements KnownLength, Drainable {
    Outgoing(byte[] message) {
      super(message);
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
      int length = count - pos;
      target.write(buf, pos, length);
      pos = count;
      return length;
    }
  }
}

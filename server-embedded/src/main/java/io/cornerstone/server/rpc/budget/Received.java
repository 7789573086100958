package io.cornerstone.server.rpc.budget;

import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/**
 * A request together with its bytes, which go into the log as the client sent them.
 *
 * @param message the parsed request; its keys and values share the memory of {@code bytes}
 */
public record Received<Q>(Q message, ByteString bytes) {
  public static <Q> MethodDescriptor.Marshaller<Received<Q>> marshaller(Parser<Q> parser) {
    return new MethodDescriptor.Marshaller<>() {
      @Override
      public InputStream stream(Received<Q> request) {
        return request.bytes().newInput();
      }

      @Override
      public Received<Q> parse(InputStream stream) {
        try {
          ByteString bytes = UnsafeByteOperations.unsafeWrap(readAll(stream));
          CodedInputStream in = bytes.newCodedInput();
          in.enableAliasing(true);
          Q message = parser.parseFrom(in);
          // Rejects a stray end-group tag. The parser above accepts it, but parsing would fail
          // when the request is applied.
          in.checkLastTagWas(0);
          return new Received<>(message, bytes);
        } catch (IOException e) {
          throw Status.INTERNAL
              .withDescription("the request is not valid protobuf")
              .withCause(e)
              .asRuntimeException();
        }
      }
    };
  }

  private static byte[] readAll(InputStream stream) throws IOException {
    if (!(stream instanceof KnownLength)) {
      return stream.readAllBytes(); // Compressed. gRPC limits its size.
    }
    byte[] bytes = new byte[stream.available()];
    ByteStreams.readFully(stream, bytes);
    return bytes;
  }
}

package io.cornerstone.server.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Empty;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import java.nio.ByteBuffer;
import java.util.List;

/** The call behind {@link PeerNetwork#refuse}. Its request is a series of ids, of 8 bytes each. */
final class RefusalCall {
  static final MethodDescriptor<BytesValue, Empty> METHOD =
      MethodDescriptor.<BytesValue, Empty>newBuilder()
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(
              MethodDescriptor.generateFullMethodName(PeerGrpc.SERVICE_NAME, "Refuse"))
          .setRequestMarshaller(ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
          .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
          .build();

  private RefusalCall() {}

  static BytesValue encode(List<Long> requestIds) {
    final ByteBuffer bytes = ByteBuffer.allocate(requestIds.size() * Long.BYTES);
    requestIds.forEach(bytes::putLong);
    return BytesValue.of(ByteString.copyFrom(bytes.flip()));
  }

  static ServerMethodDefinition<BytesValue, Empty> servedBy(PeerHandler handler) {
    return ServerMethodDefinition.create(
        METHOD,
        ServerCalls.asyncUnaryCall((request, answers) -> {
          final ByteBuffer ids = request.getValue().asReadOnlyByteBuffer();
          while (ids.remaining() >= Long.BYTES) {
            handler.refused(ids.getLong());
          }
          answers.onNext(Empty.getDefaultInstance());
          answers.onCompleted();
        }));
  }
}

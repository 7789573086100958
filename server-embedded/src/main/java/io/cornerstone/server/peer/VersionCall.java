package io.cornerstone.server.peer;

import com.google.protobuf.Int32Value;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;

/**
 * The call behind {@link PeerNetwork#version}. It has a number in each direction, and must stay the
 * same in all versions.
 */
final class VersionCall {
  static final MethodDescriptor<Int32Value, Int32Value> METHOD =
      MethodDescriptor.<Int32Value, Int32Value>newBuilder()
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(
              MethodDescriptor.generateFullMethodName(PeerGrpc.SERVICE_NAME, "Version"))
          .setRequestMarshaller(ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
          .setResponseMarshaller(ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
          .build();

  private VersionCall() {}

  static ServerMethodDefinition<Int32Value, Int32Value> servedBy(PeerHandler handler) {
    final ServerCalls.UnaryMethod<Int32Value, Int32Value> method =
        (mark, answers) ->
            PeerService.answer(handler.version(mark.getValue()), Int32Value::of, answers);
    return ServerMethodDefinition.create(METHOD, ServerCalls.asyncUnaryCall(method));
  }
}

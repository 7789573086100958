package io.cornerstone.server.peer;

import com.google.protobuf.Int32Value;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.version.Program;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import java.util.concurrent.CompletableFuture;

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

  /** Returns the peer service with this call added. */
  static ServerServiceDefinition addTo(PeerService service, PeerHandler handler) {
    final ServerCalls.UnaryMethod<Int32Value, Int32Value> method =
        (mark, answers) ->
            PeerService.answer(handler.version(mark.getValue()), Int32Value::of, answers);
    final ServerServiceDefinition.Builder all =
        ServerServiceDefinition.builder(PeerGrpc.SERVICE_NAME);
    service.bindService().getMethods().forEach(all::addMethod);
    return all.addMethod(METHOD, ServerCalls.asyncUnaryCall(method)).build();
  }

  /** A program that does not have the call is of the first version. */
  static CompletableFuture<Integer> orFirst(CompletableFuture<Integer> answer) {
    return answer.exceptionallyCompose(
        failure ->
            Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED
                ? CompletableFuture.completedFuture(Program.FIRST)
                : CompletableFuture.failedFuture(failure));
  }
}

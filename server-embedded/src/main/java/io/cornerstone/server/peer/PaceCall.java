package io.cornerstone.server.peer;

import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import java.time.Duration;

/** The call behind {@link PeerNetwork#pace}. Its answer is a number of nanoseconds. */
final class PaceCall {
  static final MethodDescriptor<Empty, Int64Value> METHOD =
      MethodDescriptor.<Empty, Int64Value>newBuilder()
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(MethodDescriptor.generateFullMethodName(PeerGrpc.SERVICE_NAME, "Pace"))
          .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
          .setResponseMarshaller(ProtoUtils.marshaller(Int64Value.getDefaultInstance()))
          .build();

  private PaceCall() {}

  static ServerMethodDefinition<Empty, Int64Value> servedBy(PeerHandler handler) {
    return ServerMethodDefinition.create(
        METHOD,
        ServerCalls.asyncUnaryCall((request, answers) -> {
          answers.onNext(Int64Value.of(handler.pace().toNanos()));
          answers.onCompleted();
        }));
  }

  static Duration decode(Int64Value answer) {
    return Duration.ofNanos(answer.getValue());
  }
}

package io.cornerstone.server.rpc;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.HealthGrpc;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.rpc.call.EndableCall;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;

/**
 * Sends clients to other members while this one is {@linkplain Stall#isWithdrawn withdrawn}. It
 * refuses writes before they are proposed, and ends watches and the waits for locks and elections.
 *
 * <p>Renewals go on, because the leader answers them, so a client that knows no other member keeps
 * its sessions. Reads go on too; the member itself refuses the linearizable ones.
 *
 * <p>{@link LongCalls} must be an outer interceptor, since it makes streams endable.
 */
final class StallGuard implements ServerInterceptor {
  private static final Set<String> SERVED_SERVICES =
      Set.of(MaintenanceGrpc.SERVICE_NAME, HealthGrpc.SERVICE_NAME);
  private static final Set<String> SERVED_METHODS =
      Set.of(
          KVGrpc.SERVICE_NAME + "/Range",
          KVGrpc.SERVICE_NAME + "/RangeStream",
          LeaseGrpc.SERVICE_NAME + "/LeaseKeepAlive",
          LeaseGrpc.SERVICE_NAME + "/LeaseTimeToLive",
          ClusterGrpc.SERVICE_NAME + "/MemberList");

  /** Clients of all releases know that a write with this error had no effect. */
  private static final EtcdError OF_CALLS = EtcdError.NO_LEADER;

  /** Go clients resume a watch after this error, but abandon it after the one above. */
  private static final EtcdError OF_STREAMS = EtcdError.TIMEOUT_WAIT_APPLIED_INDEX;

  private final MemberApi member;

  StallGuard(MemberApi member) {
    this.member = member;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    final MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    if (member.stall().filter(Stall::isWithdrawn).isPresent() && !isServed(method)) {
      final boolean isUnary = method.getType() == MethodDescriptor.MethodType.UNARY;
      call.close(Statuses.of(isUnary ? OF_CALLS : OF_STREAMS), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    final ServerCall.Listener<Q> listener = next.startCall(call, headers);
    if (call instanceof EndableCall<Q, R> lasting && !isServed(method)) {
      return new RegisteredCall<>(
          listener, member.onWithdrawn(() -> lasting.end(Statuses.of(OF_STREAMS))));
    }
    return listener;
  }

  private static boolean isServed(MethodDescriptor<?, ?> method) {
    return SERVED_METHODS.contains(method.getFullMethodName())
        || SERVED_SERVICES.contains(method.getServiceName());
  }
}

package io.cornerstone.server.rpc;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.rpc.call.EndableCall;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/**
 * Refuses calls that the member cannot serve in its current role.
 *
 * <p>A learner serves only what it can answer from local state: status, serializable reads and
 * snapshots.
 *
 * <p>Without a leader, the guard refuses calls of clients that request it with the metadata {@code
 * hasleader: true}. Their streams are closed when the leader is lost permanently.
 *
 * <p>{@link LongCalls} must be an outer interceptor, since it makes streams endable.
 */
final class RoleGuard implements ServerInterceptor {
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private static final String RANGE = KVGrpc.SERVICE_NAME + "/Range";
  private static final String STATUS = MaintenanceGrpc.SERVICE_NAME + "/Status";
  private static final String SNAPSHOT = MaintenanceGrpc.SERVICE_NAME + "/Snapshot";

  private final MemberApi member;

  RoleGuard(MemberApi member) {
    this.member = member;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!isLearner() || isCall(call, STATUS) || isCall(call, SNAPSHOT)) {
      return checkLeader(call, headers, next);
    }
    if (isCall(call, RANGE)) {
      return new RangeGuard<>(call, checkLeader(call, headers, next));
    }
    call.close(Statuses.of(EtcdError.NOT_SUPPORTED_FOR_LEARNER), new Metadata());
    return new ServerCall.Listener<>() {};
  }

  private <Q, R> ServerCall.Listener<Q> checkLeader(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!"true".equals(headers.get(HAS_LEADER))) {
      return next.startCall(call, headers);
    }
    if (call.getMethodDescriptor().getType() != MethodType.UNARY
        && call instanceof EndableCall<Q, R> stream) {
      // Streams are accepted during elections, since Go clients abandon a watch on a no-leader
      // error.
      return startGuarded(stream, headers, next);
    }
    if (member.raftStatus().leader() == 0) {
      call.close(Statuses.of(EtcdError.NO_LEADER), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return next.startCall(call, headers);
  }

  private <Q, R> ServerCall.Listener<Q> startGuarded(
      EndableCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    ServerCall.Listener<Q> listener = next.startCall(call, headers);
    return new RegisteredCall<>(
        listener, member.onLeaderLost(() -> call.end(Statuses.of(EtcdError.NO_LEADER))));
  }

  private boolean isLearner() {
    final long self = member.raftStatus().memberId();
    for (Member one : member.members()) {
      if (one.getID() == self) {
        return one.getIsLearner();
      }
    }
    return false;
  }

  private static boolean isCall(ServerCall<?, ?> call, String method) {
    return call.getMethodDescriptor().getFullMethodName().equals(method);
  }

  /**
   * Checks whether a range request is serializable, which is known only when the message arrives.
   */
  private static final class RangeGuard<Q, R> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, R> call;
    private boolean isRefused;

    RangeGuard(ServerCall<Q, R> call, ServerCall.Listener<Q> listener) {
      super(listener);
      this.call = call;
    }

    @Override
    public void onMessage(Q message) {
      if (message instanceof RangeRequest range && !range.getSerializable()) {
        isRefused = true;
        call.close(Statuses.of(EtcdError.NOT_SUPPORTED_FOR_LEARNER), new Metadata());
      } else {
        super.onMessage(message);
      }
    }

    @Override
    public void onHalfClose() {
      if (!isRefused) {
        super.onHalfClose();
      }
    }
  }
}

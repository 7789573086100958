package io.cornerstone.server.rpc;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.MemberApi;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/**
 * Rejects calls while there is no leader, for clients that request it with the metadata {@code
 * hasleader: true}. Their streams are closed when the leader is lost permanently.
 *
 * <p>{@link LongCalls} must be an outer interceptor, since it makes streams endable.
 */
final class LeaderGuard implements ServerInterceptor {
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private static final ServerLog LOG = ServerLog.of(LeaderGuard.class);

  private final MemberApi member;

  LeaderGuard(MemberApi member) {
    this.member = member;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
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
    AutoCloseable registration =
        member.onLeaderLost(() -> call.end(Statuses.of(EtcdError.NO_LEADER)));
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onCancel() {
        closeQuietly(registration);
        super.onCancel();
      }

      @Override
      public void onComplete() {
        closeQuietly(registration);
        super.onComplete();
      }
    };
  }

  private static void closeQuietly(AutoCloseable registration) {
    try {
      registration.close();
    } catch (Exception e) {
      LOG.warn("failed to remove a leader-loss listener", e);
    }
  }
}

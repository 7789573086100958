package io.cornerstone.server.rpc;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.caller.Callers;
import io.grpc.SynchronizationContext;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

/**
 * Renews leases for one client stream. Renewals are processed concurrently, but responses are sent
 * in the order of the requests.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {
  /** Maximum number of requests received from the client but not yet answered. */
  private static final int IN_FLIGHT_MAX = 64;

  /** A pending response and the renewal that it needs. */
  private record Renewal(LeaseKeepAliveResponse.Builder answer, CompletableFuture<Long> ttl) {}

  private final MemberApi member;
  private final ServerCallStreamObserver<LeaseKeepAliveResponse> client;

  // Serializes callbacks from gRPC threads and member threads.
  private final SynchronizationContext turn =
      new SynchronizationContext((thread, failure) -> fail(failure));

  // The fields below are accessed only within the context.
  private final ArrayDeque<Renewal> renewals = new ArrayDeque<>();
  private boolean halfClosed;
  private boolean ended;

  private KeepAliveStream(
      MemberApi member, ServerCallStreamObserver<LeaseKeepAliveResponse> client) {
    this.member = member;
    this.client = client;
  }

  static KeepAliveStream open(
      MemberApi member, ServerCallStreamObserver<LeaseKeepAliveResponse> client) {
    KeepAliveStream stream = new KeepAliveStream(member, client);
    client.disableAutoRequest();
    client.setOnCancelHandler(() -> stream.turn.execute(stream::end));
    client.setOnCloseHandler(() -> stream.turn.execute(stream::end));
    client.setOnReadyHandler(() -> stream.turn.execute(stream::sendAnswers));
    client.request(IN_FLIGHT_MAX);
    return stream;
  }

  @Override
  public void onNext(LeaseKeepAliveRequest request) {
    CompletableFuture<Long> lease = permitted(request.getID());
    turn.execute(() -> renew(request.getID(), lease));
  }

  /** Returns the lease if the caller may renew it; checked for each request. */
  private CompletableFuture<Long> permitted(long leaseId) {
    if (!member.access().isEnabled()) {
      return CompletableFuture.completedFuture(leaseId);
    }
    try {
      return Callers.act(caller -> member.permittedLease(leaseId, caller));
    } catch (RefusedException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void onError(Throwable failure) {
    turn.execute(this::end); // The client disconnected.
  }

  @Override
  public void onCompleted() {
    turn.execute(() -> {
      halfClosed = true;
      sendAnswers();
    });
  }

  private void renew(long leaseId, CompletableFuture<Long> lease) {
    if (ended) {
      return;
    }
    LeaseKeepAliveResponse.Builder answer =
        LeaseKeepAliveResponse.newBuilder()
            .setHeader(member.header(member.currentRevision()))
            .setID(leaseId);
    CompletableFuture<Long> renewal =
        lease.isDone() && !lease.isCompletedExceptionally()
            ? member.renewLease(leaseId) // Not a dependent future, so that it can be cancelled.
            : lease.thenCompose(member::renewLease);
    renewals.add(new Renewal(answer, renewal));
    var _ = renewal.whenComplete((ttl, failure) -> turn.execute(this::sendAnswers));
  }

  /** Sends completed responses in order, while the client is ready to receive. */
  private void sendAnswers() {
    while (!ended && client.isReady() && !renewals.isEmpty() && renewals.element().ttl.isDone()) {
      Renewal renewal = renewals.remove();
      try {
        client.onNext(renewal.answer.setTTL(Waiting.join(renewal.ttl)).build());
        client.request(1);
      } catch (RuntimeException e) {
        fail(e);
      }
    }
    if (!ended && halfClosed && renewals.isEmpty()) {
      ended = true;
      client.onCompleted();
    }
  }

  private void fail(Throwable failure) {
    if (!ended) {
      end();
      client.onError(Statuses.of(failure).asRuntimeException());
    }
  }

  private void end() {
    ended = true;
    // Otherwise they would keep waiting for a leader.
    renewals.forEach(renewal -> renewal.ttl.cancel(false));
    renewals.clear();
  }
}

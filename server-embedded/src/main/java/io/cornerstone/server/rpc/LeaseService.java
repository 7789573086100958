package io.cornerstone.server.rpc;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LeaseLeasesRequest;
import io.cornerstone.protocol.wire.LeaseLeasesResponse;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.LeaseRevokeResponse;
import io.cornerstone.protocol.wire.LeaseStatus;
import io.cornerstone.protocol.wire.LeaseTimeToLiveRequest;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.auth.RequestCheck;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.rpc.call.UnaryCall;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.check.KvValidation;
import io.cornerstone.server.rpc.check.Quota;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** gRPC service for leases. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {
  private final MemberApi member;
  private final AdmissionCheck admission;
  private final long ttlSecondsMin;

  LeaseService(MemberApi member, AdmissionCheck admission, Duration electionTimeout) {
    this.member = member;
    this.admission = admission;
    this.ttlSecondsMin = ttlSecondsMin(electionTimeout);
  }

  /**
   * Returns the minimum TTL in whole seconds: 1.5 election timeouts, so that leases survive a
   * leader change.
   */
  static long ttlSecondsMin(Duration electionTimeout) {
    return (electionTimeout.toMillis() * 3 + 1999) / 2000;
  }

  @Override
  public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> observer) {
    UnaryCall.answer(
        observer,
        () -> {
          KvValidation.refuseIf(
              request.getTTL() > Lessor.TTL_SECONDS_MAX, EtcdError.LEASE_TTL_TOO_LARGE);
          return admission
              .propose(CommandKind.LEASE_GRANT, completed(request), Quota.LEASE_COST)
              .thenApply(outcome ->
                  AdmissionCheck.response(outcome, LeaseGrantResponse.class).toBuilder()
                      .setHeader(member.header(outcome.revision()))
                      .build());
        });
  }

  /**
   * Fills in the id and the effective TTL before the request is proposed, so that all members apply
   * the same values.
   */
  private LeaseGrantRequest completed(LeaseGrantRequest request) {
    return request.toBuilder()
        .setID(request.getID() == 0 ? member.nextId() : request.getID())
        .setTTL(Math.max(request.getTTL(), ttlSecondsMin))
        .build();
  }

  @Override
  public void leaseRevoke(
      LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            admission
                .propose(CommandKind.LEASE_REVOKE, request, 0)
                .thenApply(outcome ->
                    LeaseRevokeResponse.newBuilder()
                        .setHeader(member.header(outcome.revision()))
                        .build()));
  }

  @Override
  public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
      StreamObserver<LeaseKeepAliveResponse> observer) {
    return KeepAliveStream.open(
        member, (ServerCallStreamObserver<LeaseKeepAliveResponse>) observer);
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            readable(Callers.cancelWithCall(member.timeToLive(request.getID(), request.getKeys())))
                .thenApply(found ->
                    fitting(found).toBuilder()
                        .setHeader(member.header(member.currentRevision()))
                        .build()));
  }

  private LeaseTimeToLiveResponse fitting(LeaseTimeToLiveResponse found) {
    MemoryBudget memory = member.limits().memory();
    long bytesMax = Math.max(memory.responseBytes(), 2L * member.limits().requestBytesMax());
    if (found.getSerializedSize() > bytesMax) {
      throw new ReadAllowance.ExceededException(
          "etcdserver: the keys of the lease exceed " + memory.describe(bytesMax, "responses"));
    }
    return found;
  }

  /** Refuses a response with keys that the caller may not read. */
  private CompletableFuture<LeaseTimeToLiveResponse> readable(
      CompletableFuture<LeaseTimeToLiveResponse> response) {
    if (!member.access().isEnabled()) {
      return response;
    }
    Context call = Context.current();
    return response.thenCompose(found -> Callers.in(call, () -> checked(found)));
  }

  private CompletableFuture<LeaseTimeToLiveResponse> checked(LeaseTimeToLiveResponse found) {
    return found.getKeysCount() == 0
        ? CompletableFuture.completedFuture(found)
        : Callers.act(caller -> member.read(true, () -> checked(found, caller)));
  }

  private LeaseTimeToLiveResponse checked(LeaseTimeToLiveResponse found, Identity caller) {
    new RequestCheck(member.access(), caller, RequestCheck.LeaseKeys.NONE)
        .readKeys(found.getKeysList());
    return found;
  }

  @Override
  public void leaseLeases(
      LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> observer) {
    UnaryCall.answer(observer, () -> Callers.act(member::leases).thenApply(this::leasesResponse));
  }

  private LeaseLeasesResponse leasesResponse(List<Long> ids) {
    LeaseLeasesResponse.Builder response =
        LeaseLeasesResponse.newBuilder().setHeader(member.header(member.currentRevision()));
    for (long id : ids) {
      response.addLeases(LeaseStatus.newBuilder().setID(id));
    }
    return response.build();
  }
}

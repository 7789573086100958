package io.cornerstone.server.rpc.lock;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.CampaignRequest;
import io.cornerstone.protocol.wire.CampaignResponse;
import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.LeaderKey;
import io.cornerstone.protocol.wire.LeaderRequest;
import io.cornerstone.protocol.wire.LeaderResponse;
import io.cornerstone.protocol.wire.ProclaimRequest;
import io.cornerstone.protocol.wire.ProclaimResponse;
import io.cornerstone.protocol.wire.ResignRequest;
import io.cornerstone.protocol.wire.ResignResponse;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.call.UnaryCall;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.check.KvValidation;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** gRPC service for elections. The server queues the candidates; see {@link Candidacy}. */
public final class ElectionService extends ElectionGrpc.ElectionImplBase {
  private final MemberApi member;
  private final AdmissionCheck admission;
  private final AnsweredKeys answered = new AnsweredKeys();

  public ElectionService(MemberApi member, AdmissionCheck admission) {
    this.member = member;
    this.admission = admission;
  }

  /** Responds when the caller has become the leader. */
  @Override
  public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
    UnaryCall.answer(
        observer,
        Statuses::uncoded,
        () ->
            Candidacy.campaign(
                    member,
                    CallerKv.current(member, admission),
                    answered,
                    request.getName(),
                    request.getValue(),
                    request.getLease())
                .thenApply(won -> campaignResponse(request, won)));
  }

  private CampaignResponse campaignResponse(CampaignRequest request, Candidacy.Won won) {
    return CampaignResponse.newBuilder()
        .setHeader(member.header(won.enteredRevision()))
        .setLeader(
            LeaderKey.newBuilder()
                .setName(request.getName())
                .setKey(won.key())
                .setRev(won.createRevision())
                .setLease(won.lease()))
        .build();
  }

  /** Changes the leader's value if the caller is still the leader. */
  @Override
  public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
    UnaryCall.answer(
        observer,
        Statuses::uncoded,
        () -> {
          KvValidation.refuseIf(!request.hasLeader(), EtcdError.ELECTION_MISSING_LEADER);
          LeaderKey leader = request.getLeader();
          return CallerKv.current(member, admission)
              .ifCreatedAt(
                  leader.getKey(),
                  leader.getRev(),
                  CallerKv.put(leader.getKey(), request.getValue(), leader.getLease()))
              .thenApply(outcome -> {
                Candidacy.refuseUnless(CallerKv.response(outcome), EtcdError.ELECTION_NOT_LEADER);
                return ProclaimResponse.newBuilder()
                    .setHeader(member.header(outcome.revision()))
                    .build();
              });
        });
  }

  /** Ends the caller's leadership. Succeeds even if the caller is no longer the leader. */
  @Override
  public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
    UnaryCall.answer(
        observer,
        Statuses::uncoded,
        () -> {
          KvValidation.refuseIf(!request.hasLeader(), EtcdError.ELECTION_MISSING_LEADER);
          LeaderKey leader = request.getLeader();
          return CallerKv.current(member, admission)
              .ifCreatedAt(leader.getKey(), leader.getRev(), CallerKv.remove(leader.getKey()))
              .thenApply(outcome ->
                  ResignResponse.newBuilder().setHeader(member.header(outcome.revision())).build());
        });
  }

  @Override
  public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    UnaryCall.answer(
        observer,
        Statuses::uncoded,
        () ->
            CallerKv.current(member, admission)
                .range(CallerKv.oldest(CallerKv.prefixOf(request.getName())))
                .thenApply(this::leaderResponse));
  }

  private LeaderResponse leaderResponse(RangeResult found) {
    if (found.kvs().isEmpty()) {
      throw new RefusedException(EtcdError.ELECTION_NO_LEADER);
    }
    return LeaderResponse.newBuilder()
        .setHeader(member.header(found.revision()))
        .setKv(found.kvs().get(0))
        .build();
  }

  /** Streams the current leader, all further values of it, and all subsequent leaders. */
  @Override
  public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    Observation.start(
        member,
        CallerKv.current(member, admission),
        CallerKv.prefixOf(request.getName()),
        (ServerCallStreamObserver<LeaderResponse>) observer);
  }
}

package io.cornerstone.server.membership;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberAddResponse;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberRemoveResponse;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.protocol.wire.MemberUpdateResponse;
import io.cornerstone.server.apply.AddedLearner;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.peer.Connections;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.FollowerStatus;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.request.OpenCalls;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checks changes of the members and proposes them. A promotion goes to the leader, which alone has
 * the progress of the learner.
 */
public final class MembershipChanges implements MembershipApi {
  /** A learner is ready with this part of the leader's log, in percent. */
  private static final long READY_PERCENT = 90;

  private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

  private final ClusterMember member;
  private final Connections connections;
  private final PeerNetwork peers;
  private final OpenCalls calls;
  private final MembershipOptions options;
  private final Meter meter;
  private final Clock clock;

  public MembershipChanges(
      ClusterMember member,
      Connections connections,
      PeerNetwork peers,
      OpenCalls calls,
      MembershipOptions options,
      Meter meter,
      Clock clock) {
    this.member = member;
    this.connections = connections;
    this.peers = peers;
    this.calls = calls;
    this.options = options;
    this.meter = meter;
    this.clock = clock;
  }

  @Override
  public CompletableFuture<MemberAddResponse> add(
      List<String> peerUrls, boolean isLearner, Identity identity) {
    final String seconds = Long.toString(clock.wallMillis() / 1000);
    final Member added =
        Member.newBuilder()
            .setID(InitialCluster.memberId(peerUrls, seconds))
            .addAllPeerURLs(peerUrls)
            .setIsLearner(isLearner)
            .build();
    final int learnersMax = options.learnersMax();
    return checked(
        () -> check().checkAdd(isLearner),
        isLearner ? CommandKind.LEARNER_ADD : CommandKind.MEMBER_ADD,
        isLearner ? new AddedLearner(learnersMax, added).encode() : added.toByteString(),
        identity,
        MemberAddResponse.class);
  }

  @Override
  public CompletableFuture<MemberRemoveResponse> remove(long memberId, Identity identity) {
    return checked(
        () -> check().checkRemove(memberId),
        CommandKind.MEMBER_REMOVE,
        MemberRemoveRequest.newBuilder().setID(memberId).build().toByteString(),
        identity,
        MemberRemoveResponse.class);
  }

  @Override
  public CompletableFuture<MemberUpdateResponse> update(
      long memberId, List<String> peerUrls, Identity identity) {
    return propose(
        CommandKind.MEMBER_UPDATE,
        MemberUpdateRequest.newBuilder()
            .setID(memberId)
            .addAllPeerURLs(peerUrls)
            .build()
            .toByteString(),
        identity,
        MemberUpdateResponse.class);
  }

  @Override
  public CompletableFuture<MemberPromoteResponse> promote(long memberId, Identity identity) {
    final CompletableFuture<MemberPromoteResponse> result = calls.begin();
    attempt(memberId, identity, clock.monotonicNanos(), result);
    return result;
  }

  /** Promotes a learner as the leader. Fails with NOT_LEADER if this member does not lead. */
  public CompletableFuture<MemberPromoteResponse> promoteHere(long memberId, Identity identity) {
    return member
        .progress()
        .thenCompose(progress -> refreshIfUnknown(memberId, progress))
        .thenCompose(progress -> {
          checkReady(memberId, progress);
          return checked(
              () -> check().checkPromote(),
              CommandKind.MEMBER_PROMOTE,
              MemberPromoteRequest.newBuilder().setID(memberId).build().toByteString(),
              identity,
              MemberPromoteResponse.class);
        })
        .whenComplete((response, failure) -> promoted(failure));
  }

  /** A follower can respond to MemberAdd before the leader has applied it. */
  private CompletableFuture<ClusterMember.Progress> refreshIfUnknown(
      long memberId, ClusterMember.Progress progress) {
    final boolean isUnknown =
        progress.leader().role() == Role.LEADER
            && progress.followers().stream().noneMatch(follower -> follower.memberId() == memberId);
    return isUnknown
        ? member.read(true, () -> true).thenCompose(done -> member.progress())
        : CompletableFuture.completedFuture(progress);
  }

  private void promoted(@Nullable Throwable failure) {
    if (failure == null) {
      meter.learnerPromoted();
      return;
    }
    final EtcdError reason = refusal(failure).error();
    if (reason != EtcdError.NOT_LEADER) { // The leader counts it.
      meter.learnerNotPromoted(reason.message());
    }
  }

  private static void checkReady(long memberId, ClusterMember.Progress progress) {
    final RaftStatus leader = progress.leader();
    if (leader.role() != Role.LEADER) {
      throw new RefusedException(EtcdError.NOT_LEADER);
    }
    if (memberId == leader.memberId()) {
      return; // Not a learner; refused when the promotion is applied.
    }
    final FollowerStatus learner =
        progress.followers().stream()
            .filter(follower -> follower.memberId() == memberId)
            .findFirst()
            .orElseThrow(() -> new RefusedException(EtcdError.MEMBER_NOT_FOUND));
    if (learner.matchIndex() * 100 < leader.lastIndex() * READY_PERCENT) {
      throw new RefusedException(EtcdError.LEARNER_NOT_READY);
    }
  }

  /**
   * Retries only calls that found no leader, since these did not reach a log. After a lost
   * connection the outcome is unknown, and the call fails: a second promotion would be refused.
   */
  private void attempt(
      long memberId,
      Identity identity,
      long startNanos,
      CompletableFuture<MemberPromoteResponse> result) {
    final RaftStatus status = member.raftStatus();
    final long usedNanos = clock.monotonicNanos() - startNanos;
    final Duration left = options.requestTimeout().minusNanos(usedNanos);
    if (result.isDone()) {
      return;
    }
    if (left.isNegative() || left.isZero()) {
      result.completeExceptionally(new RefusedException(EtcdError.TIMEOUT));
      return;
    }
    if (status.leader() == 0) {
      member.schedule(RETRY_PAUSE, () -> attempt(memberId, identity, startNanos, result));
      return;
    }
    final CompletableFuture<MemberPromoteResponse> answer =
        status.leader() == status.memberId()
            ? promoteHere(memberId, identity)
            : peers.promote(status.leader(), memberId, identity, left);
    answer.whenComplete((response, failure) -> {
      if (failure == null) {
        result.complete(response);
      } else if (isRefusal(failure, EtcdError.NOT_LEADER)) {
        member.schedule(RETRY_PAUSE, () -> attempt(memberId, identity, startNanos, result));
      } else {
        result.completeExceptionally(refusal(failure));
      }
    });
  }

  private static boolean isRefusal(Throwable failure, EtcdError error) {
    return refusal(failure).error() == error;
  }

  private static RefusedException refusal(Throwable failure) {
    final Throwable cause = Completions.unwrap(failure);
    return cause instanceof RefusedException refused
        ? refused
        : new RefusedException(EtcdError.TIMEOUT_DUE_TO_CONNECTION_LOST);
  }

  private ReconfigCheck check() {
    return new ReconfigCheck(
        member.members(), member.memberId(), connections, clock.monotonicNanos());
  }

  private <T extends Message> CompletableFuture<T> checked(
      Runnable check, CommandKind kind, ByteString payload, Identity identity, Class<T> type) {
    if (options.isReconfigStrict()) {
      try {
        check.run();
      } catch (RefusedException e) {
        return CompletableFuture.failedFuture(e);
      }
    }
    return propose(kind, payload, identity, type);
  }

  private <T extends Message> CompletableFuture<T> propose(
      CommandKind kind, ByteString payload, Identity identity, Class<T> type) {
    return member.propose(kind, payload, identity).thenApply(outcome -> response(outcome, type));
  }

  private static <T extends Message> T response(Outcome outcome, Class<T> type) {
    return type.cast(Objects.requireNonNull(outcome.response(), "neither response nor error"));
  }
}

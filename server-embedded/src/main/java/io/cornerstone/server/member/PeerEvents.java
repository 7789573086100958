package io.cornerstone.server.member;

import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.consensus.RaftLoop;
import io.cornerstone.server.datadir.SnapshotReceiver;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.membership.MembershipChanges;
import io.cornerstone.server.membership.MembershipUpdater;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.PeerHandler;
import io.cornerstone.server.peer.PeerHash;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.request.OpenRequests;
import io.cornerstone.server.snapshot.IncomingSnapshot;
import io.cornerstone.server.upkeep.HashCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Passes calls and messages of other members to the part that handles them. */
record PeerEvents(
    long clusterId,
    LoggedPublications publications,
    RaftLoop raft,
    FounderGate gate,
    Optional<FounderCheck> founderCheck,
    ApplyLoop apply,
    OpenRequests requests,
    SnapshotReceiver snapshots,
    LoggedSnapshot.Factory snapshotLog,
    LeaseCalls leases,
    HashCalls hashes,
    MembershipUpdater membership,
    VersionUpdater versions,
    MembershipChanges changes,
    MemoryBudget memory)
    implements PeerHandler {
  @Override
  public void received(long from, List<Message> messages) {
    gate.received(from, messages);
  }

  @Override
  public long queuedBytesMax() {
    return memory.queueBytes();
  }

  @Override
  public void refused(long requestId) {
    requests.commands().refusedByLeader(requestId);
  }

  @Override
  public void connected(long member) {
    gate.connected(member);
    founderCheck.ifPresent(check -> check.connected(member));
  }

  @Override
  public boolean followsAnnouncedUrls() {
    return !gate.isOpen();
  }

  @Override
  public void unreachable(long member) {
    raft.unreachable(member);
  }

  @Override
  public IncomingSnapshot snapshot(long from, long term, SnapshotMeta meta) {
    if (!gate.isOpen()) {
      return new RefusedSnapshot("the member waits for the answers of its peers");
    }
    versions.snapshotArrives();
    return snapshotLog.logging(snapshots.begin(from, term, meta), from, meta.last().index());
  }

  @Override
  public CompletableFuture<Integer> version(int mark) {
    return versions.markIfSupported(mark);
  }

  @Override
  public Optional<String> restoreMark() {
    return apply.replica().stateMachine().restoreMark();
  }

  @Override
  public Duration pace() {
    return raft.stalls().pace();
  }

  @Override
  public void removed() {
    membership.leave();
  }

  /**
   * Answers without consensus: a single member that has added a second one has no quorum until that
   * one has joined.
   */
  @Override
  public CompletableFuture<ClusterIntroduction> introduce() {
    final CompletableFuture<ClusterIntroduction> result = requests.calls().begin();
    apply.execute(() -> {
      final Applier applier = apply.replica().applier();
      final List<Member> members = applier.members().stream().map(publications::addTo).toList();
      result.complete(new ClusterIntroduction(clusterId, members, applier.founders()));
    });
    return result;
  }

  @Override
  public CompletableFuture<MemberPromoteResponse> promote(long memberId, Identity caller) {
    return changes.promoteHere(memberId, caller);
  }

  @Override
  public CompletableFuture<Long> renewLease(long leaseId) {
    return leases.renewHere(leaseId);
  }

  @Override
  public CompletableFuture<PeerHash> hash(long revision) {
    return hashes.here(revision);
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean keys) {
    return leases.timeToLiveHere(leaseId, keys);
  }
}

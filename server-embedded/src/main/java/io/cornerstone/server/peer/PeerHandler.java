package io.cornerstone.server.peer;

import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.snapshot.IncomingSnapshot;
import io.cornerstone.server.version.Program;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles calls and events from the peer network. Called on any thread; must not block. */
public interface PeerHandler {
  /** Receives messages in the order in which they were sent. May drop messages when overloaded. */
  void received(long from, List<Message> messages);

  /**
   * Reports that messages can be exchanged with a member, because both have connected to each
   * other. Networks that cannot tell do not call it.
   */
  default void connected(long member) {}

  /**
   * Returns whether the network also calls members at the URLs that they announce. A founder with
   * an empty log needs that, since it knows only their initial URLs.
   */
  default boolean followsAnnouncedUrls() {
    return false;
  }

  /** Reports that messages to a member were lost. */
  void unreachable(long member);

  /** Reports that the leader had no room for a forwarded command, and has dropped it. */
  default void refused(long requestId) {}

  /** Starts to receive a snapshot. */
  IncomingSnapshot snapshot(long from, long term, SnapshotMeta meta);

  /**
   * Reports that another member refused a call because this member was removed from the cluster.
   */
  void removed();

  /** Answers {@link PeerNetwork#version}. The first version never marks a directory. */
  default CompletableFuture<Integer> version(int mark) {
    return CompletableFuture.completedFuture(Program.FIRST);
  }

  /** Returns which restore this member's data comes from, in ASCII. Empty if that is unknown. */
  default Optional<String> restoreMark() {
    return Optional.empty();
  }

  /** Answers {@link PeerNetwork#pace}. */
  Duration pace();

  /** Describes the cluster to a new member that is about to join. */
  CompletableFuture<ClusterIntroduction> introduce();

  /** Promotes a learner to voter if this member is the leader. Fails like {@link #renewLease}. */
  CompletableFuture<MemberPromoteResponse> promote(long memberId, Identity caller);

  /**
   * Renews a lease if this member is the leader. Fails with a {@link
   * io.cornerstone.server.refusal.RefusedException}, which is NOT_LEADER on other members.
   */
  CompletableFuture<Long> renewLease(long leaseId);

  /**
   * Returns a hash of this member's data up to a revision, or up to the latest one if 0. Fails with
   * a {@link io.cornerstone.server.refusal.RefusedException} if the revision is compacted or not
   * yet applied.
   */
  CompletableFuture<PeerHash> hash(long revision);

  /**
   * Returns the remaining TTL of a lease if this member is the leader. Fails like {@link
   * #renewLease}.
   */
  CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean keys);

  /** The limit for the messages that wait for one peer. One message alone always fits. */
  default long queuedBytesMax() {
    return Long.MAX_VALUE;
  }
}

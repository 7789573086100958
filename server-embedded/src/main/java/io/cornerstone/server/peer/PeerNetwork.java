package io.cornerstone.server.peer;

import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.snapshot.SnapshotSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Connects a member to the other members of its cluster.
 *
 * <p>As Raft permits, messages may be lost, delayed or duplicated, except for forwarded proposals,
 * which are never duplicated. During one connection, messages arrive in the order in which they
 * were sent.
 */
public interface PeerNetwork extends AutoCloseable {
  /** Starts connecting and delivering messages. Called once. */
  void start(PeerHandler handler);

  /**
   * Sends messages to a member in order. Never blocks: messages that cannot be sent are dropped and
   * reported to {@link PeerHandler#unreachable}.
   */
  void send(long to, List<Message> messages);

  /**
   * Streams a snapshot to a member and closes it.
   *
   * @param term the term in which this member is the leader
   * @return completes when the receiver has verified the snapshot and made it durable, otherwise
   *     fails. Cancelling it gives up the transfer
   */
  CompletableFuture<Void> sendSnapshot(long to, long term, SnapshotSource snapshot);

  /**
   * Renews a lease at the leader. Fails if the member cannot be reached, is not the leader, or does
   * not answer in time.
   */
  CompletableFuture<Long> renewLease(long leader, long leaseId, Duration timeout);

  /** Returns the remaining TTL of a lease from the leader. Fails like {@link #renewLease}. */
  CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
      long leader, long leaseId, boolean keys, Duration timeout);

  /**
   * Returns a hash of a member's data. Fails if the member does not answer or does not have the
   * revision.
   */
  CompletableFuture<PeerHash> hash(long member, long revision, Duration timeout);

  /** Asks a member what it knows of its cluster. Fails if it does not answer in time. */
  CompletableFuture<ClusterIntroduction> introduce(long member, Duration timeout);

  /**
   * Replaces the member list. Networks that locate members by id alone ignore it.
   *
   * @param own URLs at which other members reach this member; empty if it is not a member yet
   * @param others URLs of the other members by member id; a list may be empty
   * @param removed ids of former members, whose calls are refused with that reason
   */
  default void update(List<String> own, SortedMap<Long, List<URI>> others, Set<Long> removed) {}

  /**
   * Asks the leader to promote a learner to voter. Fails with a {@link
   * io.cornerstone.server.refusal.RefusedException} if the leader refuses, otherwise like {@link
   * #renewLease}.
   */
  default CompletableFuture<MemberPromoteResponse> promote(
      long leader, long memberId, Identity caller, Duration timeout) {
    return CompletableFuture.failedFuture(new IOException("the leader cannot be reached"));
  }

  /**
   * Returns the version of a member's program. Fails if the member does not answer in time.
   *
   * @param mark if above the first version and supported by that member, the member durably marks
   *     its data directory with it before it answers
   */
  CompletableFuture<Integer> version(long member, int mark, Duration timeout);

  /**
   * Tells a member that commands which it has forwarded will never be appended. If this gets lost,
   * their callers wait until their timeout.
   */
  default void refuse(long member, List<Long> requestIds, Duration timeout) {}

  /**
   * Returns the longest time that the work of a member has recently waited for its disk or its
   * apply thread. Fails if the member does not answer in time.
   */
  default CompletableFuture<Duration> pace(long member, Duration timeout) {
    return CompletableFuture.failedFuture(new IOException("the member cannot be reached"));
  }

  /** Returns whether there is currently a connection for messages to this member. */
  boolean isConnected(long member);

  @Override
  void close();
}

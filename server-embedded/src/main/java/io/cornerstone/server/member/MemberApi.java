package io.cornerstone.server.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.auth.Login;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.membership.MembershipApi;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.KvHash;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.token.Tokens;
import io.cornerstone.server.watch.WatchHub;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The operations of a running member, for its services. Every method may be called on any thread
 * and never blocks. Futures complete on a thread of the member, so continuations must be short.
 * Refused calls fail with {@link io.cornerstone.server.refusal.RefusedException}. While access
 * control is on, calls with an {@link Identity} are refused unless that caller has the permissions.
 */
public interface MemberApi {
  /**
   * Proposes a command. Completes when this member has applied it, and fails if it was refused.
   * Cancelling the future withdraws a command that still waits for a leader; any other may still be
   * applied.
   */
  CompletableFuture<Outcome> propose(CommandKind kind, ByteString request, Identity identity);

  /** Encodes a request and proposes it. */
  default CompletableFuture<Outcome> propose(CommandKind kind, Message request, Identity identity) {
    return propose(kind, request.toByteString(), identity);
  }

  /**
   * Reads a range: after a read index round if it is linearizable, at once if it is serializable.
   * Cancelling the future prevents a read that has not started. The same holds for the other reads
   * below.
   */
  CompletableFuture<RangeResult> range(RangeRequest request, Identity identity);

  /** Like {@link #range}, but does not count the keys beyond the limit. */
  CompletableFuture<RangeResult> page(RangeRequest request, Identity identity);

  /**
   * Runs a transaction that contains only ranges at one revision, after a read index round if
   * {@code linearizable}.
   */
  CompletableFuture<Outcome> readTxn(TxnRequest request, boolean linearizable, Identity identity);

  /**
   * Runs a read-only computation on a reader thread, after a read index round if {@code
   * linearizable}.
   */
  <T> CompletableFuture<T> read(boolean linearizable, java.util.function.Supplier<T> computation);

  /**
   * Returns a checksum of this member's changes up to a revision, or up to the latest one if 0.
   * Computed on a reader thread; writes continue meanwhile.
   */
  CompletableFuture<KvHash> hash(long revision);

  /**
   * Rewrites this member's files to free unused space; reads and writes continue meanwhile. Fails
   * with a {@link io.cornerstone.server.mvcc.Engine.RewriteFailedException} if it was abandoned.
   * The store is unchanged then.
   */
  CompletableFuture<Void> defragment();

  /**
   * Returns a view of the currently applied state. The caller must close it, and may read it in
   * {@link #read}.
   */
  CompletableFuture<Engine.View> view();

  /** Renews a lease at the leader. Returns its TTL in seconds, or 0 if it does not exist. */
  CompletableFuture<Long> renewLease(long leaseId);

  /** Returns the remaining TTL of a lease from the leader. The response has no header. */
  CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean keys);

  /** The ids of all leases, as applied on this member, in ascending order. */
  CompletableFuture<List<Long>> leases(Identity identity);

  /** Returns the lease id if the caller may write all keys that are attached to the lease. */
  CompletableFuture<Long> permittedLease(long leaseId, Identity identity);

  /** The users, roles and permissions, as applied on this member. */
  AccessState access();

  /** The tokens of logged-in users. */
  Tokens tokens();

  /** Proposes a login whose password was checked. Its token is valid on this member afterwards. */
  CompletableFuture<Outcome> logIn(Login login);

  /** The members of the cluster, as applied on this member, ordered by id. */
  List<Member> members();

  /** The active alarms of all members, as applied on this member. */
  List<AlarmMember> alarms();

  /** Changes of the cluster's members. */
  MembershipApi membership();

  /**
   * Transfers the leadership from this member to another voter. Completes when the other member
   * leads. Fails with LEADER_TRANSFER_TIMEOUT if that takes too long, and with NOT_LEADER if this
   * member does not lead.
   */
  CompletableFuture<Void> moveLeader(long memberId);

  /** A header with this member's ids and term and the given revision. */
  ResponseHeader header(long revision);

  long currentRevision();

  RaftStatus raftStatus();

  long appliedIndex();

  /** Number of commands proposed on this member that are not applied yet. */
  int pendingProposals();

  /** Older revisions are compacted; -1 before the first compaction. */
  long compactRevision();

  /**
   * Begins to make room for a write of {@code cost} bytes, once this member has applied all
   * commands that were committed before the call. Returns false if nothing can make room for it.
   */
  CompletableFuture<Boolean> makeRoom(long cost);

  /** Number of existing keys. */
  long keys();

  /** The estimated heap of the key index and the leases. */
  long indexBytes();

  long storeBytes();

  long storeBytesInUse();

  WatchHub watches();

  MemberLimits limits();

  /** Returns a positive id that is unique in the cluster, for example for a lease. */
  long nextId();

  /**
   * Calls {@code listener} when this member has had no leader for three election timeouts, until
   * the handle is closed.
   */
  AutoCloseable onLeaderLost(Runnable listener);

  /** Describes the work that has waited for too long on this member; empty if there is none. */
  Optional<Stall> stall();

  /**
   * Calls {@code listener} each time that this member {@linkplain Stall#isWithdrawn withdraws},
   * until the handle is closed; at once if it is withdrawn already.
   */
  AutoCloseable onWithdrawn(Runnable listener);
}

package io.cornerstone.server.upkeep;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.mvcc.KvHash;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.peer.PeerHash;
import io.cornerstone.server.peer.PeerNetwork;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes checksums of this member's data, and requests those of the other members. Any thread.
 */
public final class HashCalls {
  private static final ServerLog log = ServerLog.of(HashCalls.class);

  private final MaintainedMember member;
  private final PeerNetwork peers;
  private final Duration timeout;

  /**
   * @param timeout for the answer of another member
   */
  public HashCalls(MaintainedMember member, PeerNetwork peers, Duration timeout) {
    this.member = member;
    this.peers = peers;
    this.timeout = timeout;
  }

  /** The checksum of this member up to a revision, or of the latest if 0. */
  public CompletableFuture<PeerHash> here(long revision) {
    return member.read(false, () -> compute(revision));
  }

  /**
   * The latest checksum of this member after a read index round: this member has then applied all
   * entries that any member had applied before the call.
   */
  CompletableFuture<PeerHash> hereConfirmed() {
    return member.read(true, () -> compute(0));
  }

  private PeerHash compute(long revision) {
    final MvccStore store = member.store();
    final KvHash hash = store.hash(revision);
    return new PeerHash(
        hash.hash(), hash.compactRevision(), hash.revision(), store.currentRevision());
  }

  /** The checksums of all other members that answered, by member id. Never fails. */
  CompletableFuture<Map<Long, PeerHash>> others(long revision) {
    final Map<Long, PeerHash> answers = new ConcurrentSkipListMap<>();
    CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
    for (Member peer : member.members()) {
      if (peer.getID() != member.memberId()) {
        final CompletableFuture<Boolean> answered =
            peers
                .hash(peer.getID(), revision, timeout)
                .handle((hash, failure) -> record(answers, peer.getID(), hash, failure));
        all = all.thenCombine(answered, Boolean::logicalAnd);
      }
    }
    return all.thenApply(allAnswered -> answers);
  }

  /** Returns whether the member answered. */
  private boolean record(
      Map<Long, PeerHash> answers,
      long peer,
      @Nullable PeerHash hash,
      @Nullable Throwable failure) {
    if (hash != null) {
      answers.put(peer, hash);
      return true;
    }
    log.info(
        "no hash to compare with: member={} peer={} reason={}",
        member.name(),
        Long.toHexString(peer),
        failure == null ? "no answer" : failure.getMessage());
    return false;
  }
}

package io.cornerstone.server.version;

import io.cornerstone.protocol.wire.Member;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What {@link VersionGate} needs of its member. Any thread. */
public interface VersionedMember {
  long memberId();

  /** The cluster version that this member has applied. */
  int clusterVersion();

  /** Opens a call, which fails if there are too many, or when the member stops. */
  <T> CompletableFuture<T> begin();

  /** Returns the members by a linearizable read, which fails without a quorum. */
  CompletableFuture<List<Member>> members();

  /**
   * Returns the version of a peer's program; fails if the peer does not answer in time.
   *
   * @param mark the version with which the peer first marks its data directory, if its program has
   *     that version; {@link Program#FIRST} only asks
   */
  CompletableFuture<Integer> ask(long member, int mark);

  /** Durably marks the data directory of this member, so that older programs refuse it. */
  CompletableFuture<Void> mark(int version);
}

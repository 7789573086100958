package io.cornerstone.server.member;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.consensus.ReadDispatcher;
import io.cornerstone.server.request.OpenCalls;
import io.cornerstone.server.request.PendingRead;
import io.cornerstone.server.version.VersionedMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * This member as {@code version} uses it. Any thread.
 *
 * @param timeout for the answer of a peer
 */
record GatedMember(
    long memberId, MemberParts parts, ReadDispatcher reads, OpenCalls calls, Duration timeout)
    implements VersionedMember {
  @Override
  public int clusterVersion() {
    return parts.apply().replica().applier().clusterVersion();
  }

  @Override
  public <T> CompletableFuture<T> begin() {
    return calls.begin();
  }

  @Override
  public CompletableFuture<List<Member>> members() {
    return reads.read(true, PendingRead.Place.READER, parts.apply().replica()::members);
  }

  @Override
  public CompletableFuture<Integer> ask(long member, int mark) {
    return parts.peers().version(member, mark, timeout);
  }

  @Override
  public CompletableFuture<Void> mark(int version) {
    return parts.versions().markIfSupported(version).thenAccept(own -> {});
  }
}

package io.cornerstone.server.membership;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.raft.FollowerStatus;
import io.cornerstone.server.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What this package asks of the member that makes a change. Any thread. */
public interface ClusterMember {
  /**
   * The leader's view of its followers at one moment.
   *
   * @param leader the state of this member, which may not lead
   */
  record Progress(RaftStatus leader, List<FollowerStatus> followers) {}

  long memberId();

  List<Member> members();

  RaftStatus raftStatus();

  CompletableFuture<Progress> progress();

  /** Runs a computation; if linearizable, after all entries committed so far are applied. */
  <T> CompletableFuture<T> read(boolean linearizable, Supplier<T> computation);

  /** Proposes a command. Completes when this member has applied it; fails if it was refused. */
  CompletableFuture<Outcome> propose(CommandKind kind, ByteString payload, Identity identity);

  /** Runs a short task after a delay. */
  void schedule(Duration delay, Runnable task);
}

package io.cornerstone.server.member;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.consensus.Proposer;
import io.cornerstone.server.consensus.RaftLoop;
import io.cornerstone.server.consensus.ReadDispatcher;
import io.cornerstone.server.membership.ClusterMember;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.replica.Replica;
import io.cornerstone.server.request.PendingRead;
import io.cornerstone.server.upkeep.MaintainedMember;
import io.cornerstone.server.wal.Wal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** This member as {@code upkeep} and {@code membership} use it. Any thread. */
record LocalMember(
    Wal.Metadata identity,
    String name,
    RaftLoop raft,
    Replica replica,
    Proposer proposer,
    ReadDispatcher reads)
    implements MaintainedMember, ClusterMember {
  @Override
  public long memberId() {
    return identity.memberId();
  }

  @Override
  public boolean isLeader() {
    return raft.status().role() == Role.LEADER;
  }

  @Override
  public List<Member> members() {
    return replica.members();
  }

  @Override
  public List<AlarmMember> alarms() {
    return replica.applier().alarms();
  }

  @Override
  public MvccStore store() {
    return replica.store();
  }

  @Override
  public RaftStatus raftStatus() {
    return raft.status();
  }

  @Override
  public CompletableFuture<Progress> progress() {
    return raft.inspect(core -> new Progress(core.status(), core.progress()));
  }

  @Override
  public <T> CompletableFuture<T> read(boolean linearizable, Supplier<T> computation) {
    return reads.read(linearizable, PendingRead.Place.READER, computation);
  }

  @Override
  public CompletableFuture<Outcome> propose(
      CommandKind kind, ByteString payload, Identity identity) {
    return proposer.propose(kind, payload, identity);
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    raft.schedule(delay, task);
  }
}

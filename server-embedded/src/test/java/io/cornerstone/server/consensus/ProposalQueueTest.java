package io.cornerstone.server.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.Envelope;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.RaftConfig;
import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.raft.Tracer;
import io.cornerstone.server.request.PendingCommands;
import io.cornerstone.server.request.Proposal;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Proposals of a member that follows. */
class ProposalQueueTest {
  private static final long LEADER = 2;
  private static final ByteString COMMAND = ByteString.copyFromUtf8("command");

  private final Set<Long> connected = new HashSet<>();
  private final PendingCommands pending = new PendingCommands(MemoryBudget.ofHeap());
  private final ProposalQueue queue = new ProposalQueue(pending, connected::contains);
  private final RaftCore core =
      RaftCore.start(
          RaftConfig.defaults(1),
          new RaftCore.Restored(
              new SnapshotMeta(LogPosition.ZERO, ClusterConfig.ofVoters(List.of(1L, LEADER, 3L))),
              HardState.EMPTY,
              List.of()),
          0,
          new Random(TestSeeds.vary(1)),
          Tracer.NONE);

  private void add(long id, boolean isConfig) {
    final Proposal proposal = new Proposal(id, COMMAND, 0, new CompletableFuture<>(), isConfig);
    pending.add(proposal);
    queue.add(List.of(proposal));
  }

  private List<Envelope> sent() {
    queue.offerTo(core);
    return core.ready().messages();
  }

  @Test
  void theyWaitForTheConnectionToTheLeader() {
    core.step(LEADER, new Message.Heartbeat(1, 0, 0));
    core.ready();
    add(1, false);
    add(2, true);
    assertThat(sent()).isEmpty();
    connected.add(LEADER);
    assertThat(sent())
        .containsExactlyInAnyOrder(
            new Envelope(LEADER, new Message.ForwardedProposals(List.of(COMMAND))),
            new Envelope(LEADER, new Message.ForwardedConfig(COMMAND)));
    assertThat(sent()).as("once").isEmpty();
  }

  @Test
  void thoseThatExpireWhileTheyWaitAreNeverSent() {
    core.step(LEADER, new Message.Heartbeat(1, 0, 0));
    core.ready();
    add(1, false);
    assertThat(sent()).isEmpty();
    pending.expire(1, proposal -> EtcdError.TIMEOUT);
    connected.add(LEADER);
    assertThat(sent()).isEmpty();
  }
}

package io.cornerstone.server.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.Envelope;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.RaftConfig;
import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.raft.Tracer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProposalRelayTest {
  private final RaftCore core =
      RaftCore.start(
          RaftConfig.defaults(1),
          new RaftCore.Restored(
              new SnapshotMeta(LogPosition.ZERO, ClusterConfig.ofVoters(List.of(1L, 2L, 3L))),
              HardState.EMPTY,
              List.of()),
          0,
          new Random(TestSeeds.vary(1)),
          Tracer.NONE);
  private final Map<Long, List<ByteString>> refused = new HashMap<>();
  private final ProposalRelay relay =
      new ProposalRelay(
          new SystemClock(),
          new RaftOptions(
              "m1",
              Duration.ofMinutes(1),
              10,
              Duration.ofHours(1),
              true,
              true,
              new LogRetention(1, 1, 1),
              MemoryBudget.ofHeap()),
          (member, commands, limit) -> refused.put(member, commands));

  @Test
  void aProposalFromTheTurnInWhichTheTransferBeginsIsRelayedOnce() {
    final Message write = new Message.ForwardedProposals(List.of(ByteString.copyFromUtf8("put")));
    lead();

    assertThat(core.transferLeadership(2)).isTrue();
    relay.step(core, 3, write);
    relay.offerTo(core);
    relay.step(core, 2, new Message.Heartbeat(2, 0, 0));
    relay.offerTo(core);
    relay.offerTo(core);

    assertThat(core.ready().messages()).containsOnlyOnce(new Envelope(2, write));
  }

  @Test
  void aFullLeaderTellsTheSenderWhichCommandsItHasDropped() {
    lead();
    final ByteString mebibyte = ByteString.copyFrom(new byte[1 << 20]);
    final long room = RaftConfig.defaults(1).unappliedBytesMax() / mebibyte.size();
    relay.step(
        core, 2, new Message.ForwardedProposals(Collections.nCopies((int) room - 1, mebibyte)));
    assertThat(refused).isEmpty();
    final long lastIndex = core.status().lastIndex();

    relay.step(core, 3, new Message.ForwardedProposals(List.of(mebibyte, mebibyte)));

    assertThat(refused).containsOnlyKeys(3L);
    assertThat(refused.get(3L)).hasSize(2);
    assertThat(core.status().lastIndex()).isEqualTo(lastIndex);
  }

  private void lead() {
    core.campaign();
    core.step(2, new Message.PreVoteResponse(1, true));
    core.step(2, new Message.VoteResponse(1, true));
  }
}

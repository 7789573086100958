package io.cornerstone.server.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.RaftConfig;
import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.raft.Tracer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FirstElectionTest {
  private static final HardState USED = new HardState(7, 0, 0);

  private static RaftCore member(long id, HardState state) {
    return RaftCore.start(
        RaftConfig.defaults(id),
        new RaftCore.Restored(
            new SnapshotMeta(LogPosition.ZERO, ClusterConfig.ofVoters(List.of(1L, 2L, 3L, 4L, 5L))),
            state,
            List.of()),
        0,
        new Random(TestSeeds.vary(1)),
        Tracer.NONE);
  }

  private static FirstElection election(RaftCore core, boolean isFast) {
    return new FirstElection(
        core,
        member -> false,
        new RaftOptions(
            "m1",
            Duration.ofMillis(100),
            10,
            Duration.ofSeconds(1),
            true,
            isFast,
            new LogRetention(1, 1, 1),
            MemoryBudget.ofHeap()));
  }

  @Test
  void theLowestVoterCampaignsWhenItReachesAQuorum() {
    RaftCore core = member(1, HardState.EMPTY);
    FirstElection election = election(core, true);

    election.connected(2);
    election.connected(2);
    assertThat(core.status().role()).isEqualTo(Role.FOLLOWER);

    election.connected(5);
    assertThat(core.status().role()).isEqualTo(Role.PRE_CANDIDATE);
  }

  @Test
  void allOthersWait() {
    List<RaftCore> others = List.of(member(2, HardState.EMPTY), member(1, USED));
    RaftCore slow = member(1, HardState.EMPTY);

    connectAll(election(slow, false));
    others.forEach(core -> connectAll(election(core, true)));

    assertThat(slow.status().role()).isEqualTo(Role.FOLLOWER);
    assertThat(others).allMatch(core -> core.status().role() == Role.FOLLOWER);
  }

  private static void connectAll(FirstElection election) {
    for (long member = 1; member <= 5; member++) {
      election.connected(member);
    }
  }
}

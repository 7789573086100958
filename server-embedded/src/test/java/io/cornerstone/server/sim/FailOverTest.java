package io.cornerstone.server.sim;

import static io.cornerstone.server.sim.SimWorld.MILLI;
import static io.cornerstone.server.sim.SimWorld.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.raft.Message;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of the leader, in simulated time. The election timeout is one second. */
class FailOverTest {
  /** Single runs take longer if the simulation stalls a member or splits the votes. */
  @Test
  void instancesUsuallyWriteAgainWithinHalfTheElectionTimeout() {
    assertThat(Stream.of(1, 2, 3, 4, 5).map(FailOverTest::pause))
        .filteredOn(nanos -> nanos < SECOND / 2)
        .hasSizeGreaterThanOrEqualTo(3);
  }

  private static long pause(int seed) {
    final Fleet fleet = formed(seed, seed == 4 ? 5 : 3);
    final RunningMember follower = follower(fleet);
    final long start = fleet.site().events().now();
    fleet.leader().orElseThrow().kill(false);
    final CompletableFuture<Outcome> write = put(follower);
    fleet.site().await("a write", write::isDone);
    assertThat(write).isCompleted();
    return fleet.site().events().now() - start;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteThatWasLostWithTheLeaderFailsSoonAndIsNotRepeated(boolean hasRareDelays) {
    final Fleet fleet = formed(1, 3);
    if (!hasRareDelays) {
      fleet.site().events().endRareDelays();
      fleet.site().run(SECOND / 2); // Those in progress end.
    }
    final RunningMember follower = follower(fleet);
    final SimInstance leader = fleet.leader().orElseThrow();
    fleet
        .site()
        .network()
        .observe((from, message) -> {
          if (from == follower.memberId() && message instanceof Message.ForwardedProposals) {
            fleet.site().events().after(1, () -> leader.kill(false));
          }
        });

    final CompletableFuture<Outcome> write = put(follower);
    fleet.site().run(3 * SECOND / 2);
    if (hasRareDelays) {
      fleet.site().await("the end of the write", write::isDone);
    }

    assertThat(write).isDone();
    assertThat(Scenario.refusalOf(write)).isEqualTo(EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL);
    final var read = follower.range(KvClient.rangeOf("x"), Identity.SERVER);
    fleet.site().await("a read", read::isDone);
    assertThat(read.join().kvs()).isEmpty();
  }

  @Test
  void aFollowerThatAloneLosesItsConnectionDoesNotDeposeTheLeader() {
    final Fleet fleet = formed(1, 3);
    final RunningMember leader = fleet.leader().flatMap(SimInstance::member).orElseThrow();
    final long term = leader.raftStatus().term();
    final RunningMember follower = follower(fleet);

    for (boolean isCut : List.of(true, false)) {
      fleet.site().network().setCut(follower.memberId(), leader.memberId(), isCut);
      fleet.site().network().setCut(leader.memberId(), follower.memberId(), isCut);
      fleet.site().run(3 * SECOND);
    }

    assertThat(follower.raftStatus().leader()).isEqualTo(leader.memberId());
    assertThat(follower.raftStatus().term()).isEqualTo(term);
  }

  @Test
  void otherMembersWaitForTheElectionTimeout() {
    final Scenario story = new Scenario(1, 3);
    final SimMember leader = story.leader();
    final RunningMember follower = story.running(story.follower());
    story.put(story.follower(), "x");

    leader.crash(false);
    story.world().run(700 * MILLI);

    assertThat(follower.raftStatus().leader()).isEqualTo(leader.id());
  }

  private static Fleet formed(long seed, int voters) {
    final Seeds seeds =
        new Seeds(IntStream.range(0, voters).mapToObj(i -> "http://h" + i + ":1").toList(), true);
    final Fleet fleet =
        new Fleet(
            new Site("FailOverTest", seed),
            new SimInstance.Settings("i", "", voters, any -> seeds, Optional.empty()));
    for (int i = 0; i < voters; i++) {
      fleet.add(seeds.urls().get(i));
    }
    fleet.machines().forEach(SimInstance::start);
    fleet.site().await("the full number of voters", fleet::isWhole);
    return fleet;
  }

  private static RunningMember follower(Fleet fleet) {
    return fleet.machines().stream()
        .filter(machine -> !machine.equals(fleet.leader().orElseThrow()))
        .flatMap(machine -> machine.member().stream())
        .findFirst()
        .orElseThrow();
  }

  private static CompletableFuture<Outcome> put(RunningMember member) {
    final PutRequest put = PutRequest.newBuilder().setKey(KvClient.bytes("x")).build();
    return member.propose(CommandKind.PUT, put, Identity.SERVER);
  }
}

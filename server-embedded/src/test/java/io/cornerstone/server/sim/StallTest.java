package io.cornerstone.server.sim;

import static io.cornerstone.server.sim.SimWorld.MILLI;
import static io.cornerstone.server.sim.SimWorld.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.raft.Role;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One member hangs while a majority is healthy. The election timeout is one second. */
class StallTest {
  private static final long FOR_EVER = Long.MAX_VALUE / 2;

  static List<Long> seeds() {
    return SimSeeds.chosenOr(2, 30);
  }

  @ParameterizedTest
  @CsvSource({
    "LOG, LOG, true",
    "LOG, LOG, false",
    "APPLY, APPLY, true",
    "APPLY, APPLY, false",
    "STORE_SYNC, STORE, true",
    "STORE_SYNC, STORE, false",
  })
  void theOthersGoOnAndTheMemberReturns(Hang hang, Stall.Cause cause, boolean isLeader) {
    final Scenario story = settled(1, 3);
    final SimMember sick = isLeader ? story.leader() : story.follower();
    final long term = term(story);
    final List<SteadyClient> clients = clientsAround(story, sick);
    hang(story, sick, hang, 45 * SECOND);
    story.world().run(44 * SECOND);

    assertThat(story.running(sick).stall())
        .get()
        .returns(cause, Stall::cause)
        .returns(true, Stall::isWithdrawn);
    assertThat(story.leader()).isNotSameAs(sick);
    assertThat(Scenario.refusalOf(story.get(sick, "k")))
        .isEqualTo(EtcdError.TIMEOUT_WAIT_APPLIED_INDEX);

    story.world().run(15 * SECOND); // The former leader must not expire leases when it goes on.
    assertThat(story.running(sick).stall()).isEmpty();
    story.put(sick, "k");
    assertThat(term(story)).isEqualTo(isLeader ? term + 1 : term);
    assertServed(clients);
  }

  @Test
  void renewalsAloneSurviveAnApplyThreadThatHangsWithoutAnEntry() {
    final Scenario story = settled(1, 3);
    final SteadyClient client = SteadyClient.of(story, story.follower());
    story.world().run(3300 * MILLI);
    hang(story, story.leader(), Hang.APPLY, 30 * SECOND);
    story.world().run(20 * SECOND);
    assertThat(client.hasSession()).isTrue();
  }

  @Test
  void anIdleClusterWritesNothingToFindAHungDisk() {
    final Scenario story = settled(1, 3);
    final SimMember sick = story.leader();
    final SteadyClient client = SteadyClient.of(story, story.follower());
    story.world().run(SECOND);
    final long index = story.running(sick).raftStatus().lastIndex();
    hang(story, sick, Hang.LOG, 60 * SECOND);
    story.world().run(20 * SECOND);
    assertThat(story.running(sick).raftStatus().lastIndex()).isEqualTo(index);

    client.working();
    story.world().run(20 * SECOND);
    assertThat(story.leader()).isNotSameAs(sick);
    assertServed(List.of(client));
  }

  @Test
  void aLeaseThatIsNotRenewedStillExpires() {
    final Scenario story = settled(1, 3);
    final SimMember healthy = story.follower();
    final LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setID(7).setTTL(10).build();
    story.await(story.running(healthy).propose(CommandKind.LEASE_GRANT, grant, Identity.NONE));
    hang(story, story.leader(), Hang.WHOLE_DISK, 60 * SECOND);
    story.world().run(17 * SECOND);
    assertThat(story.life(healthy).probe().leases()).isEmpty();
  }

  @Test
  void readsThatWaitInTheHungThreadAreRefusedAndListenersAreCalled() {
    final Scenario story = settled(1, 3);
    final SimMember sick = story.follower();
    final CompletableFuture<Boolean> withdrawn = new CompletableFuture<>();
    var _ = story.running(sick).onWithdrawn(() -> withdrawn.complete(true));
    hang(story, sick, Hang.APPLY, 60 * SECOND);
    final CompletableFuture<?> read = story.get(sick, "k");
    story.world().run(4 * SECOND);
    assertThat(withdrawn).isDone();
    assertThat(read).isDone();
    assertThat(Scenario.refusalOf(read)).isEqualTo(EtcdError.TIMEOUT_WAIT_APPLIED_INDEX);
  }

  @Test
  void anApplyThreadThatNeverGoesOnFillsNoQueue() {
    final Scenario story = settled(1, 3);
    final SimMember sick = story.follower();
    hang(story, sick, Hang.APPLY, FOR_EVER);
    story.world().run(600 * SECOND); // The scheduler fails if more than 1000 tasks wait.
    assertThat(story.running(sick).stall().orElseThrow().waited().toSeconds()).isGreaterThan(580);
  }

  @Test
  void aLeaderThatHangsAndIsCutOffStopsLeading() {
    final Scenario story = settled(1, 3);
    final RunningMember sick = story.running(story.leader());
    hang(story, story.leader(), Hang.WHOLE_DISK, 60 * SECOND);
    var _ = story.beginPut(story.leader(), "k", 0);
    story.isolate(story.leader());
    story.world().run(4 * SECOND);
    assertThat(sick.raftStatus().leader()).isZero();
    assertThat(sick.stall()).get().returns(false, Stall::isWithdrawn);
  }

  /** The leader cannot read the entries or the snapshot that the second follower needs. */
  @Test
  void aLeaderStepsDownAlthoughOneFollowerIsFarBehind() {
    final Scenario story = settled(1, 3);
    final SimMember sick = story.leader();
    final SimMember behind = story.follower();
    behind.shutDown();
    story.puts(sick, "k", 200);
    hang(story, sick, Hang.WHOLE_DISK, 60 * SECOND);
    behind.start();
    story.world().run(10 * SECOND);
    assertThat(story.leader()).isNotSameAs(sick);
    story.insist("a put", () -> story.beginPut(behind, "k", 0));
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "APPLY"})
  void aStalledMemberDoesNotTakeTheLeadershipThatItIsOffered(Hang hang) {
    final Scenario story = settled(1, 5);
    final SimMember leader = story.leader();
    final SimMember sick = story.follower();
    final long term = term(story);
    final List<SteadyClient> clients = clientsAround(story, sick);
    hang(story, sick, hang, 60 * SECOND);
    story.world().run(5 * SECOND);

    assertThat(story.refusal(story.running(leader).moveLeader(sick.id())))
        .isEqualTo(EtcdError.LEADER_TRANSFER_TIMEOUT);
    story.world().run(60 * SECOND); // Nor does it follow the old offer when it has recovered.
    assertThat(term(story)).isEqualTo(term);
    assertServed(clients);
  }

  @ParameterizedTest
  @CsvSource({"0", "1", "2", "3"})
  void aLeaderThatStopsFindsAHealthySuccessor(int sickFollower) {
    final Scenario story = settled(1, 5);
    final SimMember leader = story.leader();
    final SimMember sick = others(story, leader).get(sickFollower);
    hang(story, sick, Hang.APPLY, 60 * SECOND);
    story.world().run(5 * SECOND);

    final CompletableFuture<Void> handedOver = story.running(leader).handOver();
    story.world().run(1900 * MILLI); // A server waits for two election timeouts.
    assertThat(handedOver).isDone();
    assertThat(story.leader()).isNotIn(leader, sick);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMemberWithAHungLogDoesNotDisturbAnElection(long seed) {
    final Scenario story = settled(seed, 5);
    final SimMember leader = story.leader();
    final SimMember sick = story.follower();
    hang(story, sick, Hang.LOG, 60 * SECOND);
    story.put(leader, "k");
    leader.crash(false);
    for (int step = 0; step < 500; step++) {
      story.world().run(10 * MILLI);
      assertThat(story.running(sick).raftStatus().role()).isEqualTo(Role.FOLLOWER);
    }
    story.awaitLeader();
  }

  @Test
  void aRenewalDoesNotWaitForAFormerLeader() {
    final Scenario story = settled(1, 3);
    final RunningMember follower = story.running(story.follower());
    story.life(story.leader()).scheduler().pause(story.world().events().now() + 60 * SECOND);
    final CompletableFuture<Long> renewal = follower.renewLease(7);
    story.world().run(5 * SECOND);
    assertThat(renewal).isCompletedWithValue(0L);
  }

  @Test
  void aSlowWriteLongAgoDoesNotDelayTheStepDown() {
    final Scenario story = settled(1, 3);
    final SimMember sick = story.leader();
    hang(story, story.follower(), Hang.LOG, 2500 * MILLI);
    story.put(sick, "k");
    story.world().run(10 * SECOND);
    hang(story, sick, Hang.APPLY, 60 * SECOND);
    story.world().run(4500 * MILLI);
    assertThat(story.leader()).isNotSameAs(sick);
  }

  static Scenario settled(long seed, int size) {
    final Scenario story = new Scenario(seed, size);
    story.world().run(2 * SECOND);
    return story;
  }

  static long term(Scenario story) {
    return story.running(story.leader()).raftStatus().term();
  }

  static void hang(Scenario story, SimMember member, Hang hang, long nanos) {
    hang.inflict(story.life(member).scheduler(), story.world().events().now() + nanos);
  }

  private static List<SimMember> others(Scenario story, SimMember member) {
    return story.world().members().stream().filter(other -> other != member).toList();
  }

  /** A session at each member. The clients of the healthy ones also write and read. */
  private static List<SteadyClient> clientsAround(Scenario story, SimMember sick) {
    return story.world().members().stream()
        .map(member ->
            member == sick
                ? SteadyClient.of(story, member)
                : SteadyClient.of(story, member).working())
        .toList();
  }

  private static void assertServed(List<SteadyClient> clients) {
    for (SteadyClient client : clients) {
      assertThat(client.hasSession()).as("the session at %s", client.name()).isTrue();
      assertThat(client.longestCallNanos()).isLessThan(MinorityHangs.CALL_NANOS_MAX);
    }
  }
}

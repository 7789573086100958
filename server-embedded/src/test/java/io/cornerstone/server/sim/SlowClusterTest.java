package io.cornerstone.server.sim;

import static io.cornerstone.server.sim.SimWorld.MILLI;
import static io.cornerstone.server.sim.SimWorld.SECOND;
import static io.cornerstone.server.sim.StallTest.hang;
import static io.cornerstone.server.sim.StallTest.settled;
import static io.cornerstone.server.sim.StallTest.term;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.Stall;
import io.cornerstone.server.raft.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No other member could do better, so the leader stays and no member sends its clients away. */
class SlowClusterTest {
  @ParameterizedTest
  @CsvSource({"800, 800", "2000, 2000", "4000, 4000", "10000, 10000", "2000, 3000"})
  void allDisksAreSlow(long millisMin, long millisMax) {
    final Scenario story = working(3);
    final LongSupplier sync = () -> story.world().random().nextLong(millisMin, millisMax + 1);
    story.world().members().forEach(member -> slowDown(story, member, sync));
    assertCalm(story, 120 * SECOND);
  }

  /** A large command, or a failure of the storage that all members share. */
  @ParameterizedTest
  @EnumSource(Hang.class)
  void allMembersHangTogetherAndTheLeaderForLongest(Hang hang) {
    final Scenario story = working(3);
    for (int round = 0; round < 3; round++) {
      for (SimMember member : story.world().members()) {
        hang(story, member, hang, (member == story.leader() ? 7 : 5) * SECOND);
      }
      assertCalm(story, 12 * SECOND);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aLeaderStaysIfTheOthersAreNoMajority(int size) {
    final Scenario story = working(size);
    hang(story, story.leader(), Hang.LOG, 20 * SECOND);
    assertCalm(story, 10 * SECOND);
    assertThat(story.running(story.leader()).stall()).get().returns(Stall.Cause.LOG, Stall::cause);
  }

  @Test
  void shortPausesOfTheLeaderAreNoStall() {
    final Scenario story = working(3);
    for (int round = 0; round < 10; round++) {
      hang(story, story.leader(), Hang.WHOLE_DISK, 2500 * MILLI);
      assertCalm(story, 3 * SECOND);
    }
  }

  @Test
  void aLongSyncOfTheStoreIsNoStall() {
    final Scenario story = settled(1, 3);
    hang(story, story.leader(), Hang.STORE_SYNC, 20 * SECOND);
    for (int put = 0; put < 60; put++) {
      story.put(story.leader(), "k");
    }
    story.world().run(15 * SECOND);
    assertThat(story.running(story.leader()).stall()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 200}) // It gets entries or a snapshot.
  void aFollowerCatchesUpDuringACompactionWhileAllDisksAreBusy(int missed) {
    final Scenario story = settled(1, 3);
    final SimMember leader = story.leader();
    SteadyClient.of(story, leader).working();
    final SimMember behind = story.follower();
    behind.shutDown();
    story.puts(leader, "k", missed);
    behind.start();
    for (SimMember member : story.world().members()) {
      slowDown(story, member, () -> 300);
      story.life(member).scheduler().slowDown("snapshot", () -> 2 * SECOND);
      story.life(member).scheduler().slowDown("sync", () -> 2 * SECOND);
    }
    final long revision = story.running(leader).currentRevision();
    var _ = story.beginCompact(leader, revision);
    assertCalm(story, 60 * SECOND);
    assertThat(story.running(behind).currentRevision()).isGreaterThan(revision);
  }

  /** The followers have had nothing to write, so they do not know that their disks hang too. */
  @Test
  void aSyncOfTheStoreThatDelaysNothingIsOnlyReported() {
    final Scenario story = settled(1, 3);
    final SimMember leader = story.leader();
    final SteadyClient client = SteadyClient.of(story, story.follower());
    hang(story, leader, Hang.STORE_SYNC, 60 * SECOND);
    story.puts(leader, "k", 60);
    story.world().run(SECOND);
    story.world().members().forEach(member -> hang(story, member, Hang.LOG, 59 * SECOND));
    assertCalm(story, 50 * SECOND);
    assertThat(story.running(leader).stall()).get().returns(Stall.Cause.STORE, Stall::cause);
    assertThat(client.hasSession()).isTrue();
  }

  @Test
  void aCutOfTheLogThatDelaysNoEntryIsOnlyReported() {
    final Scenario story = settled(1, 3);
    final SimMember leader = story.leader();
    hang(story, leader, Hang.STORE_SYNC, 5 * SECOND); // The cut follows this sync.
    story.puts(leader, "k", 60);
    story.world().run(SECOND);
    story.world().members().forEach(member -> hang(story, member, Hang.LOG, 60 * SECOND));
    assertCalm(story, 20 * SECOND);
    assertThat(story.running(leader).stall()).get().returns(Stall.Cause.LOG, Stall::cause);
    var _ = story.beginPut(leader, "k", 0);
    assertCalm(story, 20 * SECOND);
  }

  @Test
  void aFollowerTakesTheLeadershipRightAfterASlowWrite() {
    final Scenario story = settled(1, 3);
    story.world().events().endRareDelays(); // With one, the leader rightly asks a second time.
    story.world().run(SECOND);
    final SimMember leader = story.leader();
    final SimMember next = story.follower();
    final List<Message> requests = new ArrayList<>();
    story.world().network().observe((from, message) -> requests.add(message));
    hang(story, next, Hang.LOG, 800 * MILLI);
    story.put(leader, "k");
    story.await(story.running(leader).moveLeader(next.id()));
    assertThat(requests).filteredOn(Message.TimeoutNow.class::isInstance).hasSize(1);
  }

  @Test
  void aPauseOfTheProcessDuringASyncIsNoStall() {
    final Scenario story = settled(1, 3);
    final SimMember member = story.follower();
    hang(story, member, Hang.LOG, 11 * SECOND);
    story.put(story.leader(), "k");
    story.world().run(300 * MILLI);
    story.life(member).scheduler().pause(story.world().events().now() + 10 * SECOND);
    for (int step = 0; step < 120; step++) {
      story.world().run(100 * MILLI);
      assertThat(story.running(member).stall()).isEmpty();
    }
  }

  /** Each change is to a member that works. The leadership does not return by itself. */
  @Test
  void disksThatPauseInTurnCostAtMostOneChangeForEachPauseOfALeader() {
    final Scenario story = settled(1, 3);
    // Such a delay can join the pauses of two leaders, which together outlast a session.
    story.world().events().endRareDelays();
    final List<SteadyClient> clients =
        story.world().members().stream().map(at -> SteadyClient.of(story, at).working()).toList();
    for (int round = 0; round < 30; round++) {
      final SimMember member = story.member(round % 3);
      final long allowed = term(story) + (member == story.leader() ? 1 : 0);
      hang(story, member, Hang.WHOLE_DISK, 3800 * MILLI);
      story.world().run((round < 15 ? 4 : 8) * SECOND);
      assertThat(term(story)).isLessThanOrEqualTo(allowed);
    }
    assertThat(clients).allMatch(SteadyClient::hasSession);
  }

  /** A candidate's own sync must not use up its election timeout. */
  @ParameterizedTest
  @ValueSource(longs = {400, 800, 1200, 1700})
  void aHungLeaderIsReplacedAlthoughTheOtherDisksAreSlow(long millis) {
    final Scenario story = working(3);
    final SimMember sick = story.leader();
    final SimMember other = story.follower();
    story.world().members().forEach(member -> slowDown(story, member, () -> millis));
    hang(story, sick, Hang.LOG, 100 * SECOND);
    story.world().run(25 * SECOND);
    assertThat(story.running(other).raftStatus().leader()).isNotIn(0L, sick.id());
    story.insist("a put", () -> story.beginPut(other, "k", 0));
  }

  private static Scenario working(int size) {
    final Scenario story = settled(1, size);
    story.world().members().forEach(member -> SteadyClient.of(story, member).working());
    story.world().run(SECOND);
    return story;
  }

  private static void slowDown(Scenario story, SimMember member, LongSupplier millis) {
    story.life(member).scheduler().slowDown("disk", () -> millis.getAsLong() * MILLI);
  }

  private static void assertCalm(Scenario story, long nanos) {
    final long term = term(story);
    for (long left = nanos; left > 0; left -= 100 * MILLI) {
      story.world().run(100 * MILLI);
      for (SimMember member : story.world().members()) {
        assertThat(story.running(member).stall().filter(Stall::isWithdrawn)).isEmpty();
        assertThat(story.running(member).raftStatus().term()).isEqualTo(term);
      }
    }
  }
}

package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.apply.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Leadership transfer on shutdown, right after another member was lost. */
class HandOverTest {
  /**
   * Stops the preferred successor: the member with the smallest id among those connected for the
   * same time.
   */
  private static void killPreferred(Scenario story, SimMember leader) {
    story.world().members().stream()
        .filter(member -> member != leader)
        .min(Comparator.comparingLong(SimMember::id))
        .orElseThrow()
        .crash(false);
  }

  @Test
  void transfersLeadershipToAMemberThatIsStillRunning() {
    final Scenario story = Scenario.withoutRareDelays(1, 5);
    final SimMember leader = story.leader();
    story.put(leader, "k");
    killPreferred(story, leader);
    final long before = story.world().events().now();
    story.await(story.running(leader).handOver());
    assertThat(story.world().events().now() - before).isLessThan(SimWorld.SECOND / 2);
    assertThat(story.leader()).isNotEqualTo(leader);
    story.healAndAgree();
  }

  @Test
  void writesAtFollowersOutlastTheTransfer() {
    final Scenario story = Scenario.in(new SimWorld(1, 3));
    for (SimMember member : story.world().members()) {
      member.keepEntries(1000); // A snapshot does not tell a follower the results of its writes.
      member.start();
    }
    final SimMember leader = story.leader();
    story.put(leader, "k");
    final List<CompletableFuture<Outcome>> writes = new ArrayList<>();
    final CompletableFuture<Void> done = story.running(leader).handOver();
    for (int i = 0; i < 30; i++) {
      for (SimMember member : story.world().members()) {
        writes.add(story.beginPut(member, "k", 0));
      }
      story.world().run(5 * SimWorld.MILLI);
    }
    story.await(done);
    story.world().run(SimWorld.SECOND);
    assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
    assertThat(story.put(story.leader(), "k")).isEqualTo(writes.size() + 3);
  }

  @Test
  void doesNotWaitIfNoMemberCanTakeOver() {
    final Scenario story = new Scenario(1, 3);
    final SimMember leader = story.leader();
    story.put(leader, "k");
    killPreferred(story, leader);
    final CompletableFuture<Void> done = story.running(leader).handOver();
    assertThat(done).isCompleted();
    story.healAndAgree();
  }
}

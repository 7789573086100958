package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.membership.MemberRemovedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Removes members, including the leader, from a cluster under load. The removed members must stop,
 * and the others must continue. They must also tolerate the loss of one more member, which only the
 * smaller quorum allows.
 */
class RemovedMemberTest {
  private static final int FOUNDERS = 5;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void removedMembersStopAndTheOthersContinue(long seed) {
    final Scenario story = new Scenario(seed, FOUNDERS);
    story.world().run(10 * SimWorld.SECOND); // Changes are refused until all members are connected.
    final SimMember follower = story.follower();
    remove(story, story.leader(), follower);
    final SimMember leader = story.leader();
    remove(story, leader, leader);
    final SimMember next = story.leader();
    assertThat(next).isNotEqualTo(leader);
    story.put(next, "k");
    final long term = story.life(next).probe().status().term();
    leader.start(); // It may not know of its removal, and must not disrupt the others.
    story.world().run(10 * SimWorld.SECOND);
    assertThat(story.life(next).probe().status().term()).isEqualTo(term);
    leader.crash(true);
    final SimMember third =
        story.world().members().stream()
            .filter(member -> member.life() != null && member != next)
            .findFirst()
            .orElseThrow();
    third.crash(true);
    story.put(next, "k");
    third.start();
    story.puts(next, "k", 100);
    story.await(
        "all have it",
        () ->
            story.world().members().stream()
                .filter(member -> member != leader && member != follower)
                .allMatch(member ->
                    story.running(member).currentRevision() == story.world().ledger().last()));
  }

  private static void remove(Scenario story, SimMember at, SimMember leaving) {
    story.await(story.running(at).membership().remove(leaving.id(), Identity.NONE));
    story.put(story.leader() == leaving ? other(story, leaving) : story.leader(), "k");
    story.await("the removed member stops", () -> leaving.life() == null);
    assertThat(leaving.lastFailure()).isInstanceOf(MemberRemovedException.class);
  }

  private static SimMember other(Scenario story, SimMember than) {
    return story.world().members().stream()
        .filter(member -> member.life() != null && member != than)
        .findFirst()
        .orElseThrow();
  }
}

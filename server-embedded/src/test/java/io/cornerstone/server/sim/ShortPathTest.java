package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The simulation takes both the paths on which one thread does several steps, and the pipeline. */
class ShortPathTest {
  private static final int CALLS = 30;
  private static final long LEASE = 7;

  @Test
  void theDiskThreadOfTheOnlyVoterAnswersWrites() {
    assertThat(answersWithinTheSync(new Scenario(1, 1))).contains(true, false);
  }

  @Test
  void theDiskThreadAppliesNothingBesideOtherVoters() {
    assertThat(answersWithinTheSync(new Scenario(1, 3))).containsOnly(false);
  }

  @Test
  void theOnlyVoterRenewsOnTheCallersThread() {
    assertThat(renewalsAtOnce(new Scenario(1, 1))).contains(true, false);
  }

  @Test
  void otherVotersMustConfirmEachRenewal() {
    assertThat(renewalsAtOnce(new Scenario(1, 3))).containsOnly(false);
  }

  private static List<Boolean> answersWithinTheSync(Scenario story) {
    final SimMember leader = story.leader();
    final List<Boolean> results = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      results.add(
          story.await(
              story
                  .beginPut(leader, "k", 0)
                  .thenApply(outcome -> story.life(leader).scheduler().isCalledBy("disk"))));
    }
    return results;
  }

  private static List<Boolean> renewalsAtOnce(Scenario story) {
    final RunningMember leader = story.running(story.leader());
    final LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(60).build();
    story.await(leader.propose(CommandKind.LEASE_GRANT, grant, Identity.NONE));
    final List<Boolean> results = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      final CompletableFuture<Long> renewal = leader.renewLease(LEASE);
      results.add(renewal.isDone());
      assertThat(story.await(renewal)).isEqualTo(60);
    }
    return results;
  }
}

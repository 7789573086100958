package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberProbe;
import io.cornerstone.server.member.RunningMember;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lease renewals that are delayed by a stalled thread or a missing leader. */
class LeaseRenewalSimulationTest {
  private static final long LEASE = 7;
  private static final long TTL = 3;

  private final Scenario story = new Scenario(1, 3);
  private final SimWorld world = story.world();

  private void grant() {
    story.await(
        story
            .running(story.leader())
            .propose(
                CommandKind.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(TTL).build(),
                Identity.NONE));
    world.run(SimWorld.SECOND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "raft"})
  void aStalledThreadDoesNotExpireARenewedLease(String thread) {
    grant();
    final SimMember leader = story.leader();
    // The raft thread stalls for less than an election timeout, so the member must stay the leader.
    final boolean isRaft = thread.equals("raft");
    final long stall = (isRaft ? 800 : 4000) * SimWorld.MILLI;
    world.run((isRaft ? 1900 : 1000) * SimWorld.MILLI); // The lease has little time left.
    final CompletableFuture<Long> renewal = story.running(leader).renewLease(LEASE);
    story.life(leader).scheduler().stall(thread, world.events().now() + stall);
    world.run(stall + SimWorld.SECOND);
    assertThat(renewal).isCompletedWithValue(TTL);
    assertThat(story.await(story.running(leader).leases(Identity.SERVER))).containsExactly(LEASE);
    world.run((TTL + 2) * SimWorld.SECOND);
    assertThat(story.await(story.running(leader).leases(Identity.SERVER)))
        .as("the lease is no longer renewed")
        .isEmpty();
  }

  @Test
  void aRenewalIsRetriedWithTheNextLeader() {
    grant();
    final SimMember old = story.leader();
    final RunningMember follower = story.running(story.follower());
    final CompletableFuture<Long> renewal = follower.renewLease(LEASE);
    old.crash(true);
    assertThat(story.await(renewal)).isEqualTo(TTL);
  }

  /** Otherwise renewals that wait for a leader could block each other. */
  @Test
  void anAdmittedRenewalNeedsNoFurtherCapacity() {
    grant();
    final RunningMember leader = story.running(story.leader());
    for (int i = 1; i < MemberProbe.OPEN_CALLS_MAX; i++) {
      assertThat(leader.read(true, () -> "")).isNotDone();
    }
    final CompletableFuture<Long> renewal = leader.renewLease(LEASE);
    assertThat(story.refusal(leader.renewLease(LEASE)))
        .isEqualTo(EtcdError.REQUEST_TOO_MANY_REQUESTS);
    world.run(90 * SimWorld.MILLI); // A retry would come later.
    assertThat(renewal).isCompletedWithValue(TTL);
  }

  @Test
  void renewalsWithoutALeaderDoNotPoll() {
    final SimMember follower = story.follower();
    story.isolate(follower);
    final RunningMember lonely = story.running(follower);
    world.run(3 * SimWorld.SECOND);
    assertThat(lonely.raftStatus().leader()).isZero();
    final long before = eventsIn(2 * SimWorld.SECOND);
    final List<CompletableFuture<Long>> renewals = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      renewals.add(lonely.renewLease(i));
    }
    world.run(SimWorld.SECOND);
    assertThat(eventsIn(2 * SimWorld.SECOND)).isLessThan(before + 500);
    renewals.get(0).cancel(false);
    assertThat(story.refusal(renewals.get(1))).isEqualTo(EtcdError.TIMEOUT);
  }

  private long eventsIn(long nanos) {
    final long before = world.events().count();
    world.run(nanos);
    return world.events().count() - before;
  }
}

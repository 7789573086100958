package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Long leases across leader changes. A new leader must continue with the remaining TTL of the last
 * checkpoint, and no acknowledged renewal may be lost.
 */
class LeaseCheckpointSimulationTest {
  private static final long LEASE = 7;
  private static final long TTL = 1200;

  /** Allows for a leader change and for clocks that run fast. */
  private static final long TOLERANCE_NANOS =
      3 * SimWorld.SECOND + (long) (TTL * SimWorld.SECOND * SimClock.DRIFT_MAX);

  private Scenario story = new Scenario(1, 3);

  private void start(long seed) {
    story = new Scenario(seed, 3);
    story.await(
        story
            .running(story.leader())
            .propose(
                CommandKind.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(TTL).build(),
                Identity.NONE));
  }

  private void run(long seconds) {
    story.world().run(seconds * SimWorld.SECOND);
  }

  /** Crashes the leader, waits for a new one and its first entry, and restarts the old one. */
  private void changeLeader() {
    final SimMember old = story.leader();
    old.crash(true);
    run(1);
    story.awaitLeader();
    old.start();
    run(3);
  }

  private long secondsLeft() {
    return story.await(story.running(story.leader()).timeToLive(LEASE, false)).getTTL();
  }

  private CompletableFuture<Long> renew() {
    return story.running(Objects.requireNonNull(story.world().anyRunning())).renewLease(LEASE);
  }

  @Test
  void aNewLeaderContinuesFromTheLastCheckpoint() {
    start(1);
    run(620); // Checkpoints after 300 s and 600 s.
    changeLeader();
    assertThat(secondsLeft()).isBetween(TTL - 640, TTL - 600 + 1);
  }

  @Test
  void aCheckpointSurvivesARestartOfAllMembers() {
    start(2);
    run(620);
    story.world().members().forEach(member -> member.crash(true));
    story.world().members().forEach(SimMember::start);
    story.awaitLeader();
    run(3);
    assertThat(secondsLeft()).isBetween(TTL - 640, TTL - 600 + 1);
  }

  @Test
  void aRenewalResetsTheCheckpointForAllLaterLeaders() {
    start(3);
    run(620);
    final CompletableFuture<Long> renewed = renew();
    run(2);
    assertThat(renewed).isCompletedWithValue(TTL);
    changeLeader();
    assertThat(secondsLeft()).isBetween(TTL - 10, TTL + 1);
    run(310); // The next leader writes its own checkpoints.
    changeLeader();
    assertThat(secondsLeft()).isBetween(TTL - 330, TTL - 290);
  }

  static List<Long> seeds() {
    return SimSeeds.chosenOr(2, 16);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noAcknowledgedRenewalIsLost(long seed) {
    final Random random = new Random(seed);
    start(seed);
    long owedUntil = 0; // In simulated time; the lease must live until then.
    int renewals = 0;
    for (int step = 0; step < 12; step++) {
      // Often close to a checkpoint and to a leader change.
      run(random.nextBoolean() ? 295 + random.nextInt(10) : random.nextInt(60));
      if (random.nextInt(3) > 0) {
        final long sent = story.world().events().now();
        final CompletableFuture<Long> renewed = renew();
        if (random.nextInt(3) == 0) {
          story.world().run(random.nextInt(200_000_000));
          changeLeader();
        }
        run(10);
        if (renewed.isDone() && !renewed.isCompletedExceptionally() && renewed.join() > 0) {
          owedUntil = Math.max(owedUntil, sent + TTL * SimWorld.SECOND);
          renewals++;
        }
      } else {
        changeLeader();
      }
      final long now = story.world().events().now();
      if (now < owedUntil) {
        assertThat(secondsLeft() * SimWorld.SECOND)
            .isGreaterThanOrEqualTo(owedUntil - now - TOLERANCE_NANOS);
      }
    }
    assertThat(renewals).isPositive();
  }
}

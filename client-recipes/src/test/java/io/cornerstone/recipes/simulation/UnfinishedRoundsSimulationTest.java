package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The next round of a double barrier after a {@code leave} that has ended early. */
class UnfinishedRoundsSimulationTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  enum EarlyEnd {
    TIMEOUT,
    INTERRUPT,
    LOST_SESSION,
    INTERRUPTED_WORK
  }

  private static CoordinatedDoubleBarrier step(Coordinator member) {
    return member.doubleBarrier("step", 2);
  }

  private static CompletableFuture<Void> round(Coordinator member, Duration timeout) {
    return onThread(member, () -> step(member).run(timeout, () -> {}));
  }

  private static void interruptedRound(Coordinator member) {
    CoordinatedDoubleBarrier.Work<RuntimeException> work =
        () -> {
          throw new InterruptedException();
        };
    assertThatThrownBy(() -> step(member).run(WAIT, work)).isInstanceOf(InterruptedException.class);
  }

  /** Both enter, and only the first leaves. Returns the member that is still inside. */
  private static CoordinatedDoubleBarrier leaveEarly(
      Pair pair, Coordinator quick, Coordinator slow, EarlyEnd end) {
    CoordinatedDoubleBarrier straggler = step(slow);
    var entry = onThread(slow, () -> straggler.enter(WAIT));
    Pair.Step round = () -> step(quick).run(SECOND, () -> {});
    Pair.Step interrupted = () -> step(quick).run(WAIT, Thread.currentThread()::interrupt);
    Pair.Step lost = () -> step(quick).run(WAIT, () -> pair.endSessionOf(quick));
    switch (end) {
      case TIMEOUT -> assertThatThrownBy(round::run).hasMessageContaining("was not left");
      case INTERRUPT ->
          assertThatThrownBy(interrupted::run).isInstanceOf(InterruptedException.class);
      case LOST_SESSION -> assertThatThrownBy(lost::run).isInstanceOf(HoldLostException.class);
      case INTERRUPTED_WORK -> interruptedRound(quick);
    }
    pair.world.await(entry);
    return straggler;
  }

  private static void assertNextRoundWaitsFor(
      Pair pair, CoordinatedDoubleBarrier straggler, Coordinator slow) throws Exception {
    CoordinatedDoubleBarrier quick = step(pair.anna);
    var entry = onThread(pair.anna, () -> quick.enter(LONG));
    pair.world.advance(WAIT);
    assertThat(entry).isNotDone();

    straggler.leave(WAIT);
    pair.world.advance(SECOND);
    assertThat(entry).isNotDone();
    var next = round(slow, WAIT);
    pair.world.await(entry);
    quick.leave(WAIT);
    pair.world.await(next);
    assertThat(pair.keys("step")).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void theNextRoundWaitsForTheStraggler(EarlyEnd end) {
    Pair.run(pair ->
        assertNextRoundWaitsFor(pair, leaveEarly(pair, pair.anna, pair.bert, end), pair.bert));
  }

  @Test
  void theStragglerMayBelongToTheSameCoordinator() {
    Pair.run(pair ->
        assertNextRoundWaitsFor(
            pair, leaveEarly(pair, pair.anna, pair.anna, EarlyEnd.TIMEOUT), pair.anna));
  }

  @Test
  void anEntryThatTimesOutWritesNothingAndForgetsNothing() {
    Pair.run(pair -> {
      var straggler = leaveEarly(pair, pair.anna, pair.bert, EarlyEnd.TIMEOUT);
      long revision = pair.revision();
      Duration start = pair.world.elapsed();

      assertThatThrownBy(() -> step(pair.anna).enter(SECOND))
          .isInstanceOf(TimeoutException.class)
          .hasMessageEndingWith("not all were seen to leave the previous round");

      assertThat(pair.world.elapsed().minus(start)).isBetween(SECOND, SECOND.plusMillis(100));
      assertThat(pair.revision()).isEqualTo(revision);
      pair.anna.doubleBarrier("other", 1).run(SECOND, () -> {});
      assertNextRoundWaitsFor(pair, straggler, pair.bert);
    });
  }

  @Test
  void aStragglerThatDiesCountsAsHavingLeft() {
    Pair.run(pair -> {
      var _ = leaveEarly(pair, pair.bert, pair.anna, EarlyEnd.TIMEOUT);
      var next = round(pair.bert, LONG);
      pair.annasProcess.kill();
      pair.world.advance(WAIT);
      assertThat(next).isNotDone();

      step(Pair.coordinator(pair.cluster.newClient(), "carl")).run(WAIT, () -> {});

      pair.world.await(next);
    });
  }

  /** No member deletes the mark, and an entry may have only a second. */
  @Test
  void anEntrySoonNoticesThatTheStragglerHasLostItsSession() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      var _ = leaveEarly(pair, pair.anna, pair.bert, EarlyEnd.TIMEOUT);
      var anna = round(pair.anna, SECOND);
      pair.world.advance(SECOND.dividedBy(10)); // Anna finds the straggler.

      pair.endSessionOf(pair.bert);
      var carl = round(Pair.coordinator(pair.cluster.newClient(), "carl"), WAIT);

      pair.world.await(anna);
      pair.world.await(carl);
    });
  }

  @Test
  void aStragglerThatWaitsInItsNextRoundIsNoStraggler() {
    Pair.run(pair -> {
      var straggler = leaveEarly(pair, pair.anna, pair.bert, EarlyEnd.TIMEOUT);
      var quick = round(pair.anna, WAIT);
      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> straggler.leave(WAIT)).isInstanceOf(InterruptedException.class);

      step(pair.bert).run(SECOND, () -> {});

      pair.world.await(quick);
    });
  }

  /** No member deletes the mark, and each finds keys whose deletion is still on its way. */
  @Test
  void allMembersCanStopWaitingAtOnce() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      List.of(pair.anna, pair.bert).stream()
          .map(member ->
              onThread(
                  member,
                  () -> {
                    for (int i = 0; i < 5; i++) {
                      interruptedRound(member);
                      step(member).run(SECOND, () -> {});
                    }
                  }))
          .toList()
          .forEach(pair.world::await);
    });
  }

  @Test
  void allMembersCanTimeOutInAnOutage() {
    Pair.run(pair -> {
      CoordinatedDoubleBarrier anna = step(pair.anna);
      CoordinatedDoubleBarrier bert = step(pair.bert);
      var entry = onThread(pair.bert, () -> bert.enter(WAIT));
      anna.enter(WAIT);
      pair.world.await(entry);
      pair.cluster.members().get(0).stop();
      for (CoordinatedDoubleBarrier member : List.of(anna, bert)) {
        assertThatThrownBy(() -> member.leave(SECOND)).isInstanceOf(TimeoutException.class);
      }
      var rounds = List.of(round(pair.anna, WAIT), round(pair.bert, WAIT));

      pair.cluster.members().get(0).restart();

      rounds.forEach(pair.world::await);
      assertThat(pair.keys("step")).isZero();
    });
  }

  /** The new key of the other member has a lower revision than the remembered round. */
  @Test
  void aRoundFromBeforeARestoreBlocksNoEntry() {
    Pair.run(pair -> {
      SimulatedBackup backup = pair.cluster.backup();
      for (int i = 0; i < 20; i++) {
        pair.world.await(pair.admin.kv().put("data", "value"));
      }
      var _ = leaveEarly(pair, pair.anna, pair.bert, EarlyEnd.TIMEOUT);
      var waiting = round(pair.anna, LONG);
      pair.world.advance(SECOND);
      pair.annasProcess.pause(SECOND.multipliedBy(4)); // The other member enters first.
      pair.cluster.restore(backup);

      step(Pair.coordinator(pair.cluster.newClient(), "carl")).run(WAIT, () -> {});

      pair.world.await(waiting);
    });
  }

  @Test
  void aRoundIsForgottenWhenItsStragglersHaveLeft() {
    Pair.run(pair -> {
      leaveEarly(pair, pair.anna, pair.bert, EarlyEnd.TIMEOUT).leave(WAIT);
      pair.world.advance(SECOND);
      pair.cluster.members().get(0).stop(); // So the entry cannot learn it by itself.

      assertThatThrownBy(() -> step(pair.anna).enter(SECOND))
          .isInstanceOf(TimeoutException.class)
          .hasMessageNotContaining("previous round");
    });
  }

  @Test
  void closingEndsTheWatchOfARound() {
    Pair.run(pair -> {
      var straggler = leaveEarly(pair, pair.anna, pair.bert, EarlyEnd.TIMEOUT);
      pair.anna.close();
      pair.world.advance(SECOND);
      pair.annasTap.calls.clear();

      straggler.leave(WAIT);
      pair.world.advance(SECOND);

      assertThat(pair.annasTap.calls).isEmpty();
    });
  }
}

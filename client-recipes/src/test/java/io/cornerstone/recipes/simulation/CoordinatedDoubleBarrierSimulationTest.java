package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.blockUntil;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.simulation.RareDelays;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatedDoubleBarrierSimulationTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private CompletableFuture<Void> bertsEnd = new CompletableFuture<>();
  private IOException failure = new IOException();

  /** Each seed gets fields of its own. */
  private void simulate(Pair.Script script) {
    Pair.run(pair -> {
      bertsEnd = new CompletableFuture<>();
      failure = new IOException("the database is down");
      script.run(pair);
    });
  }

  private static CompletableFuture<Void> run(
      Coordinator member, Duration timeout, CoordinatedDoubleBarrier.Work<Exception> work) {
    return onThread(member, () -> member.doubleBarrier("step", 2).run(timeout, work));
  }

  private CompletableFuture<Void> bertWorks(Pair pair) {
    return run(pair.bert, LONG, () -> blockUntil(pair.bert, bertsEnd));
  }

  private void fail() throws IOException {
    throw failure;
  }

  private static Throwable failureOf(Pair pair, CompletableFuture<?> call) {
    return pair.world.await(call.handle((done, thrown) -> thrown));
  }

  /** Bert's key ends with his session, so he deletes no mark. */
  @ParameterizedTest
  @ValueSource(ints = {50, 190, 250, 800, 5_000})
  void theOthersLeaveSoonAfterTheLastMemberHasDied(int afterMillis) {
    simulate(pair -> {
      RareDelays.switchOff(pair.world);
      var _ = bertWorks(pair);
      CoordinatedDoubleBarrier step = pair.anna.doubleBarrier("step", 2);
      step.enter(WAIT);
      var left = onThread(pair.anna, () -> step.leave(WAIT));
      pair.world.advance(Duration.ofMillis(afterMillis));
      assertThat(left).isNotDone();

      pair.endSessionOf(pair.bert);
      pair.world.advance(Duration.ofMillis(400));

      assertThat(left).isCompleted();
    });
  }

  @Test
  void aMemberWhoseWorkThrowsWaitsForTheOthers() {
    simulate(pair -> {
      var bert = bertWorks(pair);
      var anna = run(pair.anna, LONG, this::fail);
      pair.world.advance(WAIT);
      assertThat(anna).isNotDone();
      bertsEnd.complete(null);

      assertThat(failureOf(pair, anna)).isSameAs(failure).hasNoSuppressedExceptions();
      pair.world.await(bert);
      assertThat(pair.keys("step")).isZero();
    });
  }

  @Test
  void aTimeoutDoesNotHideTheExceptionOfTheWork() {
    simulate(pair -> {
      var _ = bertWorks(pair);
      assertThat(failureOf(pair, run(pair.anna, WAIT, this::fail))).isSameAs(failure);
      assertThat(failure.getSuppressed()).singleElement().isInstanceOf(TimeoutException.class);
      bertsEnd.complete(null);
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInterruptedMemberLeavesWithoutWaiting(boolean keepsFlag) {
    simulate(pair -> {
      var bert = bertWorks(pair);
      Exception thrown = keepsFlag ? failure : new InterruptedException();
      CoordinatedDoubleBarrier.Work<Exception> work =
          () -> {
            if (keepsFlag) {
              Thread.currentThread().interrupt();
            }
            throw thrown;
          };
      var anna =
          onThread(
              pair.anna,
              () -> {
                assertThatThrownBy(() -> pair.anna.doubleBarrier("step", 2).run(LONG, work))
                    .isSameAs(thrown);
                assertThat(Thread.interrupted()).isEqualTo(keepsFlag);
              });
      pair.world.advance(SECOND);
      assertThat(anna).isCompleted();
      bertsEnd.complete(null);
      pair.world.await(bert);
      assertThat(pair.keys("step")).isZero();
    });
  }

  @Test
  void leaveThrowsOnlyOnANewObjectWhileAnotherIsInside() {
    simulate(pair -> {
      CoordinatedDoubleBarrier late = pair.anna.doubleBarrier("step", 2);
      assertThatThrownBy(() -> late.enter(SECOND)).isInstanceOf(TimeoutException.class);
      CoordinatedDoubleBarrier done = pair.anna.doubleBarrier("step", 1);
      done.run(WAIT, () -> {});
      CoordinatedDoubleBarrier inside = pair.anna.doubleBarrier("step", 1);
      inside.enter(WAIT);

      assertThatThrownBy(() -> pair.anna.doubleBarrier("step", 1).leave(WAIT))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("call leave on the object that has entered");
      late.leave(WAIT);
      done.leave(WAIT);
      pair.anna.doubleBarrier("other", 1).leave(WAIT);
      pair.bert.doubleBarrier("step", 1).leave(WAIT);
      inside.leave(WAIT);
      pair.anna.doubleBarrier("step", 1).leave(WAIT);
      assertThat(pair.keys("step")).isZero();
    });
  }

  @Test
  void bothMembersAreToldOfAnOutageLongerThanTheTtl() {
    simulate(pair -> {
      var bert = bertWorks(pair);
      var anna = run(pair.anna, LONG, () -> {});
      pair.world.advance(SECOND);
      pair.cluster.members().get(0).stop();
      pair.world.advance(WAIT);
      pair.cluster.members().get(0).restart();

      assertThat(failureOf(pair, anna)).isInstanceOf(HoldLostException.class);
      bertsEnd.complete(null);
      assertThat(failureOf(pair, bert)).isInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void onlyTheMemberWhoseLeaseWasRevokedIsToldEvenBeforeItsNextRenewal() {
    simulate(pair -> {
      var bert = bertWorks(pair);
      var anna = run(pair.anna, LONG, () -> {});
      pair.world.advance(SECOND);
      pair.endSessionOf(pair.bert);
      bertsEnd.complete(null);

      assertThat(failureOf(pair, bert)).isInstanceOf(HoldLostException.class);
      pair.world.await(anna);
    });
  }
}

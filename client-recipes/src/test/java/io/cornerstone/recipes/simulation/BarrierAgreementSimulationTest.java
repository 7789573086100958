package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.DoubleBarrier;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All members of a double barrier enter, or none. Each test is one race. */
class BarrierAgreementSimulationTest {
  private static final EtcdException NO_ANSWER =
      new IndeterminateException(StatusCode.DEADLINE_EXCEEDED, null, "no answer");

  private static CompletableFuture<Void> enter(Coordinator member, Duration timeout) {
    return onThread(member, () -> member.doubleBarrier("step", 2).enter(timeout));
  }

  private static Throwable failureOf(Pair pair, CompletableFuture<?> call) {
    return pair.world.await(call.handle((done, thrown) -> thrown));
  }

  private static Session sessionOf(Coordinator member) {
    return member.sessions().current().orElseThrow();
  }

  private static void awaitKeys(Pair pair, long count) {
    while (pair.keys("step/") != count) {
      assertThat(pair.world.elapsed()).isLessThan(WAIT.multipliedBy(4));
      pair.world.advance(Duration.ofMillis(10));
    }
  }

  private static void deleteKeyOf(Pair pair, Coordinator member) {
    String key = "step/" + sessionOf(member).leaseId().hex() + "-";
    var keys = pair.world.await(pair.admin.kv().get(ContenderNames.range(Bytes.of("step/")))).kvs();
    var own = keys.stream().filter(kv -> kv.key().utf8().startsWith(key)).findAny().orElseThrow();
    pair.world.await(pair.admin.kv().delete(own.key()));
  }

  /** The last member is slow, and the timeout of another falls between any two of its requests. */
  @ParameterizedTest
  @ValueSource(ints = {2, 140})
  void theLastMemberEntersOnlyIfNoneHasWithdrawn(int members) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Session others = pair.world.await(Session.open(pair.admin));
      pair.annasTap.delayEach(
          "commit", 100, send -> pair.annasProcess.executor().schedule(send, 400, MILLISECONDS));
      Set<Boolean> outcomes = new HashSet<>();
      for (int lead = 200; lead < 2_000; lead += 400) {
        String name = "step" + lead;
        List<CompletableFuture<Void>> patient =
            Stream.generate(() -> new DoubleBarrier(others, name, members).enter())
                .limit(members - 2)
                .toList();
        pair.world.advance(SECOND);
        Duration timeout = SECOND.multipliedBy(2);
        var bert = onThread(pair.bert, () -> pair.bert.doubleBarrier(name, members).enter(timeout));
        pair.world.advance(timeout.minusMillis(lead));
        var anna = onThread(pair.anna, () -> pair.anna.doubleBarrier(name, members).enter(timeout));

        boolean hasEntered = failureOf(pair, bert) == null;
        assertThat(failureOf(pair, anna) == null).as(name).isEqualTo(hasEntered);
        pair.world.advance(SECOND);
        assertThat(patient).allMatch(entry -> entry.isDone() == hasEntered);
        outcomes.add(hasEntered);
      }
      assertThat(outcomes).containsOnly(true, false);
    });
  }

  /** Anna waits, and is cut off while the last member enters. */
  private static void completeRoundUnseen(Pair pair) {
    awaitKeys(pair, 1);
    pair.world.isolate(pair.annasProcess);
    pair.world.await(enter(pair.bert, WAIT));
  }

  @Test
  void aMemberThatTimesOutAfterTheMarkEnters() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      var anna = enter(pair.anna, SECOND);
      completeRoundUnseen(pair);
      pair.world.advance(SECOND.multipliedBy(2));
      assertThat(anna).isNotDone();
      pair.world.heal();

      pair.world.await(anna);
    });
  }

  @Test
  void aMemberThatIsInterruptedAfterTheMarkEntersAndKeepsItsInterrupt() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CompletableFuture<Thread> caller = new CompletableFuture<>();
      var anna =
          onThread(
              pair.anna,
              () -> {
                caller.complete(Thread.currentThread());
                pair.anna.doubleBarrier("step", 2).enter(WAIT);
                assertThat(Thread.interrupted()).isTrue();
              });
      completeRoundUnseen(pair);
      Environment.of(pair.anna.client()).interrupt(pair.world.await(caller));
      pair.world.advance(SECOND);
      pair.world.heal();

      pair.world.await(anna);
    });
  }

  @Test
  void aMemberThatIsInterruptedBeforeTheMarkHasNoKeyWhenItThrows() {
    Pair.run(pair -> {
      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> pair.anna.doubleBarrier("step", 2).enter(WAIT))
          .isInstanceOf(InterruptedException.class);
      assertThat(Thread.interrupted()).isFalse();
      assertThat(pair.keys("step")).isZero();
    });
  }

  @Test
  void aTimeoutOnTheFutureWithdrawsOnlyBeforeTheMark() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      DoubleBarrier anna = new DoubleBarrier(sessionOf(pair.anna), "step", 2);
      assertThat(failureOf(pair, anna.enter().orTimeout(1, SECONDS)))
          .isInstanceOf(TimeoutException.class);
      assertThat(pair.keys("step")).isZero();

      var entry = anna.enter().orTimeout(1, SECONDS);
      completeRoundUnseen(pair);
      pair.world.advance(SECOND.multipliedBy(2));
      pair.world.heal();

      pair.world.await(entry);
    });
  }

  @Test
  void aDefaultValueOnTimeoutWithdrawsOnlyBeforeTheMark() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      DoubleBarrier anna = new DoubleBarrier(sessionOf(pair.anna), "step", 2);
      pair.world.await(anna.enter().completeOnTimeout(null, 1, SECONDS));
      assertThatThrownBy(() -> pair.bert.doubleBarrier("step", 2).enter(SECOND))
          .isInstanceOf(TimeoutException.class);
      assertThat(anna.leave()).isCompleted();
      assertThat(pair.keys("step")).isZero();

      var entry = anna.enter().completeOnTimeout(null, 1, SECONDS);
      completeRoundUnseen(pair);
      pair.world.advance(SECOND.multipliedBy(2));
      assertThat(entry).isNotDone();
      pair.world.heal();

      pair.world.await(entry);
      assertThatThrownBy(anna::enter).hasMessage("entered already");
    });
  }

  @Test
  void theWaitForAWithdrawalEndsWithTheSession() {
    Pair.run(pair -> {
      Session session = sessionOf(pair.anna);
      var anna = enter(pair.anna, SECOND.multipliedBy(2));
      awaitKeys(pair, 1);
      pair.world.isolate(pair.annasProcess);

      assertThat(failureOf(pair, anna)).isInstanceOf(TimeoutException.class);
      assertThat(session.isAlive()).isFalse();
    });
  }

  @Test
  void theLastMemberFailsIfItsKeyIsGone() {
    Pair.run(pair -> {
      var bert = enter(pair.bert, WAIT);
      awaitKeys(pair, 1);
      pair.annasTap.beforeNext("commit", () -> {}); // The entry.
      var next = pair.annasTap.holdNext("commit");
      var anna = enter(pair.anna, WAIT);
      awaitKeys(pair, 2);
      pair.world.advance(SECOND);
      deleteKeyOf(pair, pair.anna);
      next.complete(null);

      assertThat(failureOf(pair, anna))
          .isInstanceOfSatisfying(
              HoldLostException.class, lost -> assertThat(lost.hasWorkBegun()).isFalse());
      assertThat(failureOf(pair, bert)).isInstanceOf(TimeoutException.class);
      assertThat(pair.keys("step")).isZero();
    });
  }

  @Test
  void aWaiterWhoseKeyIsGoneDoesNotEnterWithOthers() {
    Pair.run(pair -> {
      var anna = enter(pair.anna, WAIT);
      awaitKeys(pair, 1);
      deleteKeyOf(pair, pair.anna);

      List.of(enter(pair.bert, WAIT), enter(pair.bert, WAIT)).forEach(pair.world::await);

      assertThat(failureOf(pair, anna)).isInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void aWaiterWhoseLeaseWasRevokedEntersWithItsNextSession() {
    Pair.run(pair -> {
      var anna = onThread(pair.anna, () -> pair.anna.doubleBarrier("step", 2).run(WAIT, () -> {}));
      awaitKeys(pair, 1);
      pair.endSessionOf(pair.anna);
      var others = Stream.generate(() -> new DoubleBarrier(sessionOf(pair.bert), "step", 2));
      List<DoubleBarrier> inside = others.limit(2).toList();
      inside.stream().map(DoubleBarrier::enter).toList().forEach(pair.world::await);
      pair.world.advance(SECOND.multipliedBy(5));

      inside.forEach(DoubleBarrier::leave);

      pair.world.await(anna);
    });
  }

  @Test
  void aDelayedEntryDoesNotBringAWithdrawnMemberBack() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      var delayed = pair.annasTap.delayNext("commit", NO_ANSWER);
      assertThat(failureOf(pair, enter(pair.anna, SECOND))).isInstanceOf(TimeoutException.class);
      pair.world.advance(Duration.ofMillis(50));
      delayed.complete(null);
      pair.world.advance(Duration.ofMillis(50));

      assertThat(failureOf(pair, enter(pair.bert, SECOND))).isInstanceOf(TimeoutException.class);
    });
  }

  @Test
  void aTombstoneDoesNotLastAsLongAsItsSession() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      pair.bert.close();
      Session session = pair.world.await(Session.open(pair.anna.client(), Duration.ofHours(1)));
      DoubleBarrier alone = new DoubleBarrier(session, "step", 1);
      pair.annasTap.loseNextAnswer("commit", NO_ANSWER);
      pair.world.await(alone.enter());
      pair.world.await(alone.leave());
      assertThat(pair.keys("step")).isOne();

      pair.world.advance(Duration.ofMinutes(125));

      assertThat(session.isAlive()).isTrue();
      assertThat(pair.keys("step")).isZero();
    });
  }

  @Test
  void aRoundSurvivesTheMemberThatHasWrittenTheTallyLast() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Session dying = pair.world.await(Session.open(pair.anna.client()));
      var bert = enter(pair.bert, WAIT);
      awaitKeys(pair, 1);
      var annasMark = holdMark(pair);
      var anna = enter(pair.anna, WAIT);
      pair.world.advance(SECOND);
      var lostMark = holdMark(pair);
      var _ = new DoubleBarrier(dying, "step", 2).enter();
      pair.world.advance(SECOND);
      assertThat(pair.keys("step/")).isEqualTo(4);
      pair.world.await(pair.admin.leases().revoke(dying.leaseId()));
      assertThat(pair.keys("step/")).isEqualTo(2);

      List.of(lostMark, annasMark).forEach(mark -> mark.complete(null));

      List.of(anna, bert).forEach(pair.world::await);
    });
  }

  private static CompletableFuture<?> holdMark(Pair pair) {
    pair.annasTap.beforeNext("commit", () -> {}); // The entry.
    pair.annasTap.beforeNext("commit", () -> {}); // The count.
    return pair.annasTap.holdNext("commit");
  }

  @Test
  void aRoundKeepsDataUnderItsName() {
    Pair.run(pair -> {
      pair.anna.counter("votes/tally").increment();

      pair.anna.doubleBarrier("votes", 1).run(WAIT, () -> {});

      assertThat(pair.anna.counter("votes/tally").get()).isOne();
    });
  }

  /** The requests are the entry, the count, the mark and the deletion. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void aRoundSurvivesALostAnswer(int request) {
    Pair.run(pair -> {
      var bert = onThread(pair.bert, () -> pair.bert.doubleBarrier("step", 2).run(WAIT, () -> {}));
      awaitKeys(pair, 1);
      for (int i = 0; i < request; i++) {
        pair.annasTap.beforeNext("commit", () -> {});
      }
      pair.annasTap.loseNextAnswer("commit", NO_ANSWER);

      pair.anna.doubleBarrier("step", 2).run(WAIT, () -> {});

      pair.world.await(bert);
      pair.anna.close();
      assertThat(pair.keys("step")).isZero();
    });
  }
}

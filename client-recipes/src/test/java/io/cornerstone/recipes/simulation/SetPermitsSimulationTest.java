package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.isFree;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedSemaphore;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link CoordinatedSemaphore#setPermits}. */
class SetPermitsSimulationTest {
  /** Each step must end within a second. */
  private static void run(Pair.Script script) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      script.run(pair);
    });
  }

  /** Makes requests for one permit, each of which has its key before the next begins. */
  private static List<CompletableFuture<Hold>> ask(
      Pair pair, CoordinatedSemaphore semaphore, int requests) throws Exception {
    List<CompletableFuture<Hold>> results = new ArrayList<>();
    while (results.size() < requests) {
      results.add(semaphore.async().acquire());
      pair.world.advance(Duration.ofMillis(200));
    }
    return results;
  }

  private static List<Boolean> admitted(Pair pair, List<CompletableFuture<Hold>> requests) {
    pair.world.advance(SECOND);
    return requests.stream().map(request -> request.getNow(null) != null).toList();
  }

  private static List<KeyValue> queue(Pair pair) {
    return pair.world.await(pair.admin.kv().get(KeyRange.prefix("s/"))).kvs().stream()
        .sorted(Comparator.comparingLong(KeyValue::createRevision))
        .toList();
  }

  private static List<String> storedNumbers(Pair pair) {
    pair.world.advance(SECOND);
    return queue(pair).stream().map(kv -> KeyParts.permits(kv.value())).toList();
  }

  @Test
  void aHigherNumberAdmitsTheOldestWaitersInTheirPlaces() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 1);
      List<CompletableFuture<Hold>> requests = ask(pair, semaphore, 4);
      long secondPlace = queue(pair).get(1).createRevision();

      semaphore.setPermits(3);

      assertThat(admitted(pair, requests)).containsExactly(true, true, true, false);
      assertThat(requests.get(1).join().fencingToken()).isEqualTo(secondPlace);
      assertThat(storedNumbers(pair)).containsExactly("1", "3", "3", "3");
    });
  }

  @Test
  void afterALowerNumberHoldersKeepTheirPermitsAndWaitersEnterOneByOne() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 3);
      List<CompletableFuture<Hold>> holders = ask(pair, semaphore, 3);
      List<CompletableFuture<Hold>> waiters = ask(pair, semaphore, 2);

      semaphore.setPermits(1);

      for (CompletableFuture<Hold> holder : holders) {
        assertThat(admitted(pair, waiters)).containsExactly(false, false);
        assertThat(holder.join().isHeld()).isTrue();
        holder.join().release();
      }
      assertThat(admitted(pair, waiters)).containsExactly(true, false);
    });
  }

  @Test
  void theNumberAppliesToAllObjectsOfThatNameInThisCoordinatorOnly() {
    run(pair -> {
      CoordinatedSemaphore earlier = pair.anna.semaphore("s", 2);
      CoordinatedAccess two = earlier.taking(2);
      Semaphore async = earlier.async();
      CoordinatedHold first = two.acquire(WAIT);

      pair.anna.semaphore("s", 1).setPermits(5);

      assertThat(isFree(earlier)).isTrue();
      assertThat(isFree(two)).isTrue();
      assertThat(isFree(pair.anna.semaphore("s", 1).taking(3))).isTrue();
      assertThat(isFree(pair.anna.semaphore("s", 9).taking(4))).isFalse();
      pair.world.await(pair.world.await(async.acquire(3)).release());
      assertThat(isFree(pair.bert.semaphore("s", 2))).isFalse();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> pair.anna.semaphore("other", 1).taking(2));

      pair.endSessionOf(pair.anna);
      pair.world.await(first.lost());
      earlier.taking(5).run(WAIT, permits -> {});
    });
  }

  @Test
  void aWaiterForMoreThanTheNewNumberFailsAndSoDoLaterCalls() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 3);
      CoordinatedAccess three = semaphore.taking(3);
      var _ = semaphore.acquire(WAIT);
      CompletableFuture<Void> large = onThread(pair.anna, () -> three.run(WAIT, all -> {}));
      pair.world.advance(SECOND);
      List<CompletableFuture<Hold>> behind = ask(pair, semaphore, 1);

      semaphore.setPermits(2);

      assertThatThrownBy(() -> pair.world.await(large))
          .cause()
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage(
              "the request is for 3 permits, but setPermits has left the semaphore s only 2");
      assertThat(admitted(pair, behind)).containsExactly(true);
      assertThatIllegalArgumentException().isThrownBy(() -> three.run(WAIT, all -> {}));
      assertThatIllegalArgumentException().isThrownBy(() -> isFree(three));
      assertThatIllegalArgumentException().isThrownBy(() -> semaphore.taking(3));
      assertThat(pair.keys("s/")).isEqualTo(2);

      semaphore.setPermits(5);
      assertThat(isFree(three)).isTrue();
    });
  }

  @Test
  void aRequestThatBecomesTooLargeAsItsEntryIsAnsweredLeavesNoKeys() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 3);
      Semaphore async = semaphore.async();
      pair.annasTap.beforeNextAnswer("commit", () -> semaphore.setPermits(2));

      CompletableFuture<Hold> large = async.acquire(3);

      assertThatThrownBy(() -> pair.world.await(large))
          .hasCauseInstanceOf(IllegalArgumentException.class);
      assertThat(storedNumbers(pair)).isEmpty();
    });
  }

  @Test
  void theLargestRequestFollowsAChange() {
    run(pair -> {
      int most = Semaphore.PERMITS_AT_ONCE_MAX;
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", most);
      var _ = semaphore.acquire(WAIT);
      CompletableFuture<Hold> all = semaphore.async().acquire(most);
      pair.world.advance(SECOND);

      semaphore.setPermits(most + 1);

      Hold hold = pair.world.await(all);
      assertThat(pair.world.await(pair.admin.txn().guardedBy(hold).commit()).succeeded()).isTrue();
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, Semaphore.PERMITS_MAX + 1})
  void aNumberOutOfRangeIsRefusedAndChangesNothing(int permits) {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 1);

      assertThatIllegalArgumentException()
          .isThrownBy(() -> semaphore.setPermits(permits))
          .withMessage("permits must be from 1 to 10000: " + permits);

      assertThat(admitted(pair, ask(pair, semaphore, 2))).containsExactly(true, false);
    });
  }

  @Test
  void withoutAnAnswerOfTheClusterTheCallReturnsAndATooLargeWaiterFails() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 3);
      var _ = semaphore.acquire(WAIT);
      CompletableFuture<Hold> large = semaphore.async().acquire(3);
      pair.world.advance(SECOND);
      CompletableFuture<Void> gate = pair.annasTap.holdNext("commit");
      Duration start = pair.world.elapsed();

      semaphore.setPermits(4);
      assertThat(pair.world.elapsed()).isEqualTo(start);
      pair.world.advance(SECOND);
      semaphore.setPermits(2);

      assertThatThrownBy(() -> pair.world.await(large))
          .hasCauseInstanceOf(IllegalArgumentException.class);
      gate.complete(null);
      assertThat(storedNumbers(pair)).containsExactly("3");
    });
  }

  @Test
  void aWriteThatArrivesLateDoesNotReplaceANewerNumber() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 3);
      var _ = ask(pair, semaphore, 4);
      CompletableFuture<Void> late =
          pair.annasTap.delayNext(
              "commit", new IndeterminateException(StatusCode.UNAVAILABLE, null, "lost"));
      semaphore.setPermits(2);
      assertThat(storedNumbers(pair)).last().isEqualTo("2");
      semaphore.setPermits(1);
      assertThat(storedNumbers(pair)).last().isEqualTo("1");

      late.complete(null);

      assertThat(storedNumbers(pair)).last().isEqualTo("1");
    });
  }

  @Test
  void theNumberIsStoredAlthoughAnotherClientHasWrittenTheKey() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 2);
      var _ = ask(pair, semaphore, 3);
      KeyValue waiter = queue(pair).get(2);
      pair.world.await(
          pair.admin.kv().put(waiter.key(), waiter.value(), PutOptions.DEFAULT.withIgnoreLease()));

      semaphore.setPermits(1);

      assertThat(storedNumbers(pair)).containsExactly("2", "2", "1");
    });
  }

  @Test
  void theNumberAppliesAlthoughTheStoreIsFull() {
    run(pair -> {
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 1);
      List<CompletableFuture<Hold>> requests = ask(pair, semaphore, 2);
      long member = pair.world.await(pair.admin.kv().get("any")).header().memberId();
      pair.world.await(pair.admin.maintenance().raise(new Alarm(member, Alarm.Kind.NO_SPACE)));

      semaphore.setPermits(2);

      assertThat(admitted(pair, requests)).containsExactly(true, true);
      assertThat(storedNumbers(pair)).containsExactly("1", "1");
    });
  }

  @Test
  void differentNumbersCauseNoWarningAfterAChange() {
    try (CapturedLog log = new CapturedLog()) {
      run(pair -> {
        CoordinatedSemaphore semaphore = pair.anna.semaphore("s", 1);
        List<CompletableFuture<Hold>> requests = ask(pair, semaphore, 3);
        semaphore.setPermits(2);
        requests.addAll(ask(pair, pair.anna.semaphore("s", 7), 1));
        assertThat(admitted(pair, requests)).containsExactly(true, true, false, false);
        assertThat(log.lines("the semaphore s")).isEmpty();
      });
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 20})
  void aChangeCostsAboutThreeTransactionsForEachWaiterAndTheSameNumberNone(int permits) {
    run(pair -> {
      SimulatedEtcd.only(); // The requests are counted.
      int waiters = 30;
      CoordinatedSemaphore semaphore = pair.anna.semaphore("s", permits);
      var _ = ask(pair, semaphore, permits + waiters);
      pair.world.advance(WAIT);
      pair.annasTap.calls.clear();

      semaphore.setPermits(permits);
      pair.world.advance(SECOND);
      assertThat(pair.annasTap.calls).doesNotContain("commit");

      semaphore.setPermits(permits + 1);
      pair.world.advance(WAIT);
      // One write, and one decision of up to two reads. A waiter decides a second time if the
      // write of the waiter before it comes later.
      assertThat(pair.annasTap.calls)
          .filteredOn("commit"::equals)
          .hasSizeBetween(2 * waiters, 5 * waiters);
    });
  }
}

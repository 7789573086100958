package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.isFree;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@link Coordinator#locks}. */
class SeveralNamesSimulationTest {
  @Test
  void transfersInAnyOrderNeitherOverlapNorDeadlock() {
    Pair.run(pair -> {
      Set<String> inUse = new HashSet<>();
      List<CompletableFuture<Void>> callers = new ArrayList<>();
      for (Coordinator one : List.of(pair.anna, pair.bert)) {
        for (String letters : List.of("ab", "ba", "bc", "ca", "aab", "b")) {
          List<String> names = List.of(letters.split(""));
          CoordinatedHold.Work<Exception> transfer =
              hold -> {
                assertThat(Collections.disjoint(inUse, names)).isTrue();
                inUse.addAll(names);
                one.lock(names.get(0)).run(SECOND, again -> sleep(one, Duration.ofMillis(5)));
                inUse.removeAll(names);
              };
          callers.add(
              onThread(
                  one,
                  () -> {
                    for (int i = 0; i < 5; i++) {
                      one.locks(names).run(WAIT, transfer);
                    }
                  }));
        }
      }

      callers.forEach(pair.world::await);
      assertThat(pair.keys("a/") + pair.keys("b/") + pair.keys("c/")).isZero();
    });
  }

  @Test
  void theWorkEntersAgainWithoutARequestAndKeepsOthersOut() {
    Pair.run(pair -> {
      Coordinator anna = pair.anna;
      anna.locks("c", "a", "b")
          .run(
              WAIT,
              all -> {
                pair.annasTap.calls.clear();
                for (CoordinatedAccess part :
                    List.of(anna.lock("b"), anna.locks("a", "c"), anna.locks("a", "b", "c"))) {
                  assertThat(part.call(SECOND, CoordinatedHold::fencingToken))
                      .isEqualTo(all.fencingToken());
                }
                assertThat(pair.annasTap.calls).isEmpty();
                assertThat(isFree(pair.bert.lock("b"))).isFalse();
                assertThat(isFree(pair.bert.locks("c", "d"))).isFalse();
                pair.world.await(
                    onThread(anna, () -> assertThat(isFree(anna.lock("a"))).isFalse()));
              });
      assertThat(isFree(pair.bert.locks("a", "b", "c", "d"))).isTrue();
    });
  }

  @Test
  void aThreadWithOnlySomeOfTheNamesIsRefused() {
    Pair.run(pair -> {
      CoordinatedAccess both = pair.anna.locks("a", "b");
      for (CoordinatedAccess some : List.of(pair.anna.lock("a"), pair.anna.locks("a", "c"))) {
        some.run(
            WAIT,
            hold -> {
              assertThatThrownBy(() -> both.run(WAIT, never -> {}))
                  .isInstanceOf(IllegalStateException.class)
                  .hasMessageContainingAll("locks a, b", "lock b", "outermost");
              assertThatThrownBy(() -> isFree(both)).isInstanceOf(IllegalStateException.class);
            });
      }
      assertThat(isFree(pair.bert.locks("a", "b", "c"))).isTrue();
    });
  }

  @Test
  void namesThatWereTakenOneByOneGiveOneHoldButNoCommonToken() {
    Pair.run(pair -> {
      Lock a = pair.anna.lock("a").asLock();
      Lock b = pair.anna.lock("b").asLock();
      a.lock();
      b.lock();
      pair.anna
          .locks("a", "b")
          .run(
              SECOND,
              both -> {
                both.write(Op.put("result", "1"));
                assertThatThrownBy(both::fencingToken).hasMessageContaining("one by one");
              });

      pair.world.await(pair.admin.kv().delete(KeyRange.prefix("b/")));

      assertThatThrownBy(() -> pair.anna.locks("a", "b").run(SECOND, both -> hang(pair.anna)))
          .isInstanceOf(HoldLostException.class);
      assertThatThrownBy(b::unlock).isInstanceOf(HoldLostException.class);
      a.unlock();
      assertThat(pair.keys("a/")).isZero();
    });
  }

  @Test
  void aNameThatOutlastsTheWorkKeepsAllOfThem() {
    Pair.run(pair -> {
      Lock a = pair.anna.lock("a").asLock();
      pair.anna.locks("a", "b").run(WAIT, hold -> a.lock());

      assertThat(isFree(pair.bert.lock("a"))).isFalse();
      assertThat(isFree(pair.anna.lock("b"))).isTrue();
      a.unlock();
      assertThat(isFree(pair.bert.locks("a", "b"))).isTrue();
    });
  }

  @Test
  void aTimeoutNamesTheBusyLockAndLeavesNothing() {
    Pair.run(pair -> {
      pair.bert.lock("b").asLock().lock();

      assertThatThrownBy(() -> pair.anna.locks("a", "b").run(SECOND, never -> {}))
          .isInstanceOf(TimeoutException.class)
          .hasMessageStartingWith("locks a, b were not acquired within 1 s: b is held by bert");

      pair.bert.lock("a").run(SECOND, hold -> {});
      assertThat(pair.keys("b/")).isOne();
    });
  }

  @Test
  void aHundredFreeNamesAreTakenEvenWithAShortTimeout() {
    Pair.run(pair -> {
      List<String> names = IntStream.range(0, 100).mapToObj(i -> "accounts/" + i).toList();
      pair.anna.locks(names).run(Duration.ofNanos(1), hold -> hold.write(Op.put("sum", "0")));
      assertThat(pair.keys("accounts/")).isZero();

      assertThatThrownBy(() -> pair.anna.locks()).hasMessageContaining("from 1 to 100");
      assertThatThrownBy(() -> pair.anna.locks("a", "")).hasMessageContaining("empty");
    });
  }

  @Test
  void aHundredNamesAreReleasedOrWithdrawnWithOneWrite() {
    Pair.run(pair -> {
      List<String> names = IntStream.range(0, 100).mapToObj(i -> "accounts/" + i).toList();
      CoordinatedHold held = pair.anna.locks(names).acquire(WAIT);

      assertThatThrownBy(() -> pair.bert.locks(names).acquire(SECOND))
          .isInstanceOf(TimeoutException.class);
      assertThat(pair.world.await(held.release())).isEqualTo(ReleaseOutcome.RELEASED);

      assertThat(pair.revision()).isEqualTo(held.fencingToken() + 3);
      assertThat(pair.keys("accounts/")).isZero();
    });
  }

  @Test
  void namesAreReleasedOneByOneIfTheJointWriteFails() {
    Pair.run(pair -> {
      for (StatusCode code : List.of(StatusCode.INVALID_ARGUMENT, StatusCode.UNAVAILABLE)) {
        CoordinatedHold held = pair.anna.locks("n1", "n2").acquire(WAIT);
        pair.annasTap.failNext("commit", new EtcdException(code, null, "no"));

        assertThat(pair.world.await(held.release())).isEqualTo(ReleaseOutcome.RELEASED);

        assertThat(pair.revision()).isEqualTo(held.fencingToken() + 2);
        assertThat(pair.keys("n")).isZero();
      }
    });
  }

  @Test
  void aTimeoutDoesNotCallAWaiterTheHolder() {
    Pair.run(pair -> {
      Pair.coordinator(pair.admin, "carl").lock("a").asLock().lock();
      var _ = onThread(pair.bert, () -> pair.bert.locks("a", "b").run(WAIT, hold -> {}));
      pair.world.advance(SECOND);

      assertThatThrownBy(() -> pair.anna.lock("b").acquire(Duration.ofMillis(50)))
          .hasMessageContaining("it is held or awaited by bert, together with other names");
    });
  }
}

package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.KeyRange;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests for several names beside code that takes the same locks one by one. */
class GivingWaySimulationTest {
  private static final Duration WORK = Duration.ofMillis(10);

  /** Checks that each account has one holder at a time, and that its tokens grow. */
  private static final class Bank {
    final Pair pair;
    final Set<String> inUse = new HashSet<>();
    final Map<String, Long> tokens = new HashMap<>();
    int transfers;

    Bank(Pair pair) {
      this.pair = pair;
    }

    Coordinator instance() {
      return Pair.coordinator(pair.cluster.newClient(), "other");
    }

    void nested(Coordinator one, String first, String second) throws Exception {
      under(one, List.of(first), () -> under(one, List.of(second), () -> sleep(one, WORK)));
      transfers++;
    }

    void together(Coordinator one, String first, String second) throws Exception {
      under(one, List.of(first, second), () -> sleep(one, WORK));
      transfers++;
    }

    void under(Coordinator one, List<String> names, Pair.Step work) throws Exception {
      one.locks(names)
          .run(
              WAIT,
              hold -> {
                for (String name : names) {
                  assertThat(inUse.add(name)).isTrue();
                  assertThat(hold.fencingToken()).isGreaterThan(tokens.getOrDefault(name, 0L));
                  tokens.put(name, hold.fencingToken());
                }
                work.run();
                inUse.removeAll(names);
              });
    }
  }

  private static CompletableFuture<Void> repeat(Coordinator one, int times, Pair.Step step) {
    return onThread(
        one,
        () -> {
          for (int i = 0; i < times; i++) {
            step.run();
          }
        });
  }

  private static Duration now(Pair pair) {
    return Duration.ofNanos(Environment.of(pair.admin).nanos());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 1", "3, 3"})
  void transfersGoOnBesideInstancesThatNest(int nesting, int joint) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Bank bank = new Bank(pair);
      Duration start = now(pair);
      long revision = pair.revision();
      List<CompletableFuture<Void>> callers = new ArrayList<>();
      for (int i = 0; i < nesting + joint; i++) {
        Coordinator one = bank.instance();
        // The application sorts its accounts by number, which is not the order of the names.
        callers.add(
            repeat(
                one,
                12,
                i < nesting
                    ? () -> bank.nested(one, "9", "10")
                    : () -> bank.together(one, "9", "10")));
      }

      callers.forEach(pair.world::await);

      assertThat(now(pair).minus(start).dividedBy(bank.transfers))
          .isLessThan(WORK.multipliedBy(20));
      assertThat((pair.revision() - revision) / bank.transfers).isLessThanOrEqualTo(4 + 2L * joint);
    });
  }

  @Test
  void transfersBetweenRandomAccountsAllFinish() {
    Pair.run(pair -> {
      Bank bank = new Bank(pair);
      var random = Environment.of(pair.admin).random();
      List<CompletableFuture<Void>> callers = new ArrayList<>();
      for (Coordinator one : List.of(pair.anna, pair.anna, pair.bert, pair.bert, bank.instance())) {
        callers.add(
            repeat(
                one,
                10,
                () -> {
                  int low = random.nextInt(3);
                  int high = random.nextInt(low + 1, 4);
                  if (random.nextBoolean()) {
                    bank.nested(one, "n" + low, "n" + high);
                  } else {
                    bank.together(one, "n" + high, "n" + low);
                  }
                }));
      }

      callers.forEach(pair.world::await);

      assertThat(pair.keys("n")).isZero();
    });
  }

  /** Here most cycles pass through several requests, and independent waiters are in between. */
  @Test
  void manyThreadsThatShareFewAccountsDoNotStallLongerAndLonger() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Bank bank = new Bank(pair);
      Duration start = now(pair);
      var random = Environment.of(pair.admin).random();
      List<CompletableFuture<Void>> callers = new ArrayList<>();
      for (Coordinator one : List.of(pair.anna, pair.bert, bank.instance(), bank.instance())) {
        Pair.Step transfer =
            () -> {
              int low = random.nextInt(3);
              int high = random.nextInt(low + 1, 4);
              if (random.nextBoolean()) {
                bank.nested(one, "n" + low, "n" + high);
              } else {
                bank.together(one, "n" + low, "n" + high);
              }
            };
        for (int thread = 0; thread < 3; thread++) {
          callers.add(repeat(one, 8, transfer));
        }
      }

      callers.forEach(pair.world::await);

      assertThat(now(pair).minus(start)).isLessThan(SECOND.multipliedBy(40));
    });
  }

  @Test
  void aCycleThroughANameThatTheRequestDoesNotWantEndsToo() {
    Pair.run(pair -> {
      Bank bank = new Bank(pair);
      Coordinator carl = bank.instance();
      CoordinatedHold a = pair.anna.lock("a").acquire(WAIT);
      CoordinatedHold b = pair.bert.lock("b").acquire(WAIT);
      var joint = onThread(carl, () -> bank.together(carl, "a", "c"));
      var ofAnna = onThread(pair.anna, () -> pair.anna.lock("b").run(WAIT, hold -> a.close()));
      pair.world.advance(SECOND.multipliedBy(10));

      pair.bert.lock("c").run(SECOND.multipliedBy(4), hold -> b.close());

      List.of(ofAnna, joint).forEach(pair.world::await);
      assertThat(bank.transfers).isOne();
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 2_000})
  void threadsThatOnlySeemToNestDoNotStarveTheRequest(int holdMillis) {
    Pair.run(pair -> {
      Bank bank = new Bank(pair);
      Duration time = Duration.ofMillis(holdMillis);
      for (String name : List.of("a", "b")) {
        var _ =
            repeat(
                pair.anna,
                1_000,
                () -> bank.under(pair.anna, List.of(name), () -> sleep(pair.anna, time)));
        pair.world.advance(time.dividedBy(2));
      }
      Duration start = now(pair);

      bank.together(pair.bert, "a", "b");

      assertThat(now(pair).minus(start)).isLessThan(time.multipliedBy(3).plus(SECOND));
    });
  }

  @Test
  void anEarlierCycleDoesNotStarveTheRequestBehindOtherProcesses() {
    Pair.run(pair -> {
      Bank bank = new Bank(pair);
      CoordinatedHold held = pair.anna.lock("a").acquire(WAIT);
      var stalled = onThread(pair.bert, () -> bank.together(pair.bert, "a", "b"));
      pair.world.advance(WORK.multipliedBy(10));
      pair.anna.lock("b").run(WAIT, hold -> held.close());
      pair.world.await(stalled);
      Duration time = WORK.multipliedBy(10);
      for (String name : List.of("a", "b")) {
        for (int i = 0; i < (name.equals("a") ? 30 : 1); i++) {
          Coordinator one = bank.instance();
          var _ = repeat(one, 1_000, () -> bank.under(one, List.of(name), () -> sleep(one, time)));
        }
      }
      pair.world.advance(SECOND);
      Duration start = now(pair);

      bank.together(pair.bert, "a", "b");

      // One turn of the queue takes about three seconds.
      assertThat(now(pair).minus(start)).isLessThan(SECOND.multipliedBy(8));
    });
  }

  @Test
  void shortHoldsThatDoNotNestCostNoRequestItsPlace() {
    Pair.run(pair -> {
      Bank bank = new Bank(pair);
      long revision = pair.revision();
      List<CompletableFuture<Void>> callers = new ArrayList<>();
      for (Coordinator one : List.of(pair.anna, pair.bert)) {
        for (String name : List.of("a", "b")) {
          Duration time = WORK.multipliedBy(name.equals("a") ? 20 : 3);
          callers.add(repeat(one, 8, () -> bank.under(one, List.of(name), () -> sleep(one, time))));
        }
      }
      Coordinator carl = bank.instance();
      callers.add(repeat(carl, 8, () -> bank.together(carl, "a", "b")));

      callers.forEach(pair.world::await);

      assertThat(pair.revision() - revision).isEqualTo(2L * 8 * callers.size());
    });
  }

  /** Processes of other releases read the end of this value, so it must not change. */
  @Test
  void theValueOfEachKeyIsAFormat() {
    Pair.run(pair -> {
      try (CoordinatedHold held = pair.anna.locks("n1", "n2").acquire(WAIT)) {
        assertThat(pair.world.await(pair.admin.kv().get(KeyRange.prefix("n1/"))).kvs())
            .hasSize(1)
            .allMatch(kv -> kv.createRevision() == held.fencingToken())
            .allMatch(ContenderNames::isOneOfSeveral)
            .extracting(kv -> kv.value().utf8())
            .containsOnly("anna, together with other names");
      }
    });
  }

  @Test
  void requestsThatWaitForTheSameHolderKeepTheirPlaces() {
    Pair.run(pair -> {
      Bank bank = new Bank(pair);
      CoordinatedHold held = pair.anna.lock("a").acquire(WAIT);
      long revision = pair.revision();
      var first = onThread(pair.bert, () -> bank.together(pair.bert, "a", "b"));
      var second = onThread(pair.anna, () -> bank.together(pair.anna, "b", "a"));

      pair.world.advance(SECOND.multipliedBy(20));

      assertThat(pair.revision()).isEqualTo(revision + 2);
      held.close();
      List.of(first, second).forEach(pair.world::await);
    });
  }

  @Test
  void requestsForSeveralNamesKeepTheirOrderBehindAHoldOfSeconds() {
    Pair.run(pair -> {
      CoordinatedHold held = pair.anna.locks("a", "c").acquire(WAIT);
      var first = onThread(pair.bert, () -> pair.bert.locks("a", "b").run(hold -> {}));
      pair.world.advance(SECOND);
      var second = onThread(pair.anna, () -> pair.anna.locks("b", "d").run(hold -> held.close()));

      pair.world.advance(SECOND.multipliedBy(2));

      assertThat(pair.world.await(pair.admin.kv().get(KeyRange.prefix("b/"))).kvs())
          .extracting(kv -> kv.createRevision() - held.fencingToken())
          .containsExactlyInAnyOrder(1L, 2L);
      List.of(first, second).forEach(pair.world::await); // This is a cycle, which still ends.
    });
  }

  @Test
  void requestsThatGiveWayToEachOtherDoSoLessAndLess() {
    Pair.run(pair -> {
      CoordinatedHold held = pair.anna.locks("a", "c").acquire(WAIT);
      long revision = pair.revision();
      var first = onThread(pair.bert, () -> pair.bert.locks("a", "b").run(hold -> {}));
      var second = onThread(pair.bert, () -> pair.bert.locks("b", "c").run(hold -> {}));

      pair.world.advance(Duration.ofMinutes(2));

      assertThat(pair.revision() - revision).isLessThan(80);
      held.close();
      List.of(first, second).forEach(pair.world::await);
    });
  }
}

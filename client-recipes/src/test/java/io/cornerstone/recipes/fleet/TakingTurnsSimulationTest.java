package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances share the work, and the others go on if one is broken or dead. */
class TakingTurnsSimulationTest {
  private static final int LANES = 16;
  private static final long LONG_MILLIS = 600_000;

  /** The time for some round trips. */
  private static final long PROMPT_MILLIS = 50;

  /** The least time that a consumer waits for those ahead. */
  private static final long PATIENCE_MILLIS = 200;

  private interface Script {
    void run(QueueFleet rig) throws Exception;
  }

  private static void run(boolean isOfTimers, int lanes, Script script) {
    Simulation.run(1, world -> script.run(new QueueFleet(world, isOfTimers, lanes)));
  }

  private static List<Integer> shares(QueueFleet rig) {
    return IntStream.range(0, rig.consumers.size())
        .mapToObj(index -> Collections.frequency(rig.attempts, index))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"false, 3, 30", "true, 3, 30", "false, 40, 80"})
  void noInstanceGetsMoreThanTwiceItsShareOfLongItems(boolean isOfTimers, int size, int items) {
    run(
        isOfTimers,
        LANES,
        rig -> {
          RareDelays.switchOff(rig.world);
          rig.add(size);
          rig.workMillis = LONG_MILLIS;
          rig.putOneByOne(items);
          assertThat(shares(rig)).allMatch(share -> share > 0 && share <= 2 * items / size);
          assertThat(rig.medianWait()).isLessThan(PROMPT_MILLIS);
          rig.fleet.advance(1_000);
          assertThat(rig.line()).hasSize(size);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "false, 3, 0, 1",
    "false, 3, 2, 0",
    "true, 3, 0, 1",
    "true, 3, 2, 0",
    "false, 40, 0, 1",
    "false, 40, 39, 0"
  })
  void aBrokenInstanceFailsAtMostOneAttempt(boolean isOfTimers, int size, int broken, int fails) {
    run(
        isOfTimers,
        4,
        rig -> {
          RareDelays.switchOff(rig.world);
          rig.add(size);
          rig.broken.add(broken);
          rig.putOneByOne(15);
          assertThat(shares(rig).get(broken)).isEqualTo(fails);
        });
  }

  @Test
  void aCallerOfTakeKeepsItsPlaceAfterAPostponement() {
    run(
        false,
        4,
        rig -> {
          RareDelays.switchOff(rig.world);
          WorkQueue<String> queue =
              Coordinator.of(rig.fleet.start().client()).queue(Consumers.NAME, Codec.UTF8).async();
          List<CompletableFuture<Delivery<String>>> takes = List.of(queue.take(), queue.take());
          rig.fleet.advance(1_000);
          rig.add(1);
          List<Bytes> before = rig.line();

          rig.put(0);
          rig.world.await(rig.world.await(takes.get(0)).postpone(Duration.ofHours(1)));
          rig.fleet.advance(1_000);

          assertThat(rig.line()).isEqualTo(before);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void instancesThatAreAllBrokenTakeTurnsAndRecover(boolean isOfTimers) {
    run(
        isOfTimers,
        4,
        rig -> {
          RareDelays.switchOff(rig.world);
          rig.add(3);
          rig.broken.addAll(List.of(0, 1, 2));
          rig.fleet.setClocks(); // A clock that is ahead takes a repeated item out of turn.
          rig.put(0);
          rig.world.await("three attempts", () -> rig.attempts.size() == 3);
          assertThat(rig.attempts).containsExactly(0, 1, 2);
          rig.broken.clear();
          rig.awaitAll();
          assertThat(rig.attempts).hasSize(4);
          assertThat(rig.line()).hasSize(3);
        });
  }

  @Test
  void aCallerOfTakeGivesWayAfterANackButNotAfterAnAck() {
    run(
        false,
        4,
        rig -> {
          RareDelays.switchOff(rig.world);
          WorkQueue<String> queue =
              Coordinator.of(rig.fleet.start().client()).queue(Consumers.NAME, Codec.UTF8).async();
          List<CompletableFuture<Delivery<String>>> takes =
              List.of(queue.take(), queue.take(), queue.take());
          rig.fleet.advance(1_000);
          rig.add(1);
          List<Bytes> before = rig.line();

          rig.put(0);
          Delivery<String> first = rig.world.await(takes.get(0));
          rig.world.await(first.ack());
          rig.world.await(first.release());
          rig.fleet.advance(1_000);
          assertThat(rig.line()).isEqualTo(before);

          rig.fleet.setClocks();
          rig.put(0);
          rig.world.await(rig.world.await(takes.get(1)).nack(Duration.ofSeconds(1)));
          rig.world.await("the other consumer has the item", () -> !rig.attempts.isEmpty());
          assertThat(takes.get(2)).isNotDone();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aDeadConsumerInALineOfThreeDelaysOneItem(int dead) {
    run(
        false,
        LANES,
        rig -> {
          RareDelays.switchOff(rig.world);
          rig.add(3);
          rig.end(dead, "die");
          rig.workMillis = LONG_MILLIS;
          rig.putOneByOne(20);
          assertThat(rig.waits.values()).filteredOn(wait -> wait >= 250).hasSize(1);
          assertThat(rig.line()).hasSize(2);
        });
  }

  /** Each item would wait for the next one, which comes before the patience ends. */
  @ParameterizedTest
  @CsvSource({"3, 0", "3, 1", "3, 2", "20, 1"})
  void aDeadConsumerDelaysOnlyTheFirstItemsOfAFastFlow(int size, int dead) {
    run(
        false,
        128,
        rig -> {
          RareDelays.switchOff(rig.world);
          rig.add(size);
          rig.end(dead, "die");
          rig.workMillis = LONG_MILLIS;
          for (int i = 0; i < 40; i++) {
            rig.put(0);
            rig.fleet.advance(100);
          }
          rig.awaitAll();
          assertThat(rig.waits.values()).filteredOn(wait -> wait >= 100).hasSizeBetween(1, 6);
          rig.fleet.advance(500);
          assertThat(rig.line()).hasSize(size - 1);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 40})
  void theDeathOfAProcessThatHasTheWholeFrontDelaysItemsByASecond(int consumers) {
    run(
        false,
        1,
        rig -> {
          RareDelays.switchOff(rig.world);
          putUntilADeadProcessHasLeftTheLine(rig, consumers);
          // The clock of a consumer may be 1 % fast.
          assertThat(rig.longestWait()).isBetween(990L, 1_000 + PROMPT_MILLIS);
          int evictions = (consumers + 15) / 16; // Each removes up to 16 keys.
          assertThat(rig.waits.values())
              .filteredOn(wait -> wait >= PATIENCE_MILLIS)
              .hasSize(evictions);

          int earlier = rig.waits.size();
          rig.putOneByOne(10);
          assertThat(rig.waits.values().stream().skip(earlier))
              .allMatch(wait -> wait < PATIENCE_MILLIS)
              .filteredOn(wait -> wait >= PROMPT_MILLIS)
              .hasSizeLessThanOrEqualTo(1);
        });
  }

  /** Where the server chooses the ids of watchers, the item after an eviction takes longer. */
  @ParameterizedTest
  @ValueSource(ints = {16, 40})
  void mostItemsArePromptAfterTheDeathOfAProcess(int consumers) {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only();
          QueueFleet rig = new QueueFleet(world, false, 1);
          putUntilADeadProcessHasLeftTheLine(rig, consumers);
          rig.putOneByOne(30);
          assertThat(rig.medianWait()).isLessThan(PROMPT_MILLIS);
        });
  }

  /** A consumer that has just begun to watch takes a free item at once, and evicts no key. */
  private static void putUntilADeadProcessHasLeftTheLine(QueueFleet rig, int consumers)
      throws Exception {
    rig.addProcess(consumers);
    rig.fleet.advance(1_000);
    List<Bytes> dead = rig.line();
    rig.addProcess(16);
    rig.fleet.advance(1_000);
    rig.end(0, "die");
    for (int i = 0; i < 100 && !Collections.disjoint(rig.line(), dead); i++) {
      rig.putOneByOne(1);
    }
    assertThat(rig.line()).doesNotContainAnyElementsOf(dead);
  }

  /** The delays cover each phase of the move that follows the second item. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 6, 9})
  void aConsumerThatClosesWhileItMovesLeavesNoKey(int delayMillis) {
    run(
        false,
        4,
        rig -> {
          RareDelays.switchOff(rig.world);
          WorkQueue<String> queue =
              Coordinator.of(rig.fleet.start().client()).queue(Consumers.NAME, Codec.UTF8).async();
          List<CompletableFuture<Delivery<String>>> takes =
              List.of(queue.take(), queue.take(), queue.take());
          rig.fleet.advance(1_000);
          rig.add(1);
          Bytes other = rig.line().get(1);
          rig.put(0);
          rig.world.await(takes.get(0));
          rig.put(0);
          rig.world.await(takes.get(1));
          rig.fleet.advance(delayMillis);
          rig.world.await(queue.closeAsync());
          assertThat(rig.line()).containsExactly(other);
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1_000_000})
  void consumersThatHaveMovedShareTheWorkAfterARestore(long revisionIncrease) {
    run(
        false,
        LANES,
        rig -> {
          rig.add(3);
          rig.workMillis = 2_000;
          rig.putOneByOne(7);
          SimulatedBackup backup = rig.fleet.cluster.backup();
          rig.putOneByOne(4);
          rig.fleet.cluster.restore(backup, revisionIncrease);
          rig.fleet.advance(20_000);
          assertEachWorksAndHasOneKey(rig);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void movesUnderRandomFaultsLeaveAWorkingLine(boolean isOfTimers) {
    Simulation.run(
        3,
        world -> {
          QueueFleet rig = new QueueFleet(world, isOfTimers, LANES);
          rig.add(3);
          rig.workMillis = 2_000;
          for (int i = 0; i < 40; i++) {
            rig.put(2_000 + 250 * i);
          }
          world.randomFaults();
          rig.fleet.advance(12_000);
          world.heal();
          rig.awaitAll();
          rig.fleet.advance(20_000);
          assertEachWorksAndHasOneKey(rig);
        });
  }

  private static void assertEachWorksAndHasOneKey(QueueFleet rig) throws InterruptedException {
    RareDelays.switchOff(rig.world); // A slow claim would make others evict a live consumer.
    rig.workers.clear();
    rig.workMillis = LONG_MILLIS;
    rig.putOneByOne(9);
    assertThat(rig.workers).hasSize(3);
    assertThat(rig.line()).hasSize(3);
  }
}

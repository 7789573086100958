package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Items and timers do not wait although most consumers do not watch them. */
@ParameterizedClass(name = "timers: {0}, lanes: {1}")
@MethodSource("kinds")
class LargeQueueSimulationTest {
  private static final boolean IS_LONG = Boolean.getBoolean("cornerstone.long");
  private static final int CONSUMERS = IS_LONG ? 100 : 36;
  private static final int ITEMS = IS_LONG ? 200 : 40;
  private static final int FRONT = 16;

  /** The simulated disk needs up to 300 ms for a rare sync. */
  private static final long SLOW_SYNCS_MILLIS = 600;

  /** The time for some round trips. */
  private static final long PROMPT_MILLIS = 50;

  @Parameter(0)
  boolean isOfTimers;

  @Parameter(1)
  int lanes;

  /** With one lane, the line turns with each item. With more, its first consumer stays. */
  static List<Arguments> kinds() {
    List<Arguments> all =
        List.of(
            Arguments.of(false, 1),
            Arguments.of(true, 4),
            Arguments.of(false, 4),
            Arguments.of(true, 1));
    return IS_LONG ? all : all.subList(0, 2);
  }

  private interface Script {
    void run(QueueFleet rig) throws Exception;
  }

  private void run(Script script) {
    Simulation.run(IS_LONG ? 2 : 1, world -> script.run(new QueueFleet(world, isOfTimers, lanes)));
  }

  /** The time after which a consumer with this rank acts, in every release. */
  private static long patience(int rank) {
    return 200 + 50L * rank;
  }

  static List<Arguments> faults() {
    List<Arguments> all =
        List.of(Arguments.of("die", 15), Arguments.of("close", 20), Arguments.of("pause", 15));
    return IS_LONG ? all : all.subList(0, 2);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void itemsPassConsumersAtTheFrontThatFail(String fault, int count) {
    run(rig -> {
      rig.add(CONSUMERS);
      for (int i = 0; i < count; i++) {
        rig.end(i, fault);
      }
      rig.putOneByOne(ITEMS);
      long limit = fault.equals("close") ? 0 : patience(count);
      assertThat(rig.longestWait()).isLessThan(limit + SLOW_SYNCS_MILLIS);
      assertThat(rig.medianWait()).isLessThan(PROMPT_MILLIS);
    });
  }

  @Test
  void consumersThatHangDoNotCollectAtTheFront() {
    run(rig -> {
      for (int i = 0; i < 20; i++) {
        rig.addHung(1);
        rig.add(1);
      }
      rig.workMillis = 100L * lanes; // Each consumer becomes busy, and leaves the line.
      for (int i = 0; i < ITEMS; i++) {
        rig.fleet.setClocks();
        rig.put(0);
        rig.fleet.advance(50);
      }
      rig.awaitAll();
      assertThat(rig.longestWait()).isLessThan(patience(FRONT) + SLOW_SYNCS_MILLIS);
    });
  }

  @Test
  @Tag("long")
  void itemsWaitOnlyForTheSessionsIfTheWholeFrontDies() {
    run(rig -> {
      rig.add(CONSUMERS);
      for (int i = 0; i < FRONT + 4; i++) {
        rig.end(i, "die");
      }
      rig.putOneByOne(ITEMS);
      assertThat(rig.longestWait()).isLessThan(12_000);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 15})
  void allConsumersWorkWithinASecondOfABurst(int hung) {
    run(rig -> {
      RareDelays.switchOff(rig.world);
      rig.addHung(hung);
      rig.add(CONSUMERS);
      rig.workMillis = 3_000;
      rig.putBurst(CONSUMERS * lanes + FRONT);
      rig.fleet.advance(1_000 + (hung == 0 ? 0 : patience(hung)));
      assertThat(rig.workers).hasSize(CONSUMERS);
      rig.awaitAll();
    });
  }

  @Test
  void delayedItemsAreOnTimeWhileTheFrontChanges() {
    run(rig -> {
      RareDelays.switchOff(rig.world);
      rig.add(CONSUMERS);
      rig.workMillis = 60L * lanes;
      for (int i = 0; i < ITEMS; i++) {
        rig.fleet.setClocks();
        rig.put(500 + rig.world.random().nextInt(2_000));
        if (i % 3 == 0) {
          rig.end(i / 3, "close");
          rig.add(1);
        }
      }
      for (int i = 0; i < 10; i++) {
        rig.fleet.setClocks();
        rig.fleet.advance(300);
      }
      rig.awaitAll();
      assertThat(rig.longestWait()).isLessThan(patience(1) + SLOW_SYNCS_MILLIS);
      assertThat(Collections.min(rig.waits.values())).isGreaterThan(-PROMPT_MILLIS);
      assertThat(rig.medianWait()).isLessThan(PROMPT_MILLIS);
    });
  }

  @Test
  void itemsPassConsumersThatCannotDecodeThem() {
    run(rig -> {
      rig.add(FRONT, new Consumers.Outdated());
      rig.add(CONSUMERS - FRONT);
      for (int i = 0; i < ITEMS; i++) {
        rig.fleet.setClocks();
        rig.put(0);
        rig.fleet.advance(100);
      }
      for (int i = 0; i < 600 && rig.waits.size() < ITEMS; i++) {
        rig.fleet.setClocks();
        rig.fleet.advance(1_000);
      }
      assertThat(rig.waits).hasSize(ITEMS);
    });
  }

  @Test
  void foreignKeysInTheLineTakeNoPlaces() {
    run(rig -> {
      RareDelays.switchOff(rig.world);
      for (int i = 0; i < 40; i++) {
        Bytes key = rig.keys.takersInLine().concat(Bytes.of("" + i));
        rig.world.await(rig.fleet.user.client().kv().put(key, Bytes.EMPTY));
      }
      rig.add(20);
      rig.putOneByOne(30);
      assertThat(rig.medianWait()).isLessThan(PROMPT_MILLIS);
      assertThat(rig.line()).hasSize(60);
    });
  }

  @Test
  @Tag("long")
  void noItemIsLeftAfterRandomFaults() {
    run(rig -> {
      rig.add(CONSUMERS);
      rig.workMillis = 50L * lanes;
      for (int i = 0; i < ITEMS; i++) {
        rig.put(rig.world.random().nextInt(20_000));
      }
      rig.world.randomFaults();
      rig.fleet.advance(20_000);
      rig.world.heal();
      rig.awaitAll();
      rig.fleet.advance(15_000);
      assertThat(rig.line()).hasSize(CONSUMERS);
      rig.waits.replaceAll((item, wait) -> 0L);
      rig.putOneByOne(20);
      assertThat(rig.longestWait()).isLessThan(patience(1) + SLOW_SYNCS_MILLIS);
    });
  }
}

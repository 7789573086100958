package io.cornerstone.recipes.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.PartitionHold.Conversion;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of checkpoints when the count of partitions changes. */
class CountChangeSimulationTest {
  private static final PartitionKeys KEYS = new PartitionKeys("p");
  private static final String REFUSED = "refused";

  /** The result shows where it comes from. */
  private static final Conversion INHERIT =
      (partition, earlierCount, earlier) ->
          Optional.ofNullable(earlier.get(partition % earlierCount))
              .map(value -> Bytes.of("from " + value.utf8()));

  private static final class Shop {
    final World world;
    final Fleet fleet;

    Shop(World world) {
      this.world = world;
      this.fleet = new Fleet(world, 1);
    }

    /** Runs an instance until each partition has read its checkpoint, and returns those. */
    List<String> read(int count, Function<PartitionHold, Optional<Bytes>> reader) {
      Map<Integer, String> seen = new TreeMap<>();
      App app = fleet.newApp();
      app.coordinator.partitions(
          "p",
          count,
          (partition, hold) -> {
            try {
              seen.put(partition, reader.apply(hold).map(Bytes::utf8).orElse("none"));
            } catch (IllegalStateException e) {
              assertThat(e).hasMessageContaining("Conversion.START_EMPTY");
              seen.put(partition, REFUSED);
            }
          });
      world.await("all partitions", () -> seen.size() == count);
      world.await(app.terminate());
      return List.copyOf(seen.values());
    }

    void save(int count, String value) {
      var _ =
          read(
              count,
              hold -> {
                hold.saveCheckpoint(Bytes.of(value));
                return Optional.empty();
              });
    }

    void put(int count, int partition, String value) {
      world.await(fleet.client.kv().put(KEYS.checkpointKey(count, partition), Bytes.of(value)));
    }

    List<KeyValue> stored() {
      return world.await(fleet.client.kv().get(KEYS.checkpoints())).kvs();
    }
  }

  private interface Scenario {
    void run(Shop shop) throws Exception;
  }

  private static void run(Scenario scenario) {
    Simulation.run(1, world -> scenario.run(new Shop(world)));
  }

  @Test
  void aRollbackTakesNoOutdatedCheckpoint() {
    run(shop -> {
      shop.save(2, "55");
      shop.save(3, "1000000");
      assertThat(shop.read(3, PartitionHold::checkpoint)).containsOnly("1000000");

      assertThat(shop.read(2, PartitionHold::checkpoint)).containsOnly(REFUSED);
      assertThat(shop.read(2, hold -> hold.checkpointOrConvert(INHERIT)))
          .containsOnly("from 1000000");
      assertThat(shop.read(2, PartitionHold::checkpoint)).containsOnly("from 1000000");
      assertThat(shop.stored()).hasSize(2);
    });
  }

  @Test
  void aPartitionThatHasNotSavedSinceTheChangeIsOutdatedToo() {
    run(shop -> {
      shop.save(2, "oldest");
      shop.save(3, "middle");
      shop.put(2, 0, "newest");

      assertThat(shop.read(2, PartitionHold::checkpoint)).containsExactly("newest", REFUSED);
      assertThat(shop.read(2, hold -> hold.checkpointOrConvert(INHERIT)))
          .containsExactly("newest", "from middle");
      assertThat(shop.read(4, hold -> hold.checkpointOrConvert(INHERIT)))
          .containsExactly("from newest", "none", "from newest", "none");
    });
  }

  @Test
  void anEmptyStartLeavesNothingToGoBackTo() {
    run(shop -> {
      shop.save(3, "oldest");
      shop.save(2, "old");

      assertThat(shop.read(3, hold -> hold.checkpointOrConvert(Conversion.START_EMPTY)))
          .containsOnly("none");
      assertThat(shop.stored()).isEmpty();
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"continued", "rolled back", "outrun", "another count"})
  void aConversionThatBreaksOffLosesNothing(String sequel) {
    run(shop -> {
      shop.save(2, "a");
      Conversion broken =
          (partition, earlierCount, earlier) -> {
            if (partition == 55) {
              throw new IllegalStateException("no Conversion.START_EMPTY");
            }
            return INHERIT.convert(partition, earlierCount, earlier);
          };
      assertThat(shop.read(60, hold -> hold.checkpointOrConvert(broken))).containsOnly(REFUSED);
      assertThat(shop.stored()).hasSize(2 + 50 + 1);

      switch (sequel) {
        case "continued" -> {
          assertThat(shop.read(60, PartitionHold::checkpoint)).containsOnly(REFUSED);
          assertThat(shop.read(60, hold -> hold.checkpointOrConvert(INHERIT)))
              .containsOnly("from a");
          assertThat(shop.stored()).hasSize(60);
        }
        case "rolled back" -> {
          assertThat(shop.read(2, PartitionHold::checkpoint)).containsOnly("a");
          shop.put(2, 1, "b");
          assertThat(shop.read(60, hold -> hold.checkpointOrConvert(INHERIT)))
              .startsWith("from a", "from b")
              .endsWith("from a", "from b");
        }
        case "outrun" -> {
          shop.put(60, 0, "b");
          assertThat(shop.read(2, PartitionHold::checkpoint)).containsOnly(REFUSED);
        }
        default ->
            assertThat(shop.read(3, hold -> hold.checkpointOrConvert(INHERIT)))
                .containsOnly("from a");
      }
    });
  }

  /** Each partition counts up. It may repeat a step after a kill, but never go back further. */
  @Test
  void rollingDeploymentsWithKillsNeverGoBack() {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 30 : 2,
        world -> {
          Fleet fleet = new Fleet(world, 1);
          Counting counting = new Counting();
          List<App> apps = new ArrayList<>();
          for (int count : List.of(4, 56, 4)) {
            for (int i = 0; i < 3; i++) {
              App app = fleet.newApp();
              app.delayRequests(world.random().nextInt(200));
              counting.start(app, count);
              apps.add(app);
              world.advance(Duration.ofMillis(world.random().nextInt(1_500)));
              if (apps.size() > 3 && world.random().nextInt(3) == 0) {
                apps.remove(0).process.kill();
              } else if (apps.size() > 3) {
                world.await(apps.remove(0).terminate());
              }
            }
            long goal = counting.least(count) + 2;
            world.await(
                "progress in all partitions",
                () ->
                    counting.count == count
                        && counting.least(count) > Math.max(goal, counting.floor));
          }
          assertThat(counting.faults).isEmpty();
        });
  }

  @Test
  void aSlowConversionDoesNotOverwriteWhatWasSavedAfterAFasterOne() {
    run(shop -> {
      shop.save(1, "a");
      App slow = shop.fleet.newApp();
      List<String> seen = new ArrayList<>();
      Conversion overtaken =
          (partition, earlierCount, earlier) -> {
            if (partition == 0) {
              slow.sleepUninterruptibly(2_000);
            }
            return INHERIT.convert(partition, earlierCount, earlier);
          };
      slow.coordinator.partitions(
          "p",
          2,
          (partition, hold) -> {
            if (partition == 0) {
              seen.add(hold.checkpointOrConvert(overtaken).orElseThrow().utf8());
            }
          });
      shop.world.advance(Duration.ofMillis(500));
      shop.fleet
          .newApp()
          .coordinator
          .partitions(
              "p",
              2,
              (partition, hold) -> {
                if (hold.checkpointOrConvert(INHERIT).equals(Optional.of(Bytes.of("from a")))
                    && seen.isEmpty()) {
                  hold.saveCheckpoint(Bytes.of("b"));
                }
              });
      shop.world.await("the slow one", () -> !seen.isEmpty());

      assertThat(shop.stored()).map(kv -> kv.value().utf8()).containsExactly("from a", "b");
    });
  }

  /** Work whose conversion continues all partitions at the least earlier position. */
  private static final class Counting {
    final List<String> faults = new ArrayList<>();
    final Map<Integer, Long> saved = new TreeMap<>();
    int count = 4;
    long floor;

    long least(int partitions) {
      return partitions != count || saved.size() < count
          ? floor
          : saved.values().stream().min(Long::compare).orElseThrow();
    }

    void start(App app, int partitions) {
      Conversion least =
          (partition, earlierCount, earlier) ->
              earlier.size() < earlierCount
                  ? Optional.empty()
                  : earlier.values().stream().min(Comparator.comparing(Codec.DECIMAL::decode));
      app.coordinator.partitions(
          "p",
          partitions,
          (partition, hold) -> {
            long position = hold.checkpointOrConvert(least).map(Codec.DECIMAL::decode).orElse(0L);
            if (partitions != count) {
              floor = least(count);
              saved.clear();
              count = partitions;
            }
            if (position < saved.getOrDefault(partition, floor)) {
              faults.add(partition + " of " + partitions + " went back to " + position);
            }
            while (true) {
              hold.saveCheckpoint(Codec.DECIMAL.encode(++position));
              saved.put(partition, position);
              app.sleep(2_000);
            }
          });
    }
  }
}

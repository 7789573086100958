package io.cornerstone.recipes.partitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What tasks and callbacks can do, and what happens when they fail. */
class PartitionWorkSimulationTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private interface Scenario {
    void run(World world, App app) throws Exception;
  }

  private static void run(Scenario scenario) {
    Simulation.run(1, world -> scenario.run(world, new App(world, world.cluster(1), "anna")));
  }

  private static Partitions.Listener listener(Partitions.Task assigned, Partitions.Task revoked) {
    return new Partitions.Listener() {
      @Override
      public void onAssigned(int partition, PartitionHold hold) throws Exception {
        assigned.run(partition, hold);
      }

      @Override
      public void onRevoked(int partition, PartitionHold hold) throws Exception {
        revoked.run(partition, hold);
      }
    };
  }

  @Test
  void aTaskThatThrowsStartsAgainWithBackOffAndOneThatReturnsAfterASecond() {
    run((world, app) -> {
      List<List<Long>> tokens = List.of(new ArrayList<>(), new ArrayList<>());
      app.coordinator.partitions(
          "p",
          2,
          (partition, hold) -> {
            tokens.get(partition).add(hold.fencingToken());
            if (partition == 0) {
              throw new AssertionError("planned");
            }
          });
      world.advance(Duration.ofSeconds(22));
      assertThat(tokens.get(0)).hasSize(5).containsOnly(tokens.get(0).get(0));
      assertThat(tokens.get(1)).hasSizeBetween(18, 27);
    });
  }

  @Test
  void aCallbackThatThrowsIsCalledAgainAndIsNotRevoked() {
    run((world, app) -> {
      List<String> calls = new ArrayList<>();
      Partitions.Task failsOnce =
          (partition, hold) -> {
            calls.add("assigned");
            if (calls.size() == 1) {
              throw new IllegalStateException("planned");
            }
          };
      app.coordinator.partitions("p", 1, listener(failsOnce, (p, hold) -> calls.add("revoked")));
      world.advance(Duration.ofSeconds(10));
      world.await(app.terminate());
      assertThat(calls).containsExactly("assigned", "assigned", "revoked");
    });
  }

  @Test
  void closingLetsAllRevocationsUseTheCoordinator() {
    run((world, app) -> {
      List<Integer> flushed = new ArrayList<>();
      Partitions.Task flush =
          (partition, hold) -> {
            app.sleep(300);
            app.coordinator.rateLimiter("flushes", 100, SECOND).acquire();
            flushed.add(partition);
          };
      app.coordinator.partitions("p", 40, listener((partition, hold) -> {}, flush));
      world.advance(SECOND);
      world.await(app.terminate());
      assertThat(flushed).hasSize(40);
    });
  }

  @Test
  void aFailedStartDoesNotMakeTheListenerStoreAPositionThatItNeverLoaded() {
    run((world, app) -> {
      long[] database = {42};
      long[] positions = {0};
      List<Long> read = new ArrayList<>();
      Partitions.Task load =
          (partition, hold) -> {
            read.add(database[partition]);
            if (read.size() == 1) {
              throw new IllegalStateException("planned");
            }
            positions[partition] = database[partition];
          };
      app.coordinator.partitions("p", 1, listener(load, (p, hold) -> database[p] = positions[p]));
      world.advance(Duration.ofSeconds(10));
      world.await(app.terminate());
      assertThat(read).containsExactly(42L, 42L);
    });
  }

  @Test
  void closingInterruptsCallbacksThatBlock() {
    run((world, app) -> {
      List<Integer> revoked = new ArrayList<>();
      Partitions partitions =
          app.coordinator.partitions(
              "p",
              40,
              listener((p, hold) -> app.sleepUntilInterrupted(), (p, hold) -> revoked.add(p)));
      world.advance(SECOND);
      Duration start = world.elapsed();
      world.await(app.run(partitions::close));
      assertThat(world.elapsed().minus(start)).isLessThan(SECOND);
      assertThat(revoked).isEmpty();
      assertThat(app.coordinator.ownerOfPartition("p", 0)).isEmpty();
    });
  }

  @Test
  void anInterruptedTaskCanWrite() {
    run((world, app) -> {
      app.coordinator.partitions(
          "p",
          1,
          (partition, hold) -> {
            try {
              app.sleepUntilInterrupted();
            } finally {
              Thread.currentThread().interrupt();
              hold.write(Op.put("first", "1"));
              hold.write(Op.put("second", "2"));
            }
          });
      world.advance(SECOND);
      world.await(app.run(app.coordinator::close));
      assertThat(world.await(app.coordinator.client().kv().get("second")).kvs()).hasSize(1);
    });
  }

  @Test
  void aCheckpointThatArrivesLateDoesNotReplaceALaterOne() {
    run((world, app) -> {
      List<Optional<Bytes>> seen = new ArrayList<>();
      Partitions first =
          app.coordinator.partitions(
              "p",
              1,
              (partition, hold) -> {
                CompletableFuture<Void> late =
                    app.tap.delayNext("commit", RebalancingSimulationTest.UNKNOWN);
                hold.saveCheckpoint(Bytes.of("1"));
                app.tap.loseNextAnswer("commit", RebalancingSimulationTest.UNKNOWN);
                hold.saveCheckpoint(Bytes.of("2"));
                late.complete(null);
                app.sleepUntilInterrupted();
              });
      world.advance(SECOND);
      world.await(app.run(first::close));
      app.coordinator.partitions("p", 1, (partition, hold) -> seen.add(hold.checkpoint()));
      world.await("the next owner", () -> !seen.isEmpty());
      assertThat(seen.get(0)).contains(Bytes.of("2"));
    });
  }

  @Test
  void aTaskCanReleaseItsPartitionAndCloseAll() {
    run((world, app) -> {
      List<Long> tokens = new ArrayList<>();
      List<Partitions> self = new ArrayList<>();
      self.add(
          app.coordinator.partitions(
              "p",
              1,
              (partition, hold) -> {
                tokens.add(hold.fencingToken());
                if (tokens.size() == 1) {
                  hold.close();
                } else {
                  self.get(0).close();
                  app.sleepUntilInterrupted();
                }
              }));
      world.advance(Duration.ofSeconds(3));
      assertThat(tokens).hasSize(2).doesNotHaveDuplicates();
      assertThat(app.coordinator.ownerOfPartition("p", 0)).isEmpty();
    });
  }

  @Test
  void aTaskThatReleasesItsPartitionStartsAgainWithBackOff() {
    run((world, app) -> {
      List<Long> tokens = new ArrayList<>();
      app.coordinator.partitions(
          "p",
          1,
          (partition, hold) -> {
            try (hold) {
              tokens.add(hold.fencingToken());
              throw new IllegalStateException("planned");
            }
          });
      world.advance(Duration.ofSeconds(10));
      assertThat(tokens).hasSizeBetween(2, 5);
    });
  }

  @Test
  void theCloseTimeoutBoundsAHandOverAndANameOpensAgainMeanwhile() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          App app = new App(world, cluster, "sleeper");
          Coordinator patient =
              Coordinator.of(
                  app.coordinator.client(),
                  CoordinatorOptions.DEFAULT.withCloseTimeout(Duration.ofMinutes(1)));
          List<Partitions> self = new ArrayList<>();
          List<Optional<Bytes>> seen = new ArrayList<>();
          Partitions.Task slowToStop =
              (partition, hold) -> {
                self.get(0).close(); // Returns at once.
                patient.partitions("p", 1, (same, next) -> seen.add(next.checkpoint()));
                app.sleepUninterruptibly(20_000);
                hold.saveCheckpoint(Bytes.of("last"));
              };
          self.add(patient.partitions("p", 1, slowToStop));
          world.await("the next owner", () -> !seen.isEmpty());
          assertThat(seen.get(0)).contains(Bytes.of("last"));
        });
  }

  @Test
  void theCheckpointsOfAnotherCountAreNeitherUsedNorIgnored() {
    run((world, app) -> {
      Partitions old =
          app.coordinator.partitions("p", 1, (p, hold) -> hold.saveCheckpoint(Bytes.of("7")));
      world.advance(SECOND);
      old.close();
      List<PartitionHold> holds = new ArrayList<>();
      app.coordinator.partitions("p", 2, (partition, hold) -> holds.add(hold));
      world.await("the holds", () -> holds.size() == 2);
      for (PartitionHold hold : List.copyOf(holds)) {
        assertThatIllegalStateException()
            .isThrownBy(hold::checkpoint)
            .withMessageContaining("delete the keys under p!partitions/checkpoints/");
      }
      world.await(app.coordinator.client().kv().delete("p!partitions/checkpoints/0001/0000"));
      assertThat(holds.get(0).checkpoint()).isEmpty();
    });
  }

  @Test
  void anyProcessFindsTheOwnerAndOtherRecipesShareTheName() {
    run((world, app) -> {
      assertThat(app.coordinator.ownerOfKey("shop", "customer 7")).isEmpty();
      app.coordinator.service("shop", Codec.UTF8).register("here");
      app.coordinator.partitions("shop", 3, (partition, hold) -> app.sleepUntilInterrupted());
      app.coordinator.rateLimiter("shop", 1, SECOND).acquire();
      assertThat(app.coordinator.once("shop", hold -> {})).isTrue();
      world.advance(SECOND);
      assertThat(app.coordinator.ownerOfKey("shop", "customer 7")).contains("anna");
      assertThat(app.coordinator.ownerOfPartition("shop", 2)).contains("anna");
      assertThat(app.coordinator.ownerOfPartition("shop", 100_000)).isEmpty();
      assertThat(app.coordinator.service("shop", Codec.UTF8).choose()).contains("here");
    });
  }

  @Test
  void observersSeeAllThreeRecipes() {
    run((world, app) -> {
      List<String> events = new ArrayList<>();
      app.coordinator
          .client()
          .observe(
              new RecipeObserver() {
                @Override
                public void waitEnded(String kind, String name, Duration time, String outcome) {
                  events.add(kind + " " + name + " " + outcome);
                }

                @Override
                public void holdEnded(
                    String kind, String name, Duration time, Optional<String> loss) {
                  events.add(kind + " " + name + " " + loss.orElse("released"));
                }

                @Override
                public void handlerEnded(
                    String kind, String name, Duration time, boolean hasFailed) {
                  events.add(kind + " " + name + (hasFailed ? " failed" : " ok"));
                }

                @Override
                public void handlerCutOff(String kind, String name, Duration time) {
                  events.add(kind + " " + name + " cut off");
                }
              });
      Partitions partitions =
          app.coordinator.partitions("p", 1, (partition, hold) -> app.sleepUntilInterrupted());
      app.coordinator.rateLimiter("r", 1, SECOND).acquire();
      assertThat(app.coordinator.rateLimiter("r", 1, SECOND).tryAcquire(Duration.ZERO)).isFalse();
      app.coordinator.once("o", hold -> app.sleep(1_000));
      partitions.close();
      world.advance(SECOND);
      assertThat(events)
          .containsExactlyInAnyOrder(
              "rate-limiter r acquired",
              "rate-limiter r busy",
              "lock o!once acquired",
              "once o ok",
              "lock o!once released",
              "partitions p cut off",
              "partitions p released");
    });
  }

  @Test
  void badInputIsRefusedAtOnce() {
    run((world, app) -> {
      Partitions.Task task = (partition, hold) -> {};
      for (int count : new int[] {0, 8_193}) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> app.coordinator.partitions("p", count, task))
            .withMessageContaining("from 1 to 8192");
      }
      List<PartitionHold> holds = new ArrayList<>();
      app.coordinator.partitions("p", 1, (partition, hold) -> holds.add(hold));
      assertThatIllegalStateException()
          .isThrownBy(() -> app.coordinator.partitions("p", 1, task))
          .withMessageContaining("already takes part");
      world.await("the hold", () -> !holds.isEmpty());
      assertThatIllegalArgumentException()
          .isThrownBy(() -> holds.get(0).saveCheckpoint(Bytes.of(new byte[16_385])));
      app.coordinator.close();
      assertThatIllegalStateException().isThrownBy(() -> app.coordinator.partitions("q", 1, task));
    });
  }

  @Test
  void thePartitionOfAKeyNeverChanges() {
    assertThat(Partitions.partitionOf("123456789", 8_191)).isEqualTo(0xCBF43926L % 8_191);
    assertThat(Partitions.partitionOf("", 64)).isZero();
  }
}

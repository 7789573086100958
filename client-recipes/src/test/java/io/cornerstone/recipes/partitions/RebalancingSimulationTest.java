package io.cornerstone.recipes.partitions;

import static io.cornerstone.recipes.partitions.Fleet.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The faults that users of other libraries report when partitions move. */
class RebalancingSimulationTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final PartitionKeys KEYS = new PartitionKeys(NAME);

  static final IndeterminateException UNKNOWN =
      new IndeterminateException(StatusCode.UNAVAILABLE, null, "no response");

  private interface Scenario {
    void run(Fleet fleet, List<App> apps) throws Exception;
  }

  /** Starts with instances that have even shares. */
  private static void run(int instances, int count, Scenario scenario) {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 20 : 1,
        world -> {
          Fleet fleet = new Fleet(world, 1);
          List<App> apps =
              Stream.generate(
                      () -> {
                        App app = fleet.startWithTask(count);
                        world.advance(SECOND);
                        return app;
                      })
                  .limit(instances)
                  .toList();
          fleet.awaitEven(count);
          fleet.starts = 0;
          scenario.run(fleet, apps);
          assertThat(fleet.faults).isEmpty();
        });
  }

  @Test
  void aJoinAndALeaveMoveTheFewestPartitionsAllAtOnce() {
    run(
        3,
        26,
        (fleet, apps) -> {
          RareDelays.switchOff(fleet.world);
          fleet.stopMillis = app -> 600;
          Duration twoStops = Duration.ofMillis(1200); // A move that waits for another takes this.
          long saved = fleet.savedCheckpoints();
          fleet.startWithCallbacks(26);
          assertThat(fleet.awaitEven(26)).isBetween(Duration.ofMillis(590), SECOND);
          assertThat(fleet.starts).isEqualTo(6);

          fleet.terminate(apps.get(0));
          assertThat(fleet.awaitEven(26)).isLessThan(twoStops);
          assertThat(fleet.starts).isEqualTo(6 + 7);
          assertThat(fleet.savedCheckpoints() - saved).isEqualTo(6 + 7);
        });
  }

  @Test
  void rebalancingEndsAndAStableGroupSendsNothing() {
    run(
        1,
        7,
        (fleet, apps) -> {
          for (int i = 0; i < 8; i++) { // At the same moment, and more than there are partitions.
            fleet.startWithTask(7);
          }
          fleet.awaitEven(7);
          fleet.world.advance(SECOND);
          fleet.running.keySet().forEach(app -> app.tap.calls.clear());
          fleet.world.advance(Duration.ofMinutes(1));
          assertThat(fleet.running.keySet()).allMatch(app -> app.requests() == 0);
        });
  }

  @Test
  void noPartitionMovesToAnInstanceThatHasBegunToClose() {
    run(
        3,
        12,
        (fleet, apps) -> {
          RareDelays.switchOff(fleet.world); // The moves are timed.
          App draining = apps.get(0); // With a service, it keeps working for half a second.
          draining.coordinator.service("shop", Codec.UTF8).register("here");
          fleet.terminate(draining);
          fleet.world.advance(Duration.ofMillis(10));
          draining.tap.calls.clear();
          fleet.terminate(apps.get(1));
          fleet.world.advance(Duration.ofMillis(300));
          assertThat(draining.tap.calls).doesNotContain("commit");
          assertThat(fleet.awaitEven(12)).isLessThan(SECOND);
          assertThat(fleet.starts).isEqualTo(8);
        });
  }

  @Test
  void anOwnerThatIsCutOffStopsBeforeItsSuccessorStarts() {
    run(
        2,
        8,
        (fleet, apps) -> {
          fleet.stopMillis = app -> 500;
          fleet.world.isolate(apps.get(0).process);
          fleet.world.await("a successor", () -> fleet.workOf(apps.get(1)) == 8);
          assertThat(fleet.workOf(apps.get(0))).isZero();
          fleet.world.heal();
          fleet.awaitEven(8);
        });
  }

  @Test
  void anOwnerThatIgnoresItsInterruptDelaysOnlyItsOwnMovesAndCanStillWrite() {
    run(
        2,
        12,
        (fleet, apps) -> {
          RareDelays.switchOff(fleet.world); // The moves are timed.
          long savedBefore = fleet.savedCheckpoints();
          fleet.stopMillis = app -> app == apps.get(0) ? 20_000 : 0;
          App third = fleet.startWithTask(12);
          fleet.world.advance(SECOND);
          assertThat(fleet.workOf(third)).isEqualTo(2);
          fleet.world.advance(CoordinatorOptions.DEFAULT.closeTimeout().multipliedBy(3));
          assertThat(fleet.workOf(third)).isEqualTo(2);
          fleet.awaitEven(12);
          assertThat(fleet.savedCheckpoints()).isEqualTo(savedBefore + 4);
          assertThat(fleet.refusedWrites).isZero();
        });
  }

  @Test
  void aCheckpointThatArrivesAfterTheEndOfItsSessionIsRefused() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client admin = cluster.newClient();
          TappedClient tap = new TappedClient(cluster.newClient());
          Coordinator owner = Coordinator.of(tap.client());
          CompletableFuture<PartitionHold> assigned = new CompletableFuture<>();
          owner.partitions(
              NAME,
              1,
              (partition, hold) -> {
                assigned.complete(hold);
                Deadline.never(admin).await(new CompletableFuture<>());
              });
          PartitionHold hold = world.await(assigned);
          world.advance(SECOND);
          LeaseId lease = owner.sessions().current().orElseThrow().leaseId();
          tap.beforeNext("commit", () -> world.await(admin.leases().revoke(lease)));

          assertThatThrownBy(() -> hold.saveCheckpoint(Bytes.of("late")))
              .isInstanceOf(HoldLostException.class);

          assertThat(world.await(admin.kv().get(KEYS.checkpointKey(1, 0))).kvs()).isEmpty();
        });
  }

  /** Only the end of its session takes the partitions of such an owner away. */
  @Test
  void anOwnerThatIgnoresItsInterruptCannotWriteAfterItsSuccessor() {
    run(
        1,
        4,
        (fleet, apps) -> {
          fleet.excused.add(apps.get(0));
          fleet.stopMillis = app -> 20_000;
          fleet.startWithTask(4);
          apps.get(0).coordinator.sessions().detach();
          fleet.world.await("the late writes", () -> fleet.refusedWrites == 4);
        });
  }

  @Test
  void aDeadOwnerDelaysOnlyItsOwnPartitions() {
    run(
        3,
        12,
        (fleet, apps) -> {
          fleet.kill(apps.get(0));
          fleet.terminate(apps.get(1));
          fleet.world.advance(Duration.ofSeconds(3));
          assertThat(fleet.workOf(apps.get(2))).isEqualTo(8);
          assertThat(fleet.awaitEven(12)).isLessThan(App.TTL.minusSeconds(2));
          assertThat(fleet.starts).isEqualTo(8);
        });
  }

  @Test
  void anInstanceThatWasTakenForDeadJoinsAgain() {
    run(
        3,
        12,
        (fleet, apps) -> {
          apps.get(0).process.pause(Duration.ofSeconds(4));
          fleet.terminate(apps.get(1));
          fleet.world.advance(Duration.ofSeconds(3));
          assertThat(fleet.workOf(apps.get(2))).isEqualTo(8);
          assertThat(fleet.awaitEven(12)).isLessThan(Duration.ofSeconds(2));
        });
  }

  @Test
  void noRevocationWaitsForAnother() {
    run(
        1,
        80,
        (fleet, apps) -> {
          App listener = fleet.startWithCallbacks(80);
          fleet.awaitEven(80);
          fleet.world.isolate(listener.process); // Each callback now blocks in its checkpoint.
          fleet.world.await("a successor", () -> fleet.workOf(apps.get(0)) == 80);
        });
  }

  @Test
  void aSlowInstanceIsNotRemovedAgainAndAgain() {
    run(
        1,
        8,
        (fleet, apps) -> {
          App slow = fleet.newApp();
          slow.delayRequests(2_300);
          fleet.startWithTask(slow, 8);
          fleet.world.advance(Duration.ofSeconds(40));
          assertThat(fleet.isEven(8)).isTrue();
          assertThat(fleet.starts).isLessThanOrEqualTo(8);
        });
  }

  @Test
  void anInstanceThatMayNotReadTakesNoShare() {
    run(
        1,
        4,
        (fleet, apps) -> {
          App blind = fleet.newApp();
          for (int i = 0; i < 4; i++) {
            blind.tap.failNext("get", new EtcdException(StatusCode.PERMISSION_DENIED, null, "no"));
          }
          fleet.startWithTask(blind, 4);
          fleet.world.advance(Duration.ofSeconds(5));
          assertThat(fleet.workOf(apps.get(0))).isEqualTo(4);
          assertThat(fleet.starts).isZero();
          fleet.awaitEven(4);
        });
  }

  @Test
  void aDeploymentChangesTheCountWithoutAnOverlap() {
    run(
        2,
        4,
        (fleet, apps) -> {
          RareDelays.switchOff(fleet.world); // The moves are timed.
          fleet.stopMillis = app -> fleet.world.random().nextInt(500);
          App next = fleet.startWithTask(6);
          fleet.terminate(apps.get(0));
          fleet.world.advance(Duration.ofSeconds(3));
          assertThat(fleet.workOf(apps.get(1))).isEqualTo(4);
          assertThat(fleet.of(next).activeCount()).isEqualTo(4);

          fleet.startWithTask(6); // Now most have the new count.
          fleet.world.advance(SECOND);
          assertThat(fleet.workOf(next)).isEqualTo(3);
          fleet.terminate(apps.get(1));
          assertThat(fleet.awaitEven(6)).isLessThan(SECOND);
          assertThat(fleet.of(next).activeCount()).isEqualTo(6);
        });
  }

  @Test
  void aClaimFailsWhileThereIsAnOwnerWithAnotherCount() {
    run(
        1,
        4,
        (fleet, apps) -> {
          App app = apps.get(0);
          fleet.world.await(app.run(() -> fleet.of(app).close()));
          app.tap.beforeNext("commit", () -> {}); // The member key.
          CompletableFuture<Void> gate = app.tap.holdNext("commit");
          fleet.startWithTask(app, 4);
          fleet.world.advance(SECOND);
          fleet.world.await(fleet.client.kv().put(KEYS.ownerKey(5, 0), Codec.UTF8.encode("")));
          gate.complete(null);
          fleet.world.advance(SECOND);
          assertThat(fleet.starts).isZero();
          fleet.world.await(fleet.client.kv().delete(KEYS.ownerKey(5, 0)));
          fleet.awaitEven(4);
        });
  }

  @Test
  void aClaimWhoseResponseIsLostCounts() {
    run(
        2,
        4,
        (fleet, apps) -> {
          fleet.savesCheckpoints = false;
          apps.get(0).tap.loseNextAnswer("commit", UNKNOWN);
          fleet.terminate(apps.get(1));
          assertThat(fleet.awaitEven(4)).isLessThan(SECOND);
        });
  }

  @Test
  void aClaimThatArrivesLateLeavesNoKeyBehind() {
    run(
        2,
        2,
        (fleet, apps) -> {
          App app = apps.get(0);
          CompletableFuture<Void> late = app.tap.delayNext("commit", UNKNOWN);
          fleet.terminate(apps.get(1));
          fleet.awaitEven(2);

          App next = fleet.newApp();
          next.tap.beforeNext("commit", () -> {}); // The member key.
          CompletableFuture<Void> claim = next.tap.holdNext("commit");
          fleet.startWithTask(next, 2);
          fleet.world.advance(SECOND);
          late.complete(null); // Takes the partition that was released a moment ago.
          fleet.world.advance(Duration.ofMillis(1));
          claim.complete(null);
          assertThat(fleet.awaitEven(2)).isLessThan(SECOND);
        });
  }

  @Test
  void aClaimThatArrivesAfterTheCloseHasNoEffect() {
    run(
        2,
        2,
        (fleet, apps) -> {
          App app = apps.get(0);
          CompletableFuture<Void> late = app.tap.delayNext("commit", UNKNOWN);
          fleet.terminate(apps.get(1));
          fleet.awaitEven(2);
          fleet.world.await(app.run(() -> fleet.of(app).close()));
          late.complete(null);
          fleet.world.advance(SECOND);
          KeyRange keys = KEYS.membersAndOwners();
          assertThat(fleet.world.await(fleet.client.kv().get(keys)).kvs()).isEmpty();
        });
  }

  @Test
  void aReleaseThatArrivesLateSparesTheSuccessor() {
    run(
        1,
        2,
        (fleet, apps) -> {
          fleet.savesCheckpoints = false;
          CompletableFuture<Void> late = apps.get(0).tap.delayNext("commit", UNKNOWN);
          fleet.startWithTask(2);
          fleet.awaitEven(2);
          long revision = fleet.revision();
          late.complete(null);
          fleet.world.advance(SECOND);
          assertThat(fleet.revision()).isEqualTo(revision);
        });
  }

  @Test
  void anOwnerWhoseKeyIsDeletedStopsAndStartsAgain() {
    run(
        1,
        3,
        (fleet, apps) -> {
          fleet.stopMillis = app -> 500;
          fleet.world.await(fleet.client.kv().delete(KEYS.ownerKey(3, 1)));
          fleet.world.advance(SECOND);
          assertThat(fleet.refusedWrites).isEqualTo(1);
          assertThat(fleet.starts).isEqualTo(1);
          assertThat(fleet.isEven(3)).isTrue();
        });
  }

  @Test
  void theGroupFormsAgainInAnEmptyCluster() {
    run(
        2,
        4,
        (fleet, apps) -> {
          fleet.excused.addAll(apps); // Tokens and checkpoints are lost with the data.
          fleet.savesCheckpoints = false;
          fleet.cluster.wipeAll();
          fleet.world.advance(App.TTL.multipliedBy(3));
          assertThat(fleet.starts).isGreaterThanOrEqualTo(4);
          assertThat(fleet.isEven(4)).isTrue();
        });
  }

  @Test
  void anEvictionThatHasFailedIsTriedAgain() {
    run(
        3,
        12,
        (fleet, apps) -> {
          fleet.kill(apps.get(0));
          fleet.terminate(apps.get(1));
          fleet.world.advance(Duration.ofSeconds(1));
          apps.get(2).tap.failNext("commit", new IllegalStateException("planned"));
          fleet.world.advance(Duration.ofSeconds(4));
          assertThat(fleet.workOf(apps.get(2))).isEqualTo(8);
        });
  }
}

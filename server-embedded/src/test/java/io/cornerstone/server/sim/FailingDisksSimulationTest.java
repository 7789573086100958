package io.cornerstone.server.sim;

import static io.cornerstone.testkit.simulation.internal.env.SimEvents.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.instance.SnapshotFolder;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The disks of a self-forming cluster fill up or lose writes, mostly all at once. */
class FailingDisksSimulationTest {
  private final Site site = new Site("FailingDisksSimulationTest", SimSeeds.chosenOr(1, 1).get(0));
  private Optional<SnapshotFolder> snapshots = Optional.empty();

  @ParameterizedTest
  @CsvSource({
    "NO_SPACE, 3, true, 300",
    "NO_SPACE, 1, true, 300",
    "NO_SPACE, 3, false, 70",
    "NO_INODES, 3, true, 120",
    "DETACHED_DISKS, 3, true, 12"
  })
  void theClusterOutlastsTheFault(SharedFault fault, int voters, boolean isTemporary, int seconds) {
    final Fleet fleet = start(voters, voters, isTemporary);

    site.traced(() -> fault.strike(fleet, seconds * SECOND));

    assertThat(site.lastEvents()).anyMatch(line -> line.contains("waits until the disk has room"));
    assertServes(fleet);
  }

  @Test
  void aRestartOnFullDisksDeletesNothing() {
    final Fleet fleet = start(3, 3, false);
    for (SimInstance machine : fleet.machines()) {
      machine.kill(false);
      fill(machine);
      machine.start();
    }
    site.run(20 * SECOND);

    fleet.machines().forEach(machine -> machine.disk().faults().clear());

    assertServes(fleet);
  }

  @Test
  void aStandbyReplacesALeaderWhoseDiskStaysFull() {
    final Fleet fleet = start(3, 4, true);
    final SimInstance leader = fleet.leader().orElseThrow();

    fill(leader);

    site.await("the failure", () -> leader.member().isEmpty());
    assertServes(fleet);
    assertThat(leader.isVoter()).isFalse();
  }

  @Test
  void aMemberStartsInTheEndOnADiskWithLittleRoom() {
    final Fleet fleet = start(1, 1, true);
    final SimDisk disk = fleet.machines().get(0).disk();
    SharedFault.NO_SPACE.strike(fleet, 20 * SECOND);

    disk.faults().setCapacity(disk.totalBytes() + 200_000);

    assertServes(fleet);
  }

  /** Kubernetes evicts the pods whose disks are full. */
  @Test
  void theLastVoterThatHasRoomAgainCanRecoverTheCluster() {
    final Fleet fleet = start(3, 3, true);
    final Map<Long, String> saved = fleet.acknowledged();
    site.run(SECOND);
    fleet.machines().forEach(FailingDisksSimulationTest::fill);
    site.run(10 * SECOND);
    fleet.machines().subList(1, 3).forEach(SimInstance::wipe);
    fleet.machines().forEach(SimInstance::start);
    fleet.machines().get(0).disk().faults().clear();
    fleet.forgetWrites();
    site.run(5 * SECOND);

    assertThat(recover(fleet.machines().get(0)).text()).startsWith("recovered");

    assertServes(fleet);
    fleet.checkWrites(saved);
  }

  @Test
  void aRecoveryGivesUpNoDataThatOnlyWaitsForRoom() {
    final Fleet fleet = start(3, 3, true);
    fleet.machines().forEach(FailingDisksSimulationTest::fill);
    site.traced(() -> site.run(50 * SECOND));
    assertThat(site.lastEvents())
        .anyMatch(line -> line.contains("but their members have failed"))
        .noneMatch(line -> line.contains("the majority is lost"));

    fleet.machines().forEach(machine -> assertThat(recover(machine).isSuccess()).isFalse());

    fleet.machines().forEach(machine -> machine.disk().faults().clear());
    assertServes(fleet);
  }

  @Test
  void aSurvivorThatLagsDoesNotReplaceVotersThatWaitForRoom() {
    final Fleet fleet = start(3, 3, true);
    final SimInstance leader = fleet.leader().orElseThrow();
    final SimInstance lagging =
        fleet.machines().stream().filter(one -> !one.equals(leader)).findFirst().orElseThrow();
    fill(lagging);
    site.run(3 * SECOND);
    fleet.machines().forEach(FailingDisksSimulationTest::fill);
    site.run(10 * SECOND);
    lagging.disk().faults().clear();
    site.run(5 * SECOND);

    assertThat(recover(lagging).text()).contains("has a newer log, but its member cannot run");

    fleet.machines().forEach(machine -> machine.disk().faults().clear());
    assertServes(fleet);
  }

  @Test
  void theLastGoodCopyOutlastsRecoveriesOnAllOtherInstances() {
    final Fleet fleet = start(3, 5, true);
    final Map<Long, String> saved = fleet.acknowledged();
    site.run(SECOND);
    final SimInstance good = fleet.leader().orElseThrow();
    final List<SimInstance> others =
        fleet.machines().stream().filter(one -> !one.equals(good)).toList();
    others.stream().filter(SimInstance::isVoter).forEach(FailingDisksSimulationTest::loseWrites);
    write(good);
    site.run(SECOND / 2);
    fill(good);
    write(good); // The fleet's next write may come after the leader has stepped down.
    site.await("the failure", () -> good.member().isEmpty());
    site.run(15 * SECOND);
    fleet.forgetWrites();

    others.forEach(SimInstance::recover);
    site.run(40 * SECOND);
    good.disk().faults().clear();
    site.run(5 * SECOND);

    assertThat(recover(good).text()).startsWith("recovered");
    assertServes(fleet);
    fleet.checkWrites(saved);
  }

  @Test
  void damagedVotersKeepTheirFilesAndDoNotVoteUntilTheyAreReplaced() {
    final Fleet fleet = start(3, 3, true);
    final Map<Long, String> saved = fleet.acknowledged();
    site.run(SECOND);
    final List<SimInstance> damaged = fleet.machines().subList(1, 3);
    damaged.forEach(FailingDisksSimulationTest::loseWrites);
    site.run(30 * SECOND);

    for (SimInstance machine : damaged) {
      assertThat(machine.member()).isEmpty();
      assertThat(machine.disk().files()).anyMatch(file -> file.toString().endsWith(".wal"));
    }
    fleet.forgetWrites();
    assertThat(recover(fleet.machines().get(0)).text()).startsWith("recovered");
    assertServes(fleet);
    fleet.checkWrites(saved);
  }

  @Test
  void aRecoveryFormsANewClusterIfAllCopiesAreDamaged() {
    final Fleet fleet = start(3, 3, true);
    final SimInstance leader = fleet.leader().orElseThrow();
    // The leader fails last, since a follower that gets no more entries keeps a good copy.
    final List<SimInstance> followers =
        fleet.machines().stream().filter(one -> !one.equals(leader)).toList();
    followers.forEach(FailingDisksSimulationTest::loseWrites);
    write(leader);
    site.await("the failures", () -> followers.stream().allMatch(one -> one.member().isEmpty()));
    loseWrites(leader);
    write(leader);
    site.run(15 * SECOND);
    assertThat(fleet.machines()).allMatch(machine -> machine.member().isEmpty());
    fleet.forgetWrites();
    fleet.mayBeginAnew();

    fleet.machines().forEach(machine -> assertThat(recover(machine).isSuccess()).isTrue());

    assertServes(fleet);
  }

  @Test
  void snapshotsThatFailLeaveTheGoodFilesAndNoOthers() throws IOException {
    final SimDisk shared = new SimDisk();
    final Path path = Path.of("/snapshots");
    snapshots = Optional.of(new SnapshotFolder(shared, path, "", true));
    start(1, 1, true);
    site.await("a file", () -> !shared.files().isEmpty());
    final List<String> good = shared.list(path);

    shared.faults().setCapacity(shared.totalBytes() + 100);
    site.run(10 * SimInstance.SNAPSHOT_INTERVAL.toNanos());

    assertThat(shared.list(path)).isEqualTo(good);
  }

  private Fleet start(int voters, int instances, boolean isTemporary) {
    final Seeds seeds =
        new Seeds(
            IntStream.range(0, instances).mapToObj(i -> "http://h" + i + ":1").toList(), true);
    final Fleet fleet =
        new Fleet(site, new SimInstance.Settings("i", "", voters, any -> seeds, snapshots));
    if (isTemporary) {
      fleet.useTemporaryDirectories();
    }
    seeds.urls().stream().map(fleet::add).forEach(SimInstance::start);
    assertServes(fleet);
    fleet.allowDiskFaults();
    return fleet;
  }

  /** Proposes a write, and does not wait for its result. */
  private static void write(SimInstance machine) {
    final PutRequest put = PutRequest.newBuilder().setKey(KvClient.bytes("x")).build();
    var _ = machine.member().orElseThrow().propose(CommandKind.PUT, put, Identity.SERVER);
  }

  private static void fill(SimInstance machine) {
    machine.disk().faults().setCapacity(0);
  }

  /** A write stops the member, and the sync before its next start reports lost writes. */
  private static void loseWrites(SimInstance machine) {
    machine.disk().faults().fail(SimFaults.Kind.WRITE, 1);
    machine.disk().faults().fail(SimFaults.Kind.SYNC, 1);
  }

  private RecoveryResult recover(SimInstance machine) {
    final CompletableFuture<RecoveryResult> result = machine.recover();
    site.await("the recovery", result::isDone);
    return result.join();
  }

  private void assertServes(Fleet fleet) {
    final int before = fleet.acknowledgedWrites();
    site.traced(() ->
        site.await(
            "all voters, and writes",
            () -> fleet.isWhole() && fleet.acknowledgedWrites() > before + 5));
    fleet.checkWrites();
  }
}

package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.member.MemberProbe;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A sole member on simulated time and disk that stops in different ways. */
class StoppingMemberTest {
  private static final int SNAPSHOT_COUNT = 100;

  private final Random random = new Random(TestSeeds.vary(1));
  private SimDisk disk = new SimDisk();

  private LoneMember start() throws IOException {
    final LoneMember member = LoneMember.start(disk, 1, SNAPSHOT_COUNT);
    assertThat(member.running().ready()).isCompleted();
    return member;
  }

  @Test
  void aFailedSyncStopsTheMemberBeforeItAcknowledges() throws IOException {
    final LoneMember member = start();
    assertThat(member.put("a", "")).isCompleted();
    disk.faults().fail(SimFaults.Kind.SYNC, 1);
    final CompletableFuture<Outcome> unlucky = member.put("b", "");
    assertThat(error(unlucky)).isEqualTo(EtcdError.STOPPED);
    assertThat(member.failures()).hasSize(1).first().isInstanceOf(IOException.class);
    assertThat(error(member.put("c", ""))).isEqualTo(EtcdError.STOPPED);
    assertThat(error(member.get("a"))).isEqualTo(EtcdError.STOPPED);
    disk = disk.crash(random);
    member.running().kill();
    final LoneMember again = start();
    assertThat(again.get("a").join().count()).isEqualTo(1);
    assertThat(again.get("c").join().count()).isZero();
  }

  @Test
  void closingStoresAllAppliedEntries() throws IOException {
    final LoneMember member = start();
    for (int i = 0; i < 200; i++) {
      assertThat(member.put("k" + i, "")).isCompleted();
    }
    final MemberProbe probe = new MemberProbe(member.running());
    while (probe.committedIndex() == probe.appliedIndex()) {
      assertThat(member.put("more", "")).isCompleted(); // Until the store lags behind the log.
    }
    final long applied = probe.appliedIndex();
    member.running().close();
    assertThat(error(member.put("late", ""))).isEqualTo(EtcdError.STOPPED);
    disk = disk.crash(random);
    final SimDisk left = disk.kill();
    assertThat(MemberProbe.onDisk(left, LoneMember.DIRECTORY).applied()).isEqualTo(applied);
    assertThat(start().get("k199").join().count()).isEqualTo(1);
    assertThat(member.failures()).isEmpty();
  }

  /** The sync takes longer than the shutdown waits for the disk thread. */
  @Test
  void closingDuringASyncLeavesTheLogToTheDiskThread() throws IOException {
    for (boolean isKilled : new boolean[] {false, true}) {
      disk = new SimDisk();
      final LoneMember member = start();
      assertThat(member.put("a", "")).isCompleted();
      disk.faults()
          .setHook((kind, path) -> {
            if (kind == SimFaults.Kind.SYNC && path.toString().contains("wal")) {
              disk.faults().setHook(null);
              if (isKilled) {
                member.running().kill();
              } else {
                member.running().close();
              }
            }
          });
      assertThat(error(member.put("b", ""))).isEqualTo(EtcdError.STOPPED);
      assertThatThrownBy(this::start)
          .as("the directory stays locked")
          .isInstanceOf(IOException.class);
      disk = disk.kill();
      assertThat(start().get("a").join().count()).isEqualTo(1);
    }
  }

  @Test
  void theLogIsCompactedUpToTheStoredIndex() throws IOException {
    final LoneMember member = start();
    for (int i = 0; i < 500; i++) {
      assertThat(member.put("k" + i, "")).isCompleted();
    }
    member.run(1000);
    disk = disk.kill();
    member.running().kill();
    final MemberProbe.OnDisk left = MemberProbe.onDisk(disk, LoneMember.DIRECTORY);
    assertThat(left.logBase()).isGreaterThan(300);
    assertThat(left.logLast() - left.logBase()).isBetween(10L, 200L);
  }

  /** Otherwise the apply thread would have to sync all of it when it seals a segment. */
  @Test
  void theStoreIsSyncedAfterManyWritesWithoutALogCompaction() throws IOException {
    final LoneMember member = start();
    final int[] syncs = new int[1];
    disk.faults()
        .setHook((kind, path) ->
            syncs[0] += kind == SimFaults.Kind.SYNC && path.toString().endsWith(".seg") ? 1 : 0);
    final String value = "v".repeat(1 << 20);
    for (int i = 0; i < 10; i++) {
      assertThat(member.put("k" + i, value)).isCompleted();
    }
    member.run(1000);
    assertThat(syncs[0]).isEqualTo(1);
  }

  @Test
  void twoMembersCannotShareADirectory() throws IOException {
    start();
    assertThatThrownBy(this::start).isInstanceOf(IOException.class).hasMessageContaining("/data");
  }

  @Test
  void anExistingClusterIsNotFoundedAgain() {
    assertThatThrownBy(() -> LoneMember.startExisting(disk))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("/data");
  }

  private static EtcdError error(CompletableFuture<?> refused) {
    assertThat(refused).isCompletedExceptionally();
    return Scenario.refusalOf(refused);
  }
}

package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.backup.SnapshotContent;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.mvcc.Revision;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotFolderTest {
  private static final long HOUR = 3_600_000;
  private static final Path PATH = Path.of("/snapshots");
  private static final String RELEASED = "snapshot-19700101T000001Z.db";
  private static final String UNNAMED = "snapshot-19700101T000002Z-0000000000000007.db";
  private static final String SHOP = "snapshot-19700101T000003Z-0000000000000007-shop.db";
  private static final String BILLING = "snapshot-19700101T000004Z-0000000000000008-billing.db";

  private final SimDisk disk = new SimDisk();

  @BeforeEach
  void fill() throws IOException {
    disk.createDirectories(PATH);
    for (String name : List.of(RELEASED, UNNAMED, SHOP, BILLING, SHOP + ".part", "notes.db")) {
      disk.create(PATH.resolve(name)).close();
    }
  }

  private SnapshotFolder folder(String clusterName) {
    return new SnapshotFolder(disk, PATH, clusterName, true);
  }

  @Test
  void aClusterOwnsTheFilesWithItsId() throws IOException {
    assertThat(folder("shop").name(7, 3000)).isEqualTo(SHOP);
    assertThat(folder("shop").filesOf(7, "")).containsExactly(UNNAMED, SHOP);
    assertThat(folder("shop").filesOf(7, ".part")).containsExactly(SHOP + ".part");
    assertThat(folder("shop").filesOf(9, "")).isEmpty();
  }

  @Test
  void noClusterStartsFromTheFileOfAnotherName() throws IOException {
    assertThat(folder("shop").predecessors()).containsExactly(SHOP);
    assertThat(folder("").predecessors()).containsExactly(UNNAMED, RELEASED);
    assertThat(folder("new").predecessors()).isEmpty();
  }

  @Test
  void damagedFilesAreNoReasonToStartEmpty() throws IOException {
    assertThatThrownBy(folder("shop")::newestIntact).hasMessageContaining("no file is intact");
    assertThat(new SnapshotFolder(disk, Path.of("/absent"), "", true).newestIntact()).isEmpty();
  }

  /** The first file was written while the leader's clock was two hours ahead. */
  @Test
  void aClusterStartsFromTheGreatestRevisionOfItsPredecessor() throws IOException {
    write(7, 2 * HOUR, 300);
    write(7, 1_000, 400);
    String newest = write(7, 2_000, 500);

    assertThat(folder("app").newestIntact()).contains(newest);
  }

  @Test
  void aStaleFileFromTheFutureDoesNotHideALaterCluster() throws IOException {
    write(7, 2 * HOUR, 300);
    write(7, 1_000, 400);
    String ofLater = write(8, HOUR, 5);

    assertThat(folder("app").newestIntact()).contains(ofLater);
  }

  @Test
  void aDamagedFileIsSkipped() throws IOException {
    String intact = write(7, 1_000, 400);
    disk.create(PATH.resolve(folder("app").name(7, 2_000))).close();

    assertThat(folder("app").newestIntact()).contains(intact);
  }

  @Test
  void theFilesWithTheLeastRevisionsAreDeleted() throws IOException {
    write(9, 2 * HOUR, 10);
    write(9, 3 * HOUR, 20);
    String second = write(9, 1_000, 30);
    String latest = write(9, 2_000, 40);

    folder("app").prune(9, 2, latest);

    assertThat(folder("app").filesOf(9, "")).containsExactly(second, latest);
  }

  @Test
  void aRecentFileThatCannotBeReadForAWhileIsKept() throws IOException {
    write(9, 1_000, 10);
    String second = write(9, 2_000, 20);
    String latest = write(9, 3_000, 30);

    disk.faults().fail(SimFaults.Kind.OPEN, 2);
    folder("app").prune(9, 2, latest);

    assertThat(folder("app").filesOf(9, "")).contains(second, latest);
  }

  @Test
  void aDamagedFileIsDeletedOnceEnoughLaterOnesExist() throws IOException {
    disk.create(PATH.resolve(folder("app").name(9, 1_000))).close();
    String second = write(9, 2_000, 20);
    String latest = write(9, 3_000, 30);

    folder("app").prune(9, 2, latest);

    assertThat(folder("app").filesOf(9, "")).containsExactly(second, latest);
  }

  @Test
  void aCompactionCountsIfItHasRemovedTheLastChange() throws IOException {
    String compacted = write(7, 1_000, 10, 500);
    write(7, 2 * HOUR, 400);

    assertThat(folder("app").newestIntact()).contains(compacted);
  }

  @Test
  void aWarningNamesAnIgnoredFileAndANameThatWorks() throws IOException {
    disk.rename(PATH.resolve(write(7, 1_000, 10)), PATH.resolve("backup.db"));
    disk.createDirectories(PATH.resolve("lost+found"));
    String needed = "snapshot-19700101T000000Z-0000000000000000-app.db";
    List<String> lines = new ArrayList<>();
    ServerLog.Sink before = ServerLog.copyTo((level, line, cause) -> lines.add(level + line));
    try {
      new OriginSearch(
              Optional.of(folder("app")), new SimClock(new SimEvents(), 0, 1), Runnable::run)
          .announce(new Origin(5, ""));
    } finally {
      ServerLog.copyTo(before);
    }

    assertThat(lines)
        .singleElement()
        .asString()
        .contains("WARN", "backup.db", UNNAMED, needed)
        .doesNotContain("lost+found", ".part");
    disk.rename(PATH.resolve("backup.db"), PATH.resolve(needed));
    assertThat(folder("app").newestIntact()).contains(needed);
  }

  @Test
  void aFounderThatLacksTheFileNamesTheRemedies() throws IOException {
    String name = write(7, 1_000, 10);
    MemberInfo self = new MemberInfo(1, "a", List.of("http://a:1"), List.of(), false);
    BootstrapConfig cluster = new BootstrapConfig(9, List.of(self), new Origin(50, name));
    disk.createDirectories(Path.of("/data"));
    InstanceFiles files = new InstanceFiles(disk, Path.of("/data"), null, FileSizes.DEFAULT);
    SnapshotFolder unshared = new SnapshotFolder(disk, Path.of("/own"), "app", true);

    for (Optional<SnapshotFolder> own :
        List.of(Optional.of(unshared), Optional.<SnapshotFolder>empty())) {
      assertThatThrownBy(() -> files.createMember(1, cluster, own))
          .hasMessageContainingAll(name, "share the folder", "--restore-snapshot to false");
    }
    files.createMember(1, cluster, Optional.of(folder("app")));
  }

  @Test
  void anEmptyStartBesideFilesWarnsUnlessRestoringIsOff() {
    List<String> lines = new ArrayList<>();
    ServerLog.Sink before = ServerLog.copyTo((level, line, cause) -> lines.add(line));
    try {
      for (boolean isRestored : List.of(true, false)) {
        SnapshotFolder folder = new SnapshotFolder(disk, PATH, "shop", isRestored);
        new OriginSearch(Optional.of(folder), new SimClock(new SimEvents(), 0, 1), Runnable::run)
            .announce(new Origin(5, ""));
      }
    } finally {
      ServerLog.copyTo(before);
    }

    assertThat(lines)
        .filteredOn(line -> line.contains("starts empty"))
        .singleElement()
        .asString()
        .contains(SHOP, "share the folder");
  }

  private String write(long clusterId, long millis, int revision) throws IOException {
    return write(clusterId, millis, revision, 0);
  }

  /** Writes a file with one change for each revision up to the given one. */
  private String write(long clusterId, long millis, int revision, long compacted)
      throws IOException {
    HeapEngine engine = new HeapEngine();
    for (int main = 2; main <= revision; main++) {
      KeyValue change =
          KeyValue.newBuilder()
              .setKey(ByteString.copyFromUtf8("key"))
              .setCreateRevision(2)
              .setModRevision(main)
              .setVersion(main - 1)
              .build();
      engine.append(new Revision(main, 0), false, change);
    }
    if (compacted > 0) {
      engine.putState(
          "meta",
          ByteString.copyFromUtf8("compactRevision"),
          ByteString.copyFrom(Longs.toByteArray(compacted)));
    }
    engine.commit(LogPosition.ZERO);
    String name = folder("app").name(clusterId, millis);
    try (Engine.View view = engine.view();
        DiskFile file = disk.create(PATH.resolve(name))) {
      Housekeeping.copy(new SnapshotContent(view), file);
    }
    return name;
  }
}

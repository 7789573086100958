package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotFolderTest {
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
}

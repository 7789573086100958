package io.cornerstone.server.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.Disk;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Restores into a directory that is a mounted volume. */
class RestoredDirectoryTest {
  private static final Path VOLUME = Path.of("/mnt/volume");
  private static final InitialCluster ALONE =
      InitialCluster.of("a", Map.of("a", List.of("http://a:1")), "token");

  @Test
  void changesOnlyTheContentOfTheVolume() throws IOException {
    final SimDisk disk = volume();
    disk.faults()
        .setHook((kind, path) -> {
          final boolean isInside = path.startsWith(VOLUME) && !path.equals(VOLUME);
          if (kind.isChange() && kind != SimFaults.Kind.SYNC_DIRECTORY && !isInside) {
            throw new IOException("read-only file system: " + path);
          }
        });

    restore(disk);

    assertThat(disk.crash(new Random(TestSeeds.vary(1))).list(VOLUME))
        .containsExactly("lost+found", "member");
    assertThatThrownBy(() -> restore(disk)).hasMessageContaining("is not empty");
  }

  @Test
  void aCrashLeavesAWholeMemberOrAVolumeThatCanBeRestoredAgain() throws IOException {
    final SimDisk whole = volume();
    restore(whole);
    for (int allowed = 0; allowed < whole.faults().changes(); allowed++) {
      final SimDisk broken = volume();
      broken.faults().stopAfter(allowed);
      assertThatThrownBy(() -> restore(broken))
          .isInstanceOfAny(IOException.class, UncheckedIOException.class);
      final SimDisk disk = broken.crash(new Random(TestSeeds.vary(allowed)));
      if (!disk.exists(VOLUME.resolve("member"))) {
        restore(disk);
      }
      try (DataDirectory directory = DataDirectory.lock(disk, VOLUME, FileSizes.DEFAULT)) {
        assertThat(directory.open().identity()).isEqualTo(ALONE.identity());
      }
    }
  }

  private static SimDisk volume() throws IOException {
    final SimDisk disk = new SimDisk();
    disk.createDirectories(VOLUME.resolve("lost+found"));
    return disk.kill();
  }

  private static void restore(Disk disk) throws IOException {
    DataDirectory.restore(disk, VOLUME, ALONE, engine -> {});
  }
}

package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a new cluster does with the snapshot files of an earlier one. */
class SnapshotFolderIT extends RunningInstances {
  private static final ServerConfig CONFIG = ServerConfig.DEFAULT.withRaft(FAST);
  private static final Duration RARELY = Duration.ofDays(1);

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"shop, , 1", "shop, false, 0", "'', true, 1", "'', false, 0"})
  void aClusterRestoresIfItHasANameOrChoosesTo(String name, String choice, int keys)
      throws IOException {
    final JoinConfig named = name.isEmpty() ? join(1) : join(1).withClusterName(name);
    final JoinConfig join =
        choice == null ? named : named.withRestoresSnapshot(Boolean.parseBoolean(choice));
    final Path folder = directory.resolve("snapshots");
    writeSnapshot(join, folder);

    final Instance fresh = add(join.withSnapshots(folder, RARELY), CONFIG, new HookedDisk());

    assertThat(count(fresh, "before")).isEqualTo(keys);
  }

  @Test
  void aClusterWithoutANameMustChoose() {
    assertThatThrownBy(
            () -> InstanceRun.start(join(1).withSnapshots(directory, RARELY), CONFIG).kill())
        .isInstanceOf(ServerStartException.class)
        .hasMessageContainingAll("JoinConfig.withClusterName", "JoinConfig.withRestoresSnapshot");
  }

  /** Runs a cluster of one until it has written a file with the key "before", and kills it. */
  private void writeSnapshot(JoinConfig join, Path folder) throws IOException {
    Files.createDirectory(folder);
    final Instance old =
        add(join.withSnapshots(folder, Duration.ofSeconds(1)), CONFIG, new HookedDisk());
    put(old, "before");
    final List<Path> earlier = files(folder);
    Waits.until(
        "a file that began after the write",
        DEADLINE,
        () -> files(folder).stream().filter(file -> !earlier.contains(file)).count() > 1);
    old.run().kill();
  }

  private static List<Path> files(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".db")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.cornerstone.server.boot.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.ServerStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoryTest {
  @Test
  void aFailureNamesThePlaceAndTheRemedies(@TempDir Path directory) throws IOException {
    final Path unwritable = Files.createFile(directory.resolve("tmp")); // Also for root.

    assertThatThrownBy(() -> TemporaryDirectory.createIn(unwritable))
        .isInstanceOf(ServerStartException.class)
        .hasMessageEndingWith("set a data directory, or mount a writable volume at " + unwritable);
  }
}

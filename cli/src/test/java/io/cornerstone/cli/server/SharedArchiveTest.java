package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedArchiveTest {
  @Test
  void aLockWithoutAProcessIdIsHeldOnlyWhileItIsNew(@TempDir Path dir) throws IOException {
    Path lock = Files.createFile(dir.resolve("lock"));
    assertThat(SharedArchive.isHeld(lock)).isTrue();

    Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
    assertThat(SharedArchive.isHeld(lock)).isFalse();
  }
}

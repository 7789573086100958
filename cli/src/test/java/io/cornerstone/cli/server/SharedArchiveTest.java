package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedArchiveTest {
  @Test
  void isNotCreatedUnderASmallMemoryLimit(@TempDir Path dir) {
    SharedArchive archive = new SharedArchive(dir.resolve("cornerstone-1"), () -> 256L << 20);
    assertThatThrownBy(() -> archive.make(List.of(), 512L << 20))
        .hasMessage("it needs 512 MiB of memory, and the limit is 256 MiB");
    assertThat(dir).isEmptyDirectory();
  }

  /** In a container, each start has the process id of the killed process that left the lock. */
  @Test
  void anOldLockIsNotHeldAlthoughItsProcessIdIsInUse(@TempDir Path dir) throws IOException {
    Path lock = Files.writeString(dir.resolve("lock"), "" + ProcessHandle.current().pid());
    assertThat(SharedArchive.isHeld(lock)).isTrue();

    Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
    assertThat(SharedArchive.isHeld(lock)).isFalse();
  }

  @Test
  void aLockWithoutAProcessIdIsHeldOnlyWhileItIsNew(@TempDir Path dir) throws IOException {
    Path lock = Files.createFile(dir.resolve("lock"));
    assertThat(SharedArchive.isHeld(lock)).isTrue();

    Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
    assertThat(SharedArchive.isHeld(lock)).isFalse();
  }
}

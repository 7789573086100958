package io.cornerstone.server.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LentDiskTest {
  private static final Path LOCK = Path.of("/lock");

  private final SimDisk disk = new SimDisk();
  private final LentDisk lent = new LentDisk(disk);

  @Test
  void aLockIsReleasedOnlyWhenTheLastOperationHasReturned() throws Exception {
    var _ = lent.lock(LOCK);
    final DiskFile file = lent.create(Path.of("/file"));
    disk.faults()
        .setHook((kind, path) -> {
          if (kind == SimFaults.Kind.SYNC) {
            lent.close();
            assertThatThrownBy(() -> disk.lock(LOCK)).isInstanceOf(IOException.class);
          }
        });

    file.sync();

    disk.lock(LOCK).close();
    assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 0)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> lent.delete(Path.of("/file"))).isInstanceOf(IOException.class);
    assertThat(disk.exists(Path.of("/file"))).isTrue();
  }
}

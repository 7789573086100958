package io.cornerstone.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.FreePorts;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceRunIT {
  @Test
  void aStopThatLacksHeapIsRepeatedUntilPortAndDirectoryAreFree(@TempDir Path dataDir) {
    final JoinConfig join = JoinConfig.of("127.0.0.1:" + FreePorts.one()).withVoters(1);
    final ServerConfig config =
        ServerConfig.DEFAULT.withStorage(ServerConfig.DEFAULT.storage().withDataDir(dataDir));
    final InstanceRun run = InstanceRun.start(join, config);
    Waits.get(run.ready(), Duration.ofMinutes(1));
    final AtomicInteger attempts = new AtomicInteger();
    final CompletableFuture<Void> closed = new CompletableFuture<>();
    run.resources()
        .push(
            () -> {
              if (attempts.incrementAndGet() == 1) {
                throw new OutOfMemoryError("on purpose");
              }
              closed.complete(null);
            });

    run.taskFailed("any", new OutOfMemoryError("on purpose"));

    assertThat(closed).succeedsWithin(Duration.ofSeconds(30));
    run.close();
    assertThat(run.obstacle()).isEqualTo("the instance has stopped");
    InstanceRun.start(join, config).kill();
  }
}

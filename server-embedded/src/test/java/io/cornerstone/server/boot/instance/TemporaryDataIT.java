package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.Invariant;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances without a data directory, whose files are not synced. */
class TemporaryDataIT extends RunningInstances {
  private static final ServerConfig TEMPORARY = ServerConfig.DEFAULT.withRaft(FAST);
  private static final HookedDisk.Hook FAILS =
      (operation, path) -> {
        throw new IOException("No space left on device");
      };

  @TempDir private Path directory;

  private interface Fault {
    void strike(Instance victim) throws IOException;
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "data", "log"})
  void onlyADirectoryThatIsSetBringsSyncs(String set) {
    final StorageConfig storage =
        switch (set) {
          case "data" -> StorageConfig.DEFAULT.withDataDir(directory);
          case "log" -> StorageConfig.DEFAULT.withWalDir(directory);
          default -> StorageConfig.DEFAULT;
        };
    final List<Path> synced = new CopyOnWriteArrayList<>();
    final HookedDisk disk = new HookedDisk();
    disk.set((operation, path) -> {
      if (operation.startsWith("sync") || operation.equals("createDirectories")) {
        synced.add(path);
      }
    });

    put(add(join(1), TEMPORARY.withStorage(storage), disk), "key");

    assertThat(synced.isEmpty()).as("no syncs among %s", synced).isEqualTo(set.equals("none"));
  }

  @Test
  void aWriteThatHasFailedUnseenIsFoundBeforeARestart() throws IOException {
    assertNewIdAfter(victim -> {
      victim.disk().once("sync", ".wal", FAILS);
      restart(victim);
    });
  }

  @Test
  void aLogWithoutItsEndIsNotUsedAgain() throws IOException {
    assertNewIdAfter(victim -> {
      final Path log = victim.run().dataDir().resolve("member/wal");
      Files.deleteIfExists(victim.run().dataDir().resolve("instance"));
      victim.run().parts().resources().push(() -> cutLastByte(log));
      restart(victim);
    });
  }

  private static void cutLastByte(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory);
        FileChannel file =
            FileChannel.open(files.findFirst().orElseThrow(), StandardOpenOption.WRITE)) {
      file.truncate(file.size() - 1);
    }
  }

  @Test
  void aDirectoryThatACleanerHasDeletedBringsANewId() throws IOException {
    assertNewIdAfter(victim -> {
      new FileDisk().delete(victim.run().dataDir());
      restart(victim);
    });
  }

  @Test
  void aLackOfFileDescriptorsCostsNoData() {
    start(1, join(1), i -> TEMPORARY);
    final Instance only = all.get(0);
    put(only, "before");
    final CompletableFuture<Void> hasFailed = new CompletableFuture<>();
    only.disk()
        .once(
            "open",
            "store",
            (operation, path) -> {
              hasFailed.complete(null);
              throw new FileSystemException(path.toString(), null, "Too many open files");
            });

    restart(only);
    get(hasFailed);

    put(only, "after");
    assertThat(count(only, "before")).isOne();
  }

  @Test
  void theOnlyVoterWaitsForRoomAndStaysAlive() throws IOException {
    final URI probes = URI.create("http://127.0.0.1:" + ports.get(3));
    start(
        1,
        join(1),
        i -> TEMPORARY.withListeners(ListenerConfig.DEFAULT.withMetricsUrls(List.of(probes))));
    final Instance only = all.get(0);
    put(only, "before");
    final CompletableFuture<Void> isWaiting = new CompletableFuture<>();
    only.disk()
        .set((operation, path) -> {
          if (path.endsWith("instance.probe")) {
            isWaiting.complete(null);
          }
          if (operation.equals("write")) {
            FAILS.before(operation, path);
          }
        });

    var _ = only.client().kv().put("key", "value");
    get(CompletableFuture.anyOf(isWaiting, only.run().stopped()));
    try (InputStream answer = probes.resolve("/livez").toURL().openStream()) {
      assertThat(answer).hasContent("ok");
    }
    only.disk().set((operation, path) -> {});

    put(only, "after");
    assertThat(count(only, "before")).isOne();
  }

  /** Recipes wait through an outage, but give up after a refusal. */
  @Test
  void aStandbySeesAnOutageWhileTheVotersWaitForRoom() {
    start(1, join(1), i -> TEMPORARY);
    start(1, join(1), i -> TEMPORARY);
    final Instance standby = all.get(1);
    put(standby, "before");
    all.get(0)
        .disk()
        .set((operation, path) -> {
          if (operation.equals("write")) {
            FAILS.before(operation, path);
          }
        });

    final ClientConfig hasty = ClientConfig.DEFAULT.withCallTimeout(Duration.ofMillis(500));
    try (Client client = standby.run().newClient(hasty)) {
      Waits.until(
          "the report of an outage",
          DEADLINE,
          () ->
              get(client.kv().put("key", "value").handle((done, failure) -> failure))
                      instanceof EtcdException e
                  && e.code() == StatusCode.UNAVAILABLE
                  && e.toString().contains("the member of this instance does not serve"));
    }
  }

  @Test
  void theOnlyVoterFoundsNoNewClusterWhenItsDirectoryIsGone() throws IOException {
    start(1, join(1), i -> TEMPORARY);
    final Instance only = all.get(0);
    new FileDisk().delete(only.run().dataDir());

    restart(only);

    assertThat(only.run().stopped())
        .failsWithin(Duration.ofSeconds(20))
        .withThrowableOfType(ExecutionException.class);
  }

  @Test
  void aViolatedInvariantCostsNoData() {
    start(1, join(1), i -> TEMPORARY);
    final Instance only = all.get(0);
    put(only, "before");
    only.disk().once("write", ".wal", (operation, path) -> Invariant.check(false, "on purpose"));

    Waits.until(
        "a write or the end",
        DEADLINE,
        () -> only.run().stopped().isDone() || succeeds(only.client().kv().put("after", "value")));

    assertThat(only.run().stopped()).isNotDone();
    assertThat(count(only, "before")).isOne();
  }

  private static void restart(Instance instance) {
    instance.run().parts().taskFailed("any", new OutOfMemoryError("on purpose"));
  }

  private void assertNewIdAfter(Fault fault) throws IOException {
    start(3, join(3), i -> TEMPORARY);
    final Instance victim = all.get(0);
    put(victim, "before");
    final Map<String, Long> before = voters(victim);
    assertThat(before).hasSize(3);

    fault.strike(victim);

    Waits.until(
        "the new id",
        DEADLINE,
        () -> {
          final Map<String, Long> now = voters(all.get(1));
          return now.keySet().equals(before.keySet()) && !before.containsValue(now.get("m0"));
        });
    Waits.until("readiness", DEADLINE, () -> victim.run().obstacle().isEmpty());
    assertThat(count(victim, "before")).isOne();
    assertThat(victim.run().stopped()).isNotDone();
  }
}

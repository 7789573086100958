package io.cornerstone.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Writes one and a half quotas of small revisions, while a lock is held, and prints the longest
 * put. The quota is the default, or {@code -Dcornerstone.quota} bytes.
 */
@Tag("long")
class FullStorePauseIT {
  private static final long QUOTA =
      Long.getLong("cornerstone.quota", StorageConfig.DEFAULT.quotaBytes());
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int KEYS = 100_000;
  private static final int PUTS_PER_TXN = 100;
  private static final int TXNS_AT_ONCE = 8;
  private static final String VALUE = "v".repeat(150);

  /** With its key and its header, a revision takes a little more than this in the store. */
  private static final int REVISION_BYTES = 200;

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void aLockIsKeptWhileTheFullStoreIsCompacted() throws Exception {
    ServerConfig config =
        ServerConfig.DEFAULT.withStorage(StorageConfig.DEFAULT.withQuotaBytes(QUOTA));
    try (EmbeddedServer server = EmbeddedServer.start(config);
        Client writer = server.newClient(ClientConfig.DEFAULT.withCallTimeout(PATIENCE));
        Client holder = server.newClient();
        Coordinator coordinator = Coordinator.of(holder)) {
      server.ready().join();
      coordinator
          .lock("held")
          .run(hold -> {
            fill(writer);
            assertThat(hold.isHeld()).isTrue();
          });
      assertThat(writer.maintenance().alarms().join().alarms()).isEmpty();
    }
  }

  private static void fill(Client client) {
    long largestBytes = 0;
    long longestNanos = 0;
    int step = PUTS_PER_TXN * TXNS_AT_ONCE;
    for (long written = 0; written < QUOTA / REVISION_BYTES * 3 / 2; written += step) {
      long first = written;
      long before = System.nanoTime();
      IntStream.range(0, TXNS_AT_ONCE)
          .mapToObj(i -> putSome(client, first + (long) i * PUTS_PER_TXN))
          .toList()
          .forEach(CompletableFuture::join);
      longestNanos = Math.max(longestNanos, System.nanoTime() - before);
      largestBytes =
          Math.max(largestBytes, client.maintenance().status().join().storage().sizeBytes());
    }
    System.out.printf(
        "largest store: %d MiB; longest put, with its repeats: %d ms%n",
        largestBytes >> 20, TimeUnit.NANOSECONDS.toMillis(longestNanos));
    assertThat(largestBytes).isBetween(QUOTA / 10 * 9, QUOTA / 10 * 11);
  }

  private static CompletableFuture<?> putSome(Client client, long first) {
    List<Op> puts =
        IntStream.range(0, PUTS_PER_TXN)
            .<Op>mapToObj(i -> Op.put("orders/" + (first + i) % KEYS, VALUE))
            .toList();
    return client.txn().then(puts).commit();
  }
}

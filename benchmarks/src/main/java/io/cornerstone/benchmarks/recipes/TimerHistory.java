package io.cornerstone.benchmarks.recipes;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Makes a store old: writes and deletes the items of earlier runs, much faster than runs would. */
final class TimerHistory {
  private static final int RUNS_PER_REQUEST = 64;
  private static final int REQUESTS_IN_FLIGHT = 16;

  private TimerHistory() {}

  /** The runs were a millisecond apart, and the last one was an hour ago. */
  static void write(String endpoint, String name, int runs) {
    QueueKeys keys = new TimerKeys(name).queue();
    long end = Instant.now().minus(Duration.ofHours(1)).toEpochMilli();
    try (Client client =
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(List.of(endpoint))
                .withCallTimeout(Duration.ofMinutes(1)))) {
      Deque<CompletableFuture<?>> sent = new ArrayDeque<>();
      for (long first = end - runs; first < end; first += RUNS_PER_REQUEST) {
        List<Bytes> items = new ArrayList<>();
        for (long time = first; time < Math.min(end, first + RUNS_PER_REQUEST); time++) {
          String id = TimerKeys.itemId("earlier", time);
          items.addAll(List.of(keys.later(time, id), keys.ready(id)));
        }
        Txn puts =
            client
                .txn()
                .then(items.stream().map(key -> Op.put(key, QueueKeys.NEVER_DELIVERED)).toList());
        Txn deletions = client.txn().then(items.stream().map(Op::delete).toList());
        sent.add(puts.commit().thenCompose(done -> deletions.commit()));
        if (sent.size() == REQUESTS_IN_FLIGHT) {
          sent.remove().join();
        }
      }
      sent.forEach(CompletableFuture::join);
      // Real runs raise the floor. Without it, each of the first 16 runs would scan all history.
      client.kv().put(keys.floor(), keys.ready(TimerKeys.itemId("earlier", end))).join();
    }
  }
}

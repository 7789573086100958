package io.cornerstone.recipes.prefetch;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;

/** Watches how many items each claim of a queue takes, from the start of the store. */
final class ClaimSizes {
  private final Map<Long, Integer> byRevision = new ConcurrentSkipListMap<>();
  private final Semaphore items = new Semaphore(0);

  ClaimSizes(Client client, QueueKeys queue) {
    var _ =
        client
            .watch()
            .range(queue.allTaken())
            .from(1)
            .withoutDeletes()
            .listen(put -> {
              byRevision.merge(put.modRevision(), 1, Integer::sum);
              items.release();
            });
  }

  /** Blocks a real thread until the watcher has seen so many items. */
  void awaitItems(int count) throws InterruptedException {
    items.acquire(count);
  }

  List<Integer> all() {
    return List.copyOf(byRevision.values());
  }

  /** The number of claims that have taken more than 32 items. */
  long large() {
    return all().stream().filter(size -> size > 32).count();
  }

  int largest() {
    return all().stream().mapToInt(Integer::intValue).max().orElse(0);
  }
}

package io.cornerstone.manual;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.ResyncOptions;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.Watcher;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The code of {@code docs/reference/client-watch.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ClientWatchPage extends Surroundings {
  void example1() throws Exception {
    Watcher watcher = client.watch().prefix("config/").listen(event -> reload(event));
    watcher.created().join();
  }

  abstract long loadCheckpoint();

  abstract void storeCheckpoint(long revision);

  void checkpoint() {
    Watcher watcher =
        client.watch().prefix("config/").from(loadCheckpoint()).listen(event -> reload(event));
    // Later, outside the listener:
    watcher.close();
    watcher.ended().join();
    storeCheckpoint(watcher.nextRevision());
  }

  void example2() throws Exception {
    Map<Bytes, Bytes> config = new ConcurrentHashMap<>();
    GetResult now = client.kv().get(KeyRange.prefix("config/")).join();
    List<Bytes> keys = now.kvs().stream().map(KeyValue::key).toList();
    now.kvs().forEach(kv -> config.put(kv.key(), kv.value()));
    client
        .watch()
        .prefix("config/")
        .from(now.revision() + 1)
        .resyncAfterCompaction(ResyncOptions.DEFAULT.withKnownKeys(keys))
        .listen(event -> {
          switch (event) {
            case WatchEvent.Put put -> config.put(put.key(), put.kv().value());
            case WatchEvent.Delete delete -> config.remove(delete.key());
          }
        })
        .created()
        .join();
  }
}

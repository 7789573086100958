package io.cornerstone.manual;

import io.cornerstone.client.Client;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheEntry;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import java.util.Optional;

/** The code in the Javadoc of packages that no page of the manual shows. */
@SuppressWarnings("UnusedVariable")
abstract class PackageExamples extends Surroundings {
  void client() {
    try (Client client = Client.connect("http://127.0.0.1:2379")) {
      client.kv().put("settings/color", "red").join();
      Optional<KeyValue> color = client.kv().get("settings/color").join().first();
    }
  }

  void cache() {
    try (Cache<Long> limits = Cache.open(client, "limits/", Codec.DECIMAL)) {
      limits.listen(changes -> reload());
      limits.ready().join();
      Optional<CacheEntry<Long>> local = limits.get("limits/requests");
    }
  }

  void stm() throws InterruptedException {
    StmKey<Long> visits = StmKey.of("visits", Codec.DECIMAL);
    long count =
        Stm.of(client)
            .call(tx -> {
              long next = tx.get(visits).orElse(0L) + 1;
              tx.put(visits, next);
              return next;
            });
  }
}

package io.cornerstone.manual;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/** The code of {@code docs/reference/client-keys.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ClientKeysPage extends Surroundings {
  void example1() throws Exception {
    try (Client client = Client.connect("http://127.0.0.1:2379")) {
      long revision = client.kv().put("settings/color", "red").join().revision();
      Optional<KeyValue> color = client.kv().get("settings/color").join().first();
      List<KeyValue> all = client.kv().get(KeyRange.prefix("settings/")).join().kvs();
      client.kv().delete("settings/color").join();
    }
  }

  void example2() throws Exception {
    TxnResult result =
        client
            .txn()
            .when(Compare.modRevision("settings/color", Relation.EQUAL, revision))
            .then(Op.put("settings/color", "green"))
            .otherwise(Op.get("settings/color"))
            .commit()
            .join();
    if (!result.succeeded()) {
      Optional<KeyValue> current = result.get(0).first();
    }
  }

  void manyKeys() throws Exception {
    client.kv().putAll(Map.of("settings/color", "red", "settings/border", "blue")).join();

    try (Stream<String> lines = Files.lines(Path.of("users.txt"))) {
      Stream<Map.Entry<Bytes, Bytes>> users =
          lines.map(name -> Map.entry(Bytes.of("users/" + name), Bytes.of("active")));
      client.kv().putAll(users::iterator).join();
    }
  }

  void export(Flow.Subscriber<KeyValue> exporter) {
    client
        .kv()
        .scan(KeyRange.prefix("users/"), ScanOptions.DEFAULT.withResumeAfterCompaction())
        .subscribe(exporter);
  }

  void composed() {
    CompletableFuture<PutResult> copied =
        client
            .kv()
            .get("settings/color")
            .thenApply(found -> found.first().map(kv -> kv.value().utf8()).orElse("white"))
            .thenCompose(value -> client.kv().put("settings/border", value));
  }
}

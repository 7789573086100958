package shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.util.List;

/** An application that uses jetcd, and nothing of Cornerstone. */
final class Stock {
  private Stock() {}

  static Client connect(List<String> endpoints) {
    return Client.builder().endpoints(endpoints.toArray(new String[0])).build();
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  static void put(Client client, String key, String value) throws Exception {
    client.getKVClient().put(bytes(key), bytes(value)).get(30, SECONDS);
  }

  static long count(Client client, String key) throws Exception {
    return client.getKVClient().get(bytes(key)).get(30, SECONDS).getCount();
  }
}

package demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.cornerstone.client.Client;
import io.cornerstone.server.EmbeddedServer;
import io.etcd.jetcd.ByteSequence;

/** Uses jetcd and Cornerstone's client on one server, as a migration does. */
public final class WithJetcd {
  private WithJetcd() {}

  public static void main(String[] arguments) throws Exception {
    try (EmbeddedServer server = Host.start();
        Client client = Client.connect(server.clientUrls().get(0).toString());
        var jetcd = io.etcd.jetcd.Client.builder().endpoints(server.clientUrls()).build()) {
      Locking.lock(client);
      ByteSequence key = ByteSequence.from("key", UTF_8);
      jetcd.getKVClient().put(key, key).get(60, SECONDS);
      long count = jetcd.getKVClient().get(key).get(60, SECONDS).getCount();
      Locking.check(count == 1, "jetcd does not find its key");
    }
    System.exit(0); // The threads of jetcd would keep the JVM running.
  }
}

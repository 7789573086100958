package io.cornerstone.manual;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import java.nio.file.Path;

/** The code of {@code docs/reference/client-connection.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ClientConnectionPage {
  void example() {
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints("https://a:2379", "https://b:2379", "https://c:2379")
            .withTls(TlsFiles.DEFAULT.withTrustedCa(Path.of("ca.pem")))
            .withCredentials(new Credentials("shop", System.getenv("ETCD_PASSWORD")));
    Client client = Client.connect(config);
  }
}

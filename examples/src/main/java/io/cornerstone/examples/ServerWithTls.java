package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Shows a server with TLS that creates its own certificate, and a client that trusts this
 * certificate. With a certificate of your own, use {@link TlsConfig#withCertificate(Path, Path)}.
 */
final class ServerWithTls {
  private static final Duration YEAR = Duration.ofDays(365);

  /** Uses a temporary directory. */
  void main() throws IOException {
    run(Files.createTempDirectory("cornerstone-tls"), System.out);
  }

  static void run(Path dataDir, PrintStream out) {
    List<URI> urls = List.of(URI.create("https://127.0.0.1:0"));
    ServerConfig config =
        ServerConfig.singleMember(dataDir)
            .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls))
            .withClientTls(TlsConfig.DEFAULT.withSelfSignedCertificate(YEAR));
    try (EmbeddedServer server = EmbeddedServer.start(config)) {
      server.ready().join();
      URI endpoint = server.clientUrls().getFirst();
      ClientConfig trusting =
          ClientConfig.DEFAULT
              .withEndpoints(List.of(endpoint.toString()))
              .withTls(TlsFiles.DEFAULT.withTrustedCa(dataDir.resolve("fixtures/client/cert.pem")));
      try (Client client = Client.connect(trusting)) {
        client.kv().put("greeting", "hello").join();
        out.println(
            "read by TLS: " + client.kv().get("greeting").join().kvs().get(0).value().utf8());
      }
      out.println("the endpoint uses " + endpoint.getScheme());
    }
  }
}

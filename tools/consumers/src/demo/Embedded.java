package demo;

import static demo.Locking.check;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Uses each part of an embedded server that rests on a library: TCP, TLS, Unix sockets, JSON. */
public final class Embedded {
  private Embedded() {}

  public static void main(String[] arguments) throws IOException {
    Path directory = Files.createTempDirectory("demo");
    try (EmbeddedServer server = EmbeddedServer.start(config(directory))) {
      server.ready().join();
      for (URI url : server.clientUrls()) {
        ClientConfig config = ClientConfig.DEFAULT.withEndpoints(List.of(url.toString()));
        if (url.getScheme().equals("https")) {
          Path certificate = directory.resolve("data/fixtures/client/cert.pem");
          config = config.withTls(TlsFiles.DEFAULT.withTrustedCa(certificate));
        }
        try (Client client = Client.connect(config)) {
          Locking.lock(client);
          Watching.fanOut(client);
        }
      }
      URI url = server.clientUrls().get(0);
      expect(url.resolve("/v3/kv/put"), "{\"key\":\"YQ==\",\"value\":\"Yg==\"}", "revision");
      expect(url.resolve("/v3/kv/range"), "{\"key\":\"YQ==\"}", "\"value\":\"Yg==\"");
      expect(url.resolve("/v3/kv/range"), "{key:'YQ=='}", "invalid JSON");
      String deep = "{\"a\":" + "[".repeat(20_000) + "]".repeat(20_000) + "}";
      expect(url.resolve("/v3/kv/range"), deep, "invalid JSON");
      expect(url.resolve("/v3/auth/user/add"), "{\"name\":\"a\",\"password\":\"b\"}", "header");
      expect(url.resolve("/metrics"), "", "# TYPE etcd_disk_wal_write_bytes_total gauge");
    }
  }

  private static ServerConfig config(Path directory) {
    List<URI> urls =
        List.of(
            URI.create("http://127.0.0.1:0"),
            URI.create("https://127.0.0.1:0"),
            URI.create("unix://" + directory.resolve("socket")));
    return ServerConfig.singleMember(directory.resolve("data"))
        .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls))
        .withClientTls(TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1)))
        .withAccess(AccessConfig.DEFAULT.withBcryptCost(4));
  }

  /** Sends a POST, or a GET if the body is empty. */
  private static void expect(URI url, String body, String part) throws IOException {
    HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection();
    if (!body.isEmpty()) {
      http.setDoOutput(true);
      http.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
    }
    boolean isOk = http.getResponseCode() == HttpURLConnection.HTTP_OK;
    try (InputStream in = isOk ? http.getInputStream() : http.getErrorStream()) {
      String response = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      check(response.contains(part), url + " answered " + response);
    } finally {
      http.disconnect();
    }
  }
}

package io.cornerstone.cli.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.SrvRecord;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client that finds its first member by an SRV record, and then adopts the member list. */
@Timeout(120)
class SrvMemberSyncIT {
  @Test
  void anEncryptedRecordNeverLeadsToAPlainPort(@TempDir Path directory) throws Exception {
    TestAuthority authority = new TestAuthority();
    Path certificate = directory.resolve("s.crt");
    Path key = directory.resolve("s.key");
    TestAuthority.write(certificate, key, authority.issue("s", "localhost", "127.0.0.1"));
    Path ca = Files.writeString(directory.resolve("ca.pem"), Pem.text(authority.certificate()));
    URI encrypted = URI.create("https://127.0.0.1:" + FreePorts.one());
    List<URI> urls = List.of(URI.create("http://127.0.0.1:" + FreePorts.one()), encrypted);
    SrvRecord record = new SrvRecord("localhost", encrypted.getPort(), 0, 0);
    try (FakeDns dns = new FakeDns(Map.of("_etcd-client-ssl._tcp.etcd.test", List.of(record)));
        EmbeddedServer server =
            EmbeddedServer.start(
                ServerConfig.DEFAULT
                    .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls))
                    .withClientTls(TlsConfig.DEFAULT.withCertificate(certificate, key)))) {
      server.ready().join();
      try (Client client =
          Client.connect(
              ClientConfig.DEFAULT
                  .withEndpoints(List.of(dns.url().replace("dns:", "srv:") + "/etcd.test"))
                  .withTls(TlsFiles.DEFAULT.withTrustedCa(ca))
                  .withConnectTimeout(Duration.ofSeconds(60))
                  .withCallTimeout(Duration.ofSeconds(60))
                  .withMemberSyncInterval(Duration.ofSeconds(1)))) {
        client.kv().get("connected").join();
        Waits.until("the list is adopted", () -> addresses(client).contains(encrypted.toString()));
        assertThat(addresses(client)).containsExactly(encrypted.toString());
      }
    }
  }

  private static List<String> addresses(Client client) {
    return client.diagnose().join().endpoints().stream().map(Diagnosis.Endpoint::address).toList();
  }
}

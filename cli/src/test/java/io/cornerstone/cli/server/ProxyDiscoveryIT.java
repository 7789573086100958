package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.discovery.FakeDns;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.proxy.command.ProxyFlags;
import io.cornerstone.internal.net.SrvRecord;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** The SRV flags of {@code grpc-proxy start}. */
@Timeout(300)
@ResourceLock(Resources.SYSTEM_PROPERTIES)
class ProxyDiscoveryIT {
  private static final String NAME_SERVER = "java.naming.provider.url";

  @Test
  void recordsNeedATrustedCertificateUnlessDiscoveryIsInsecure(@TempDir Path dir) throws Exception {
    CertificateAuthority ca = CertificateAuthority.create(new SecureRandom(), terms("ca"));
    Path caFile = Files.writeString(dir.resolve("ca.pem"), Pem.text(ca.certificate()));
    ServerConfig config =
        ServerConfig.singleMember(dir.resolve("member"))
            .withListeners(
                ListenerConfig.DEFAULT.withClientUrls(List.of(URI.create("https://127.0.0.1:0"))))
            .withClientTls(
                TlsConfig.DEFAULT.withCertificate(ca.issue(terms("member", "localhost"))));
    try (EmbeddedServer member = EmbeddedServer.start(config);
        FakeDns dns = recordsOf(member)) {
      member.ready().join();
      System.setProperty(NAME_SERVER, dns.url());
      String address = "localhost:" + member.clientUrls().get(0).getPort();

      assertThat(endpoints("--cacert=" + caFile)).containsExactly("https://" + address);
      assertThat(endpoints("--insecure-discovery")).containsExactly(address, "plain:1");
      assertThat(endpoints("--endpoints=fallback:2")).containsExactly("fallback:2");
    } finally {
      System.clearProperty(NAME_SERVER);
    }
  }

  private static FakeDns recordsOf(EmbeddedServer member) throws IOException {
    return new FakeDns(
        Map.of(
            "_etcd-client-ssl-blue._tcp.example.com",
            List.of(new SrvRecord("localhost", member.clientUrls().get(0).getPort())),
            "_etcd-client-blue._tcp.example.com",
            List.of(new SrvRecord("plain", 1))));
  }

  private static List<String> endpoints(String flag) throws IOException {
    List<String> flags = List.of("--discovery-srv=example.com", "--discovery-srv-name=blue", flag);
    return ProxyFlags.endpoints(
        CommandLine.read(ProxyFlags.TABLE, flags, Map.of()), Duration.ofMinutes(1));
  }

  private static CertificateTerms terms(String name, String... hosts) {
    return CertificateTerms.from(Instant.now(), Duration.ofDays(1), name, List.of(hosts));
  }
}

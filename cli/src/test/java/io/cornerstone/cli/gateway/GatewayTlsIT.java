package io.cornerstone.cli.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.cli.discovery.FakeDns;
import io.cornerstone.cli.server.Main;
import io.cornerstone.internal.net.SrvRecord;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway in front of members that require certificates, and the check of SRV records. */
@Timeout(180)
class GatewayTlsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String SERVICE = "_etcd-client-ssl-blue._tcp.example.com";

  private final CertificateAuthority ca = CertificateAuthority.create(new SecureRandom(), terms());
  private final List<AutoCloseable> open = new ArrayList<>();
  private Path dir;
  private Path caFile;

  @BeforeEach
  void writeCa(@TempDir Path temporary) throws Exception {
    dir = temporary;
    caFile = Files.writeString(dir.resolve("ca.pem"), Pem.text(ca.certificate()));
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void keepsOnlyRecordsWithAValidCertificate(String protocol) throws IOException {
    SrvRecord good = member(ca.issue(terms("localhost")), protocol);
    List<SrvRecord> records =
        List.of(
            member(ca.issue(terms("other.example.com")), protocol),
            member(
                CertificateAuthority.selfSigned(new SecureRandom(), terms("localhost")), protocol),
            new SrvRecord("localhost", FreePorts.one()),
            new SrvRecord("", 0),
            good);
    SrvEndpoints endpoints =
        new SrvEndpoints(
            name -> name.equals(SERVICE) ? records : List.of(new SrvRecord("plain", 1)),
            "example.com",
            "blue");

    assertThat(endpoints.verified(Optional.of(caFile), TIMEOUT))
        .containsExactly(new GatewayEndpoint("localhost", good.port(), 3, 5));
    assertThat(endpoints.verified(Optional.empty(), TIMEOUT)).isEmpty();
    assertThat(endpoints.unverified()).hasSize(5).contains(GatewayEndpoint.parse("plain:1"));
  }

  @Test
  void theProcessFindsAMemberInDnsAndServesEtcdctl() throws Exception {
    assumeTrue(
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, "etcdctl"))),
        "etcdctl is not installed");
    SrvRecord member = member(ca.issue(terms("localhost", "127.0.0.1")), "TLSv1.2");
    FakeDns dns = new FakeDns(Map.of(SERVICE, List.of(member)));
    open.add(dns);
    String address = "127.0.0.1:" + FreePorts.one();
    Process gateway =
        launch(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx64m",
            "-XX:TieredStopAtLevel=1",
            "-Djava.naming.provider.url=" + dns.url(),
            "--class-path=" + System.getProperty("java.class.path"),
            Main.class.getName(),
            "gateway",
            "--listen-addr",
            address,
            "start",
            "--discovery-srv=example.com",
            "--discovery-srv-name=blue",
            "--dial-timeout=1m",
            "--trusted-ca-file=" + caFile);
    assertThat(
            gateway
                .inputReader(UTF_8)
                .lines()
                .filter(line -> line.contains("ready to proxy client requests"))
                .findFirst()
                .orElseThrow())
        .contains("\"endpoints\":[\"localhost:" + member.port() + "\"]");

    KeyStore.PrivateKeyEntry user = ca.issue(terms());
    Process put =
        launch(
            "etcdctl",
            "--endpoints=https://" + address,
            "--cacert=" + caFile,
            "--cert=" + Files.writeString(dir.resolve("cert"), Pem.text(user.getCertificate())),
            "--key=" + Files.writeString(dir.resolve("key"), Pem.text(user.getPrivateKey())),
            "--dial-timeout=1m",
            "--command-timeout=1m",
            "put",
            "key",
            "value");
    assertThat(put.inputReader(UTF_8).lines()).contains("OK");

    gateway.destroy();
    assertThat(gateway.waitFor()).isZero();
  }

  private Process launch(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    open.add(process::destroyForcibly);
    return process;
  }

  private SrvRecord member(KeyStore.PrivateKeyEntry identity, String protocol) {
    List<URI> urls = List.of(URI.create("https://127.0.0.1:0"));
    EmbeddedServer server =
        EmbeddedServer.start(
            ServerConfig.singleMember(dir.resolve("member" + open.size()))
                .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls))
                .withClientTls(
                    TlsConfig.DEFAULT
                        .withCertificate(identity)
                        .withTrustedCa(caFile)
                        .withProtocols(Set.of(protocol))));
    open.add(server);
    server.ready().join();
    return new SrvRecord("localhost", server.clientUrls().get(0).getPort(), 3, 5);
  }

  private static CertificateTerms terms(String... hosts) {
    return CertificateTerms.from(
        Instant.now(), Duration.ofDays(1), UUID.randomUUID().toString(), List.of(hosts));
  }
}

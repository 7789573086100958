package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.console.model.ClusterStatus;
import io.cornerstone.cli.console.model.Health;
import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console and {@code ctl --cluster} with members that advertise URLs without encryption. */
@Timeout(120)
class PlainMemberUrlsIT {
  private final List<EmbeddedServer> servers = new ArrayList<>();
  private final URI encryptedA = free("https");
  private final URI plainA = free("http");
  private final URI encryptedB = free("https");
  private final URI plainB = free("http");
  private TlsConfig tls;
  private Path ca;

  /** A plain port that accepts nothing, so a connection to it stays in its backlog. */
  private ServerSocketChannel trap;

  @BeforeEach
  void prepare(@TempDir Path directory) throws Exception {
    TestAuthority authority = new TestAuthority();
    Path certificate = directory.resolve("s.crt");
    Path key = directory.resolve("s.key");
    TestAuthority.write(certificate, key, authority.issue("s", "localhost", "127.0.0.1"));
    tls = TlsConfig.DEFAULT.withCertificate(certificate, key);
    ca = Files.writeString(directory.resolve("ca.pem"), Pem.text(authority.certificate()));
    trap = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
    trap.configureBlocking(false);
  }

  @AfterEach
  void stop() throws IOException {
    servers.forEach(EmbeddedServer::close);
    trap.close();
  }

  @Test
  void theConsoleTakesTheEncryptedUrlOfAMember() throws IOException {
    start(List.of(trapUrl(), encryptedB));

    ClusterStatus status = clusterPage(encryptedA, page -> page.members().get(0).status() != null);
    assertThat(trap.accept()).isNull();
    assertThat(status.members().get(1).urls()).startsWith(trapUrl().toString());
    clusterPage(encryptedA, page -> page.health() == Health.HEALTHY);
  }

  @Test
  void aMemberWithoutAnEncryptedUrlIsNotSeenAndNotDown() throws IOException {
    start(List.of(trapUrl()));

    ClusterStatus status = clusterPage(encryptedA, page -> page.members().get(0).status() != null);

    assertThat(trap.accept()).isNull();
    assertThat(status.health()).isEqualTo(Health.PARTLY_SEEN);
    ClusterStatus.MemberStatus b = status.members().get(1);
    assertThat(b.role()).isIn(ClusterStatus.Role.NOT_SEEN, ClusterStatus.Role.LEADER);
    assertThat(b.problem()).contains("no encrypted URL");
  }

  @Test
  void theConsoleSeesSuchAMemberThroughItsEndpointsOrIfOneOfThemIsPlain() {
    start(List.of(plainB));

    for (String endpoints : List.of(encryptedA + "," + encryptedB, encryptedA + "," + plainA)) {
      ClusterStatus status = clusterPage(endpoints, page -> page.health() == Health.HEALTHY);
      assertThat(status.members()).hasSize(2).allMatch(member -> member.problem().isEmpty());
    }
  }

  @Test
  void ctlSendsNoLoginToAPlainUrl() throws IOException {
    start(List.of(trapUrl(), encryptedB));
    String options = " --cluster --command-timeout=10s --cacert=" + ca + " --endpoints=";

    for (String command :
        List.of("endpoint health", "endpoint status", "endpoint hashkv", "defrag")) {
      for (String login : List.of(" --user=root:pw", " --auth-jwt-token=t")) {
        CtlRun run = CtlRun.of(command + options + encryptedA.getAuthority() + login);
        assertThat(trap.accept()).as(command).isNull();
        assertThat(run.exitCode()).isOne();
        assertThat(run.out()).contains(encryptedA.toString(), encryptedB.toString());
        assertThat(run.err()).contains(trapUrl().toString(), "plain text", "--endpoints");
      }
    }
  }

  @Test
  void ctlCallsAPlainUrlWithoutALoginOrIfAnEndpointIsPlain() {
    start(List.of(plainB, encryptedB));
    String line =
        "endpoint status --cluster --command-timeout=30s --cacert=" + ca + " --endpoints=";

    for (String rest : List.of(encryptedA + "", encryptedA + "," + plainA + " --user=root:pw")) {
      CtlRun run = CtlRun.of(line + rest);
      assertThat(run.err()).isEmpty();
      assertThat(run.out()).contains(plainB.toString());
    }
  }

  @Test
  void tlsSettingsKeepLoginsOnLoopbackIfTheEndpointsAre() throws IOException {
    // The host is 127.0.0.1 as one number, which the commands take for another machine.
    URI remote = URI.create("http://2130706433:" + trapUrl().getPort());
    start(List.of(remote));
    String line = "endpoint health --cluster --user=a:b --cacert=%s --endpoints=%s";

    ClusterStatus status = clusterPage(plainA, page -> page.members().get(0).status() != null);
    CtlRun run = CtlRun.of(line.formatted(ca, plainA));

    assertThat(trap.accept()).isNull();
    assertThat(status.members().get(1).problem()).contains("no encrypted URL");
    assertThat(run.err()).contains(remote + " is unhealthy", "plain text");
  }

  @Test
  void ctlDoesNotWarnOfEncryptedUrls() {
    start(List.of(encryptedB));
    String line =
        "endpoint status --cluster --command-timeout=30s --user=a:b --cacert=%s --endpoints=%s";

    CtlRun run = CtlRun.of(line.formatted(ca, encryptedA));

    assertThat(run.out()).hasLineCount(2);
    assertThat(run.err()).isEmpty();
  }

  /** Starts two members. The first advertises only its encrypted URL. */
  private void start(List<URI> advertisedByB) {
    Map<String, List<URI>> peers = Map.of("a", List.of(free("http")), "b", List.of(free("http")));
    start("a", peers, List.of(plainA, encryptedA), List.of(encryptedA));
    start("b", peers, List.of(plainB, encryptedB), advertisedByB);
    servers.forEach(server -> server.ready().join());
    try (Client client =
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(plainA.toString())
                .withCallTimeout(Duration.ofSeconds(30)))) {
      Waits.until(
          "both members have published their URLs",
          () ->
              client.cluster().memberList().join().members().stream()
                  .noneMatch(member -> member.clientUrls().isEmpty()));
    }
  }

  private void start(
      String name, Map<String, List<URI>> peers, List<URI> urls, List<URI> advertised) {
    ListenerConfig listeners =
        ListenerConfig.DEFAULT
            .withClientUrls(urls)
            .withAdvertisedClientUrls(advertised)
            .withPeerUrls(peers.getOrDefault(name, List.of()));
    servers.add(
        EmbeddedServer.start(
            ServerConfig.DEFAULT
                .withName(name)
                .withListeners(listeners)
                .withClientTls(tls)
                .withCluster(ClusterConfig.DEFAULT.withInitialMembers(peers))));
  }

  /** Reads the page until it is as expected: on a busy machine, a member can miss its second. */
  private ClusterStatus clusterPage(Object endpoints, Predicate<ClusterStatus> isExpected) {
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(endpoints.toString())
            .withTls(TlsFiles.DEFAULT.withTrustedCa(ca))
            .withCallTimeout(Duration.ofSeconds(30));
    List<ClusterStatus> pages = new ArrayList<>();
    try (Viewer viewer = new Viewer(Client.connect(config), InstantSource.system())) {
      Waits.until(
          "the page is as expected",
          () -> {
            pages.add(0, ClusterStatus.read(viewer));
            return isExpected.test(pages.get(0));
          });
    }
    return pages.get(0);
  }

  private URI trapUrl() {
    return URI.create("http://127.0.0.1:" + trap.socket().getLocalPort());
  }

  private static URI free(String scheme) {
    return URI.create(scheme + "://127.0.0.1:" + FreePorts.one());
  }
}

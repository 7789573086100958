package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers with TLS for clients and between members. */
class TlsIT {
  private final TestAuthority authority = new TestAuthority();
  @TempDir private Path directory;

  private static URI url(String scheme, int port) {
    return URI.create(scheme + "://127.0.0.1:" + port);
  }

  private static EmbeddedServer start(ServerConfig config) {
    final EmbeddedServer server = EmbeddedServer.start(config);
    server.ready().orTimeout(60, TimeUnit.SECONDS).join();
    return server;
  }

  private ChannelCredentials trusting(Path ca) throws IOException {
    return TlsChannelCredentials.newBuilder().trustManager(ca.toFile()).build();
  }

  private Path authorityFile() throws Exception {
    return Files.writeString(directory.resolve("ca.pem"), Pem.text(authority.certificate()));
  }

  private static void put(URI url, ChannelCredentials credentials) {
    final ManagedChannel channel = Grpc.newChannelBuilder(url.getAuthority(), credentials).build();
    try {
      var _ =
          KVGrpc.newBlockingStub(channel)
              .withDeadlineAfter(20, TimeUnit.SECONDS)
              .put(PutRequest.newBuilder().setKey(ClientStub.bytes("k")).build());
    } finally {
      channel.shutdownNow();
    }
  }

  private static HttpResponse<String> post(URI root, SSLContext tls, Version version)
      throws Exception {
    return HttpClient.newBuilder()
        .sslContext(tls)
        .version(version)
        .build()
        .send(
            HttpRequest.newBuilder(root.resolve("/v3/kv/range"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"aw==\"}"))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void onePortServesGrpcAndHttpWithAndWithoutTls() throws Exception {
    final int port = FreePorts.one();
    final List<URI> urls = List.of(url("https", port), url("http", port));
    final ServerConfig config =
        ServerConfig.DEFAULT
            .withListeners(
                ListenerConfig.DEFAULT
                    .withClientUrls(urls)
                    .withMetricsUrls(List.of(url("https", 0))))
            .withClientTls(
                TlsConfig.DEFAULT.withCertificate(authority.issue("server", "127.0.0.1")));
    try (EmbeddedServer server = start(config);
        ClientStub plain = new ClientStub(urls.get(1))) {
      assertThat(server.clientUrls()).isEqualTo(urls);
      put(urls.get(0), trusting(authorityFile()));
      assertThat(plain.get("k")).isPresent();
      final SSLContext tls = authority.client(null);
      assertThat(post(urls.get(0), tls, Version.HTTP_1_1).body()).contains("\"count\":\"1\"");
      assertThat(post(urls.get(0), tls, Version.HTTP_2).body()).contains("\"count\":\"1\"");
      assertThat(post(urls.get(1), tls, Version.HTTP_1_1).body()).contains("\"count\":\"1\"");
      final HttpRequest metrics =
          HttpRequest.newBuilder(server.metricsUrls().get(0).resolve("/metrics")).build();
      assertThat(
              HttpClient.newBuilder()
                  .sslContext(tls)
                  .version(Version.HTTP_1_1)
                  .build()
                  .send(metrics, HttpResponse.BodyHandlers.ofString())
                  .body())
          .contains("etcd_server_has_leader 1");
    }
  }

  @Test
  void unfinishedHandshakesDisturbNobody() throws Exception {
    final ServerConfig config =
        ServerConfig.DEFAULT
            .withListeners(ListenerConfig.DEFAULT.withClientUrls(List.of(url("https", 0))))
            .withClientTls(
                TlsConfig.DEFAULT.withCertificate(authority.issue("server", "127.0.0.1")));
    final List<Socket> unfinished = new ArrayList<>();
    try (EmbeddedServer server = start(config)) {
      final URI url = server.clientUrls().get(0);
      for (int i = 0; i < 500; i++) {
        final Socket socket = new Socket(url.getHost(), url.getPort());
        unfinished.add(socket);
        socket.getOutputStream().write(new byte[] {22, 3, 1, 2, 0, 1});
      }
      put(url, trusting(authorityFile()));
    } finally {
      for (Socket socket : unfinished) {
        socket.close();
      }
    }
  }

  /** In etcd, the gateway is a client of its own port, which refuses it then. */
  @Test
  void anAllowedHostNameDoesNotAffectTheGateway() throws Exception {
    final ServerConfig config =
        ServerConfig.DEFAULT
            .withListeners(ListenerConfig.DEFAULT.withClientUrls(List.of(url("https", 0))))
            .withClientTls(
                TlsConfig.DEFAULT
                    .withCertificate(authority.issue("server", "127.0.0.1"))
                    .withTrustedCas(List.of(authority.certificate()))
                    .withAllowedHosts(Set.of("good.example")));
    try (EmbeddedServer server = start(config)) {
      final URI url = server.clientUrls().get(0);
      final SSLContext good = authority.client(authority.issue("", "good.example"));
      final SSLContext bad = authority.client(authority.issue("", "bad.example"));
      assertThat(post(url, good, Version.HTTP_1_1).statusCode()).isEqualTo(200);
      assertThatThrownBy(() -> post(url, bad, Version.HTTP_1_1)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void aSelfSignedCertificateIsKeptUntilItExpiresOrTheHostsChange() throws Exception {
    final ServerConfig config =
        ServerConfig.singleMember(directory.resolve("data"))
            .withListeners(ListenerConfig.DEFAULT.withClientUrls(List.of(url("https", 0))))
            .withClientTls(TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(2)));
    final Path certificate = directory.resolve("data/fixtures/client/cert.pem");
    FileTime first = null;
    for (int life = 0; life < 2; life++) {
      try (EmbeddedServer server = start(config)) {
        put(server.clientUrls().get(0), trusting(certificate));
      }
      final FileTime written = Files.getLastModifiedTime(certificate);
      assertThat(written).isEqualTo(first == null ? written : first);
      first = written;
    }
    assertThat(Files.getPosixFilePermissions(certificate.resolveSibling("key.pem")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    final ListenerConfig other =
        config.listeners().withAdvertisedClientUrls(List.of(URI.create("https://other:1")));
    try (EmbeddedServer server = start(config.withListeners(other))) {
      assertThat(PemFile.certificates(certificate).get(0).getSubjectAlternativeNames())
          .anyMatch(name -> name.get(1).equals("other"));
      put(server.clientUrls().get(0), trusting(certificate));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void membersConnectByTls(boolean isSelfSigned) {
    final Map<String, List<URI>> members =
        Map.of(
            "a", List.of(url("https", FreePorts.one())),
            "b", List.of(url("https", FreePorts.one())));
    final TlsConfig tls =
        isSelfSigned
            ? TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1))
            : TlsConfig.DEFAULT
                .withCertificate(authority.issue("member", "127.0.0.1"))
                .withTrustedCas(List.of(authority.certificate()))
                .withAllowedNames(Set.of("member"));
    final ServerConfig both =
        ServerConfig.DEFAULT
            .withCluster(ClusterConfig.DEFAULT.withInitialMembers(members))
            .withPeerTls(tls);
    try (EmbeddedServer a = EmbeddedServer.start(named(both, "a"));
        EmbeddedServer b = EmbeddedServer.start(named(both, "b"))) {
      a.ready().orTimeout(60, TimeUnit.SECONDS).join();
      b.ready().orTimeout(60, TimeUnit.SECONDS).join();
      try (ClientStub client = new ClientStub(b.clientUrls().get(0))) {
        client.put("k", "v");
      }
    }
  }

  @Test
  void aMemberCallsOthersWithItsClientCertificate() throws Exception {
    final PrivateKeyEntry entry = authority.issue("other", "127.0.0.1");
    final SslContextBuilder builder =
        SslContextBuilder.forServer(entry.getPrivateKey(), (X509Certificate) entry.getCertificate())
            .sslProvider(SslProvider.JDK)
            .trustManager(authority.certificate());
    final SSLContext other = ((JdkSslContext) builder.build()).context();
    try (SSLServerSocket listener =
        (SSLServerSocket)
            other
                .getServerSocketFactory()
                .createServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
      listener.setNeedClientAuth(true);
      listener.setSoTimeout(60_000);
      final Map<String, List<URI>> members =
          Map.of(
              "a",
              List.of(url("https", FreePorts.one())),
              "b",
              List.of(url("https", listener.getLocalPort())));
      final TlsConfig tls =
          TlsConfig.DEFAULT
              .withCertificate(authority.issue("listener", "127.0.0.1"))
              .withClientIdentity(new TlsIdentity.InMemory(authority.issue("caller")))
              .withTrustedCas(List.of(authority.certificate()));
      final ServerConfig config =
          ServerConfig.DEFAULT
              .withCluster(ClusterConfig.DEFAULT.withInitialMembers(members))
              .withPeerTls(tls);
      final CompletableFuture<String> presented =
          CompletableFuture.supplyAsync(() -> firstCaller(listener));
      final EmbeddedServer member = EmbeddedServer.start(named(config, "a"));
      try (member) {
        assertThat(presented.get(60, TimeUnit.SECONDS)).contains("CN=caller");
      }
    }
  }

  /** Returns the subject of the first caller that completes its handshake. */
  private static String firstCaller(SSLServerSocket listener) {
    while (!listener.isClosed()) {
      try (SSLSocket caller = (SSLSocket) listener.accept()) {
        return caller.getSession().getPeerPrincipal().getName();
      } catch (IOException e) {
        // The member has given up this attempt, and calls again.
      }
    }
    return "nobody";
  }

  /** After discovery, a restart finds the URLs of the other members only in the data. */
  @Test
  void aPlainMemberUsesItsCertificatesForStoredUrls() {
    final Map<String, List<URI>> members =
        Map.of(
            "a", List.of(url("https", FreePorts.one())),
            "b", List.of(url("http", FreePorts.one())));
    final ServerConfig both =
        ServerConfig.DEFAULT
            .withCluster(ClusterConfig.DEFAULT.withInitialMembers(members))
            .withPeerTls(
                TlsConfig.DEFAULT
                    .withCertificate(authority.issue("member", "127.0.0.1"))
                    .withTrustedCas(List.of(authority.certificate())));
    final ServerConfig plain =
        named(both, "b").withStorage(ServerConfig.singleMember(directory).storage());
    EmbeddedServer.start(plain).close();

    try (EmbeddedServer a = EmbeddedServer.start(named(both, "a"));
        EmbeddedServer b = start(plain.withCluster(ClusterConfig.DEFAULT));
        ClientStub client = new ClientStub(b.clientUrls().get(0))) {
      a.ready().orTimeout(60, TimeUnit.SECONDS).join();
      client.put("k", "v");
    }
  }

  @Test
  void aPlainMemberStartsWithoutItsFiles() {
    final TlsConfig tls = TlsConfig.DEFAULT.withTrustedCa(directory.resolve("missing.pem"));
    start(ServerConfig.DEFAULT.withPeerTls(tls)).close();
  }

  private static ServerConfig named(ServerConfig config, String name) {
    final List<URI> urls = Objects.requireNonNull(config.cluster().initialMembers().get(name));
    return config.withName(name).withListeners(ListenerConfig.DEFAULT.withPeerUrls(urls));
  }

  @Test
  void httpsNeedsACertificate() {
    final ServerConfig config =
        ServerConfig.DEFAULT.withListeners(
            ListenerConfig.DEFAULT.withClientUrls(List.of(url("https", 0))));
    assertThatThrownBy(() -> EmbeddedServer.start(config))
        .isInstanceOf(ServerStartException.class)
        .hasMessage("clientTls has no certificate, which https://127.0.0.1:0 needs");
    final Path missing = directory.resolve("missing.pem");
    assertThatThrownBy(() ->
            EmbeddedServer.start(
                config.withClientTls(TlsConfig.DEFAULT.withCertificate(missing, missing))))
        .isInstanceOf(ServerStartException.class)
        .hasMessage("client TLS: no such file: " + missing);
  }
}

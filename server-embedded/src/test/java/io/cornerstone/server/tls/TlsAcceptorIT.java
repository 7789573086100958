package io.cornerstone.server.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.internal.tls.Source;
import io.cornerstone.server.Waits;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.http.SharedPort;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks of the certificates, which are the same with OpenSSL and with the JDK. */
class TlsAcceptorIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int ANSWER_MILLIS = 20_000;

  private final TestAuthority authority = new TestAuthority();
  private final PrivateKeyEntry serverKey = authority.issue("server", "127.0.0.1");
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final ThreadScheduler scheduler =
      new ThreadScheduler((name, failure) -> log.add("uncaught " + failure));
  private volatile Duration clockAhead = Duration.ZERO;
  private @Nullable Server server;
  @TempDir private Path directory;

  /** An implementation of TLS. */
  enum Provider {
    JDK,
    OPEN_SSL
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.shutdownNow();
    }
    scheduler.close();
    assertThat(log).noneMatch(line -> line.startsWith("uncaught"));
  }

  private TlsSettings.Rules rules(Set<String> names, Set<String> hosts, boolean checksAddress) {
    return new TlsSettings.Rules(
        Source.inMemory(List.of(authority.certificate())),
        false,
        true,
        names,
        hosts,
        null,
        checksAddress);
  }

  private void start(Provider provider, Source<PrivateKeyEntry> key, TlsSettings.Rules rules)
      throws Exception {
    assumeTrue(provider == Provider.JDK || OpenSsl.isAvailable(), "no OpenSSL");
    final TlsSettings settings =
        new TlsSettings(
            key, null, rules, List.of("TLSv1.2", "TLSv1.3"), List.of(), provider == Provider.JDK);
    final TlsThreads threads =
        new TlsThreads(
            scheduler.serial("handshakes"), new WithoutPauses(scheduler.serial("background")));
    final SharedPort port = SharedPort.ofBoth(Hello::new);
    server =
        SharedPort.configure(
                NettyServerBuilder.forAddress(
                    new InetSocketAddress(LOOPBACK, 0),
                    port.encrypted(
                        new TlsAcceptor(
                            settings,
                            "client",
                            threads,
                            log::add,
                            () -> Instant.now().plus(clockAhead)))))
            .build()
            .start();
  }

  private void start(Provider provider, TlsSettings.Rules rules) throws Exception {
    start(provider, Source.inMemory(serverKey), rules);
  }

  private int port() {
    return Objects.requireNonNull(server).getPort();
  }

  /** Makes the log contain every rejection, instead of one per second. */
  private record WithoutPauses(SerialExecutor executor) implements SerialExecutor {
    @Override
    public void execute(Runnable task) {
      executor.execute(task);
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      return executor.schedule(Duration.ZERO, task);
    }

    @Override
    public void close() {
      executor.close();
    }
  }

  /** Answers all requests. */
  private static final class Hello extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
      if (part instanceof LastHttpContent) {
        context
            .writeAndFlush(
                new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1,
                    HttpResponseStatus.OK,
                    Unpooled.copiedBuffer("hello", US_ASCII)))
            .addListener(ChannelFutureListener.CLOSE);
      }
    }
  }

  private String ask(SSLContext client) throws IOException {
    try (Socket socket = client.getSocketFactory().createSocket(LOOPBACK, port())) {
      return ask(socket);
    }
  }

  private static String ask(Socket socket) throws IOException {
    socket.setSoTimeout(ANSWER_MILLIS);
    socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(US_ASCII));
    return new String(socket.getInputStream().readAllBytes(), US_ASCII);
  }

  private void assertRefused(@Nullable PrivateKeyEntry client, String reason) {
    log.clear();
    assertNoAnswer(authority.client(client));
    awaitLog(reason);
  }

  /** Depending on who notices first, the client gets an alert, a reset, or no data. */
  private void assertNoAnswer(SSLContext client) {
    try {
      assertThat(ask(client)).isEmpty();
    } catch (IOException e) {
      assertThat(e).isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  private void awaitLog(String reason) {
    Waits.until(reason, () -> log.stream().anyMatch(line -> line.contains(reason)));
    assertThat(log)
        .allMatch(line ->
            line.matches(
                "rejected connection on client endpoint: remote-addr=127.0.0.1:\\d+ error="
                    + "[^\\n]*"));
  }

  @ParameterizedTest
  @EnumSource
  void refusesAllButTrustedCertificates(Provider provider) throws Exception {
    start(provider, rules(Set.of(), Set.of(), false));

    assertThat(ask(authority.client(authority.issue("client")))).endsWith("hello");
    assertRefused(null, "tls: client didn't provide a certificate");
    assertRefused(
        new TestAuthority().issue("stranger"),
        "tls: failed to verify certificate: x509: certificate signed by unknown authority");
    assertRefused(
        authority.issueExpired("late"),
        "tls: failed to verify certificate: x509: certificate has expired or is not yet valid");
    assertThat(ask(authority.client(authority.issue("client")))).endsWith("hello");
  }

  /**
   * The caller has no keys yet, so it says goodbye in plain text, which TLS 1.3 does not expect.
   */
  @Test
  void aCallerThatGivesUpInTheHandshakeIsNotLogged() throws Exception {
    start(Provider.JDK, rules(Set.of(), Set.of(), false));
    for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
      for (String alerts : List.of("1503030002015a15030300020100", "15030300020100", "170303")) {
        final SSLEngine caller = authority.client(null, protocol).createSSLEngine();
        caller.setUseClientMode(true);
        final ByteBuffer hello = ByteBuffer.allocate(caller.getSession().getPacketBufferSize());
        caller.wrap(ByteBuffer.allocate(0), hello);
        try (Socket socket = new Socket(LOOPBACK, port())) {
          socket.setSoTimeout(ANSWER_MILLIS);
          socket.getOutputStream().write(hello.array(), 0, hello.position());
          assertThat(socket.getInputStream().read()).isNotNegative();
          socket.getOutputStream().write(HexFormat.of().parseHex(alerts));
          socket.shutdownOutput();
          socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
      }
    }

    try (Socket plain = new Socket(LOOPBACK, port())) { // Its line follows any of the others.
      plain.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
      awaitLog(HandshakeErrors.NOT_TLS);
    }
    assertThat(log).hasSize(1);
  }

  @Test
  void refusesCertificatesWhoseTrustedCertificateHasExpired() throws Exception {
    final Duration past = Duration.ofMinutes(-1);
    final TestAuthority expired = new TestAuthority(past);
    final PrivateKeyEntry late = TestAuthority.selfSigned(past);
    final PrivateKeyEntry current = TestAuthority.selfSigned(Duration.ofDays(1));
    final List<X509Certificate> trusted =
        List.of(
            expired.certificate(),
            (X509Certificate) late.getCertificate(),
            (X509Certificate) current.getCertificate(),
            authority.certificate());
    start(
        Provider.OPEN_SSL,
        new TlsSettings.Rules(
            Source.inMemory(trusted), false, true, Set.of(), Set.of(), null, false));

    assertThat(ask(authority.client(authority.issue("client")))).endsWith("hello");
    assertThat(ask(authority.client(current))).endsWith("hello");
    assertRefused(expired.issue("client"), "certificate has expired or is not yet valid");
    assertRefused(late, "certificate has expired or is not yet valid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void refusesToResumeASessionWhoseCertificateHasExpired(String protocol) throws Exception {
    start(Provider.OPEN_SSL, rules(Set.of(), Set.of(), false));
    final SSLContext client = authority.client(authority.issue("client"), protocol);
    assertThat(ask(client)).endsWith("hello");
    assertThat(ask(client)).endsWith("hello");

    clockAhead = Duration.ofDays(2);

    assertNoAnswer(client);
    awaitLog("certificate has expired or is not yet valid");
  }

  @Test
  void allRevocationListsOfAFileCount() throws Exception {
    final Path list = directory.resolve("lists.pem");
    final List<PrivateKeyEntry> revoked = List.of(authority.issue("a"), authority.issue("b"));
    final StringBuilder text = new StringBuilder();
    for (PrivateKeyEntry client : revoked) {
      authority.writeRevocationList(list, client);
      text.append("-----BEGIN X509 CRL-----\n")
          .append(Base64.getMimeEncoder().encodeToString(Files.readAllBytes(list)))
          .append("\n-----END X509 CRL-----\n");
    }
    Files.writeString(list, text);
    start(Provider.OPEN_SSL, revoking(list));

    assertThat(ask(authority.client(authority.issue("c")))).endsWith("hello");
    revoked.forEach(client -> assertRefused(client, " revoked"));

    Files.writeString(list, text.substring(0, text.length() - 40));
    assertNoAnswer(authority.client(revoked.get(1))); // The old lists stay in use.
    Files.writeString(list, text.substring(0, text.lastIndexOf("-----BEGIN")));
    assertThat(ask(authority.client(revoked.get(1)))).endsWith("hello");
  }

  private TlsSettings.Rules revoking(Path list) {
    return new TlsSettings.Rules(
        Source.inMemory(List.of(authority.certificate())),
        false,
        true,
        Set.of(),
        Set.of(),
        new Source<>(List.of(list), () -> PemFile.revocationLists(list)),
        false);
  }

  @ParameterizedTest
  @EnumSource
  void logsCallersWithoutTlsAndThoseThatRefuseTheServer(Provider provider) throws Exception {
    start(provider, rules(Set.of(), Set.of(), false));

    try (Socket plain = new Socket(LOOPBACK, port())) {
      assertThatThrownBy(() -> assertThat(ask(plain)).isNotEmpty());
    }
    awaitLog("tls: first record does not look like a TLS handshake");
    log.clear();
    assertNoAnswer(new TestAuthority().client(authority.issue("client")));
    awaitLog("remote error: tls: ");
    new Socket(LOOPBACK, port()).close(); // As load balancers do. Not logged.
    assertThat(log).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void refusesOtherNamesThanTheAllowedOnes(Provider provider) throws Exception {
    start(provider, rules(Set.of("one", "two"), Set.of(), false));

    assertThat(ask(authority.client(authority.issue("two")))).endsWith("hello");
    assertRefused(authority.issue("three"), "client certificate authentication failed");
  }

  @ParameterizedTest
  @EnumSource
  void refusesOtherHostsThanTheAllowedOnes(Provider provider) throws Exception {
    start(provider, rules(Set.of(), Set.of("a.example", "10.0.0.1"), false));

    assertThat(ask(authority.client(authority.issue("", "*.example")))).endsWith("hello");
    assertThat(ask(authority.client(authority.issue("", "10.0.0.1")))).endsWith("hello");
    assertRefused(authority.issue("a.example"), "client certificate authentication failed");
  }

  @ParameterizedTest
  @EnumSource
  void comparesCertificatesWithTheAddressOfTheCaller(Provider provider) throws Exception {
    start(provider, rules(Set.of(), Set.of(), true));

    assertThat(ask(authority.client(authority.issue("none")))).endsWith("hello");
    assertThat(ask(authority.client(authority.issue("ip", "127.0.0.1")))).endsWith("hello");
    assertThat(ask(authority.client(authority.issue("dns", "localhost")))).endsWith("hello");
    assertRefused(
        authority.issue("other", "10.0.0.1"),
        "tls: \"127.0.0.1\" does not match any of IPAddresses [10.0.0.1]");
  }

  /** The first handshake succeeds, so that the client can resume its session. */
  @ParameterizedTest
  @EnumSource
  void comparesTheAddressAlsoIfASessionIsResumed(Provider provider) throws Exception {
    start(provider, rules(Set.of(), Set.of(), true));
    final SSLContext client = authority.client(authority.issue("other", "10.0.0.1"));
    final Set<String> sessions = new HashSet<>();

    for (int connection = 0; connection < 2; connection++) {
      log.clear();
      try (SSLSocket socket =
          (SSLSocket) client.getSocketFactory().createSocket(LOOPBACK, port())) {
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        socket.startHandshake();
        sessions.add(HexFormat.of().formatHex(socket.getSession().getId()));
        awaitLog("does not match any of IPAddresses [10.0.0.1]");
      }
    }

    assertThat(sessions).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void readsChangedFilesForTheNextConnection(Provider provider) throws Exception {
    final Path certificate = directory.resolve("cert.pem");
    final Path key = directory.resolve("key.pem");
    final Path list = directory.resolve("list.der");
    final PrivateKeyEntry client = authority.issue("client");
    authority.writeRevocationList(list);
    TestAuthority.write(certificate, key, serverKey);
    start(
        provider,
        new Source<>(List.of(certificate, key), () -> PemFile.keyEntry(certificate, key)),
        revoking(list));
    final SSLContext context = authority.client(client);
    assertThat(ask(context)).endsWith("hello");

    Files.writeString(certificate, "half a cert"); // The old one stays in use.
    assertThat(ask(context)).endsWith("hello");
    TestAuthority.write(certificate, key, new TestAuthority().issue("unknown", "127.0.0.1"));
    assertRefused(client, "remote error: tls: ");
    TestAuthority.write(certificate, key, serverKey);
    assertThat(ask(context)).endsWith("hello");

    authority.writeRevocationList(list, client); // Also for clients that could resume a session.
    log.clear();
    assertNoAnswer(context);
    awaitLog(" revoked");
  }

  @ParameterizedTest
  @EnumSource
  void refusesCertificatesWithRandomDamage(Provider provider) throws Exception {
    start(provider, rules(Set.of(), Set.of(), false));
    final PrivateKeyEntry good = authority.issue("client", "client.example.com", "127.0.0.1");
    final SplittableRandom random = new SplittableRandom(Long.getLong("cornerstone.seed", 1));
    for (int sent = 0; sent < Integer.getInteger("rounds", 8); ) {
      final Optional<PrivateKeyEntry> damaged = damaged(good, random);
      if (damaged.isPresent()) {
        assertNoAnswer(authority.client(damaged.get()));
        sent++;
      }
    }
    assertThat(ask(authority.client(good))).endsWith("hello");
  }

  /** Flips a bit of the signed part; empty if the JDK's client could not send the result. */
  private static Optional<PrivateKeyEntry> damaged(PrivateKeyEntry good, SplittableRandom random)
      throws CertificateException {
    final X509Certificate original = (X509Certificate) good.getCertificate();
    final byte[] bytes = original.getEncoded();
    final int headerBytes = 8;
    bytes[random.nextInt(headerBytes, original.getTBSCertificate().length)] ^=
        (byte) (1 << random.nextInt(8));
    try {
      final Certificate parsed =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(bytes));
      return Optional.of(new PrivateKeyEntry(good.getPrivateKey(), new Certificate[] {parsed}));
    } catch (CertificateException | RuntimeException e) {
      return Optional.empty();
    }
  }
}

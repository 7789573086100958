package io.cornerstone.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.internal.tls.Source;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Revocation while the key pair or the CA file cannot be reloaded. */
class FailedRenewalIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

  private final TestAuthority authority = new TestAuthority();
  private final PrivateKeyEntry anna = authority.issue("anna");
  private final PrivateKeyEntry bert = authority.issue("bert");
  private final PrivateKeyEntry revokedAtStart = authority.issue("carl");
  private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
  private final ThreadScheduler scheduler = new ThreadScheduler((name, e) -> uncaught.add(e));
  private final Path certificate;
  private final Path key;
  private final Path ca;
  private final Path list;
  private final Server server;

  FailedRenewalIT(@TempDir Path directory) throws Exception {
    certificate = directory.resolve("certificate");
    key = directory.resolve("key");
    ca = Files.writeString(directory.resolve("ca"), Pem.text(authority.certificate()));
    list = directory.resolve("list");
    TestAuthority.write(certificate, key, authority.issue("server"));
    authority.writeRevocationList(list, revokedAtStart);
    final TlsThreads threads = new TlsThreads(scheduler.serial("tls"), scheduler.serial("names"));
    final TlsAcceptor acceptor = new TlsAcceptor(settings(), "client", threads, line -> {});
    server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(LOOPBACK, 0), SharedPort.ofGrpc().encrypted(acceptor))
            .build()
            .start();
  }

  private TlsSettings settings() {
    return new TlsSettings(
        new Source<>(List.of(certificate, key), () -> PemFile.keyEntry(certificate, key)),
        null,
        new TlsSettings.Rules(
            new Source<>(List.of(ca), () -> PemFile.certificates(ca)),
            true,
            true,
            Set.of(),
            Set.of(),
            new Source<>(List.of(list), () -> PemFile.revocationLists(list)),
            false),
        List.of("TLSv1.2", "TLSv1.3"),
        List.of(),
        true);
  }

  @AfterEach
  void stop() {
    server.shutdownNow();
    scheduler.close();
    assertThat(uncaught).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "certificate", "ca"})
  void aNewListCountsWhileAnotherFileIsUnusable(String file) throws Exception {
    Files.writeString(list.resolveSibling(file), "half a file");
    assertThat(admits(anna)).isTrue();

    authority.writeRevocationList(list, anna);

    assertThat(admits(anna)).isFalse();
    assertThat(admits(bert)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void aRevokedCallerCannotResumeItsSession(String protocol) throws Exception {
    final AtomicInteger keyUses = new AtomicInteger();
    final SSLContext client = authority.client(anna, protocol, keyUses::incrementAndGet);
    assertThat(admits(client)).isTrue();
    assertThat(keyUses.getAndSet(0)).isPositive();
    Files.delete(key);
    assertThat(admits(client)).isTrue();

    authority.writeRevocationList(list, anna);

    assertThat(admits(client)).isFalse();
    assertThat(keyUses).as("a resumed session needs no key").hasValue(0);
  }

  @Test
  void noRevocationIsLiftedBeforeAllFilesAreUsable() throws Exception {
    Files.delete(key);
    authority.writeRevocationList(list, anna);
    assertThat(admits(anna)).isFalse();
    Files.writeString(list, "half a list");
    assertThat(admits(anna)).isFalse();
    authority.writeRevocationList(list, bert);
    assertThat(List.of(admits(anna), admits(bert), admits(revokedAtStart))).containsOnly(false);

    TestAuthority.write(certificate, key, authority.issue("renewed"));

    assertThat(admits(anna)).isTrue();
    assertThat(admits(revokedAtStart)).isTrue();
    assertThat(admits(bert)).isFalse();
  }

  /** The list of the next CA has a serial number that the present CA has used too. */
  @Test
  void aFailedChangeOfTheCaAffectsNoCaller() throws Exception {
    final Instant now = Instant.now();
    final CertificateAuthority next =
        CertificateAuthority.create(
            new SecureRandom(), CertificateTerms.from(now, Duration.ofDays(1), "next", List.of()));
    final List<X509Certificate> sameSerial = List.of((X509Certificate) anna.getCertificate());

    Files.delete(key);
    Files.writeString(ca, Pem.text(next.certificate()));
    Files.write(list, next.revoke(sameSerial, now, now.plusSeconds(60)).getEncoded());

    assertThat(admits(anna)).isTrue();
    assertThat(admits(revokedAtStart)).isFalse();
  }

  private boolean admits(PrivateKeyEntry caller) throws IOException {
    return admits(authority.client(caller));
  }

  private boolean admits(SSLContext client) throws IOException {
    try (Socket socket = client.getSocketFactory().createSocket(LOOPBACK, server.getPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(HTTP2_PREFACE.getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().read() >= 0;
    } catch (SSLException | SocketException alertOrReset) {
      return false;
    }
  }
}

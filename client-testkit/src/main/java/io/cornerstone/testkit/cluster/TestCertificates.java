package io.cornerstone.testkit.cluster;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import io.cornerstone.testkit.host.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The certificates of clusters with TLS. They are created when they are first needed, are valid for
 * a day, and are deleted when the JVM exits. All clusters of this JVM have the same ones.
 *
 * <p>Clients that a {@link TestCluster} creates need nothing of this. Others trust {@link
 * #trustedCa}. Thread-safe.
 */
public final class TestCertificates {
  private static final Duration VALIDITY = Duration.ofDays(1);
  private static final List<String> LOCAL_HOSTS = List.of("localhost", "127.0.0.1", "::1");
  private static final TestCertificates OF_JVM = new TestCertificates();

  private final Path directory = Directories.create("cornerstone-certificates");
  private final AtomicInteger issued = new AtomicInteger();
  private final CertificateAuthority authority =
      CertificateAuthority.create(new SecureRandom(), terms("test authority", List.of()));
  private final Path ca = directory.resolve("ca.pem");
  private final TlsFiles member;

  private TestCertificates() {
    Runtime.getRuntime()
        .addShutdownHook(
            Executors.defaultThreadFactory().newThread(() -> Directories.delete(directory)));
    try {
      Files.writeString(ca, Pem.text(authority.certificate()));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("cannot write " + ca, e);
    }
    this.member = issue("member", LOCAL_HOSTS);
  }

  private static CertificateTerms terms(String commonName, List<String> hosts) {
    return CertificateTerms.from(Instant.now(), VALIDITY, commonName, hosts);
  }

  /** Returns the CA certificate, in PEM. */
  public static Path trustedCa() {
    return OF_JVM.ca;
  }

  /**
   * Creates a client certificate.
   *
   * @param commonName the name in the certificate. If the members have the flag {@code
   *     --client-cert-auth}, it is the name of the client's user
   */
  public static TlsFiles client(String commonName) {
    return OF_JVM.issue(commonName, List.of());
  }

  /** Returns the certificate and key of all members, for clients and for each other. */
  static TlsFiles member() {
    return OF_JVM.member;
  }

  private TlsFiles issue(String commonName, List<String> hosts) {
    PrivateKeyEntry entry = authority.issue(terms(commonName, hosts));
    int number = issued.incrementAndGet();
    Path certificate = directory.resolve(number + ".pem");
    Path key = directory.resolve(number + ".key");
    try {
      Files.writeString(key, Pem.text(entry.getPrivateKey()));
      Files.writeString(certificate, Pem.text(entry.getCertificate()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encode a certificate", e);
    }
    return TlsFiles.DEFAULT.withTrustedCa(ca).withCertificate(certificate, key);
  }
}

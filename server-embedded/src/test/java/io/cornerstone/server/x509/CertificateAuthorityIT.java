package io.cornerstone.server.x509;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.internal.tls.HostNames;
import io.cornerstone.internal.tls.PemFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateAuthorityIT {
  private static final Instant NOW = Instant.parse("2049-12-31T12:00:00Z");
  private static final String OPENSSL = "/usr/bin/openssl";

  private final CertificateAuthority authority =
      CertificateAuthority.create(new SecureRandom(), terms("authority"));

  @TempDir private Path directory;

  /** Ends in 2050, from when on dates have another format. */
  private static CertificateTerms terms(String name, String... hosts) {
    return CertificateTerms.from(NOW, Duration.ofDays(30), name, List.of(hosts));
  }

  private static X509Certificate leaf(PrivateKeyEntry entry) {
    return (X509Certificate) entry.getCertificate();
  }

  @Test
  void theJdkVerifiesAnIssuedCertificate() throws Exception {
    X509Certificate issued =
        leaf(authority.issue(terms("Jürgen, \"x\"", "a.example", "10.0.0.1", "::1")));

    PKIXParameters trust =
        new PKIXParameters(Set.of(new TrustAnchor(authority.certificate(), null)));
    trust.setRevocationEnabled(false);
    trust.setDate(Date.from(NOW));
    CertPathValidator.getInstance("PKIX")
        .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(issued)), trust);
    assertThat(HostNames.commonName(issued.getSubjectX500Principal())).isEqualTo("Jürgen, \"x\"");
    assertThat(HostNames.of(issued).dnsNames()).containsExactly("a.example");
    assertThat(HostNames.of(issued).matches("0:0::1")).isTrue();
    assertThat(HostNames.of(issued).matches("10.0.0.1")).isTrue();
    assertThat(HostNames.of(issued).matches("10.0.0.2")).isFalse();
    assertThat(issued.getNotAfter()).isEqualTo(Date.from(NOW.plus(Duration.ofDays(30))));
    assertThat(issued.getBasicConstraints()).isEqualTo(-1);
    assertThat(issued.getExtendedKeyUsage()).hasSize(2);
    assertThat(authority.certificate().getBasicConstraints()).isPositive();
  }

  @Test
  void aRevocationListContainsTheRevokedCertificatesOnly() throws Exception {
    X509Certificate revoked = leaf(authority.issue(terms("revoked")));
    X509Certificate valid = leaf(authority.issue(terms("valid")));

    X509CRL list = authority.revoke(List.of(revoked), NOW, NOW.plusSeconds(60));

    list.verify(authority.certificate().getPublicKey());
    assertThat(list.isRevoked(revoked)).isTrue();
    assertThat(list.isRevoked(valid)).isFalse();
    assertThat(authority.revoke(List.of(), NOW, NOW.plusSeconds(60)).isRevoked(revoked)).isFalse();
  }

  /** As in Go, so that an allowed name and the name of a user are always the same one. */
  @Test
  void ofSeveralCommonNamesTheLastOneCounts() {
    // The text of a name begins with its last part.
    assertThat(HostNames.commonName(new X500Principal("O=o+CN=last, CN=first"))).isEqualTo("last");
    assertThat(HostNames.commonName(new X500Principal("O=o"))).isEmpty();
  }

  @Test
  void wildcardsMatchOneLabel() {
    HostNames names = new HostNames(List.of("*.example.com"), List.of());

    assertThat(names.matches("A.example.com")).isTrue();
    assertThat(names.matches("a.b.example.com")).isFalse();
    assertThat(names.matches("example.com")).isFalse();
  }

  @Test
  void opensslVerifiesCertificateKeyAndList() throws Exception {
    assumeTrue(Files.isExecutable(Path.of(OPENSSL)), "no openssl");
    PrivateKeyEntry issued = authority.issue(terms("server", "localhost"));
    write("ca.pem", Pem.text(authority.certificate()));
    write("cert.pem", Pem.text(issued.getCertificate()));
    write("key.pem", Pem.text(issued.getPrivateKey()));
    X509CRL list = authority.revoke(List.of(leaf(issued)), NOW, NOW.plusSeconds(60));
    Files.write(directory.resolve("list.der"), list.getEncoded());
    String verify = "verify -CAfile ca.pem -attime " + NOW.getEpochSecond();

    assertThat(openssl(verify + " -x509_strict -verify_hostname localhost cert.pem"))
        .isEqualTo("cert.pem: OK\n");
    assertThat(openssl("x509 -in cert.pem -noout -pubkey"))
        .isEqualTo(openssl("pkey -in key.pem -pubout"));
    assertThat(openssl("crl -inform DER -in list.der -CAfile ca.pem -noout")).contains("verify OK");
    write("list.pem", openssl("crl -inform DER -in list.der"));
    assertThat(PemFile.revocationLists(directory.resolve("list.pem"))).containsExactly(list);
    assertThat(openssl(verify + " -crl_check -CRLfile list.pem cert.pem"))
        .contains("certificate revoked");
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }

  private String openssl(String arguments) throws IOException {
    Process process =
        new ProcessBuilder((OPENSSL + " " + arguments).split(" ", -1))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}

package io.cornerstone.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import java.security.KeyPair;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which certificates of a bundle are sent. */
class ChainTest {
  private final CertificateAuthority root =
      CertificateAuthority.create(new SecureRandom(), terms("root", 1));
  private final CertificateAuthority issuing =
      CertificateAuthority.create(new SecureRandom(), terms("issuing", 1));
  private final PrivateKeyEntry own = issuing.issue(terms("own", 1));

  @Test
  void aRenewedIssuerTakesThePlaceOfItsExpiredCertificate() {
    final Certificate leaf = own.getCertificate();
    final Certificate expired = issuer(-1);
    final Certificate renewed = issuer(1);

    assertThat(chain(leaf, expired, renewed)).startsWith(leaf, renewed);
    assertThat(chain(leaf, renewed, expired)).startsWith(leaf, renewed);
    assertThat(chain(leaf, expired)).containsExactly(leaf, expired);
  }

  /** Returns a certificate of the root for the name and the public key of the issuing authority. */
  private Certificate issuer(int days) {
    final KeyPair pair = new KeyPair(issuing.certificate().getPublicKey(), own.getPrivateKey());
    return root.issue(terms("issuing", days), pair).getCertificate();
  }

  private List<Certificate> chain(Certificate... bundle) {
    return List.of(TlsManagers.chain(new PrivateKeyEntry(own.getPrivateKey(), bundle)));
  }

  private static CertificateTerms terms(String name, int days) {
    final Instant start = Instant.now().minus(Duration.ofDays(2));
    return CertificateTerms.from(start, Duration.ofDays(2L + days), name, List.of());
  }
}

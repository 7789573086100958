package io.cornerstone.server.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.tls.TlsManagers;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** Host names that the JDK refuses to verify are verified all the same. */
class IrregularHostTest {
  private final TestAuthority authority = new TestAuthority();

  private void check(TestAuthority issuer, String peer) throws Exception {
    X509Certificate[] chain = {(X509Certificate) issuer.issue("a", "etcd_1").getCertificate()};
    TlsManagers.checkServer(
        TlsManagers.trust(List.of(authority.certificate())),
        chain,
        "ECDHE_ECDSA",
        SSLContext.getDefault().createSSLEngine(peer, 1));
  }

  @Test
  void theCertificateMustBeTrustedAndContainTheName() throws Exception {
    check(authority, "etcd_1");
    check(authority, "ETCD_1:2379");
    assertThatThrownBy(() -> check(authority, "etcd_2:2379"))
        .hasMessage("certificate is valid for etcd_1, not etcd_2");
    assertThatThrownBy(() -> check(new TestAuthority(), "etcd_1"))
        .isInstanceOf(CertificateException.class);
  }
}

package io.cornerstone.server.tls;

import io.cornerstone.internal.input.HostNames;
import io.cornerstone.internal.input.TlsManagers;
import java.math.BigInteger;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies the certificates of the other side, whether it was called or is the caller: the chain
 * first, then the allowed names, then the revocation list. The messages are those of etcd.
 */
final class CertificateCheck extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager chains;
  private final TlsSettings.Rules rules;
  // Serial numbers. As in etcd, the issuer of the list is not compared.
  private final Set<BigInteger> revoked = new HashSet<>();

  CertificateCheck(
      X509ExtendedTrustManager chains, TlsSettings.Rules rules, List<X509CRL> revocationLists) {
    this.chains = chains;
    this.rules = rules;
    for (X509CRL list : revocationLists) {
      final Set<? extends X509CRLEntry> entries = list.getRevokedCertificates();
      if (entries != null) {
        entries.forEach(entry -> revoked.add(entry.getSerialNumber()));
      }
    }
  }

  /**
   * Verifies the chain of a caller after the handshake, which skips that if it resumes a session.
   * The rules need no second look, since sessions end when the files change.
   */
  void checkAgain(X509Certificate[] chain) throws CertificateException {
    try {
      chains.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
    } catch (CertificateException e) {
      throw HandshakeErrors.explain(e, chain[0], null);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    try {
      chains.checkClientTrusted(chain, authType, engine);
    } catch (CertificateException e) {
      throw HandshakeErrors.explain(e, chain[0], null);
    }
    checkRules(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    try {
      TlsManagers.checkServer(chains, chain, authType, engine);
    } catch (CertificateException e) {
      throw HandshakeErrors.explain(e, chain[0], engine.getPeerHost());
    }
    checkRules(chain);
  }

  private void checkRules(X509Certificate[] chain) throws CertificateException {
    if (!isAllowed(chain[0])) {
      throw new CertificateException("client certificate authentication failed");
    }
    for (X509Certificate certificate : chain) {
      if (revoked.contains(certificate.getSerialNumber())) {
        throw new CertificateException(
            "transport: certificate serial %s revoked"
                .formatted(certificate.getSerialNumber().toString(16).toLowerCase(Locale.ROOT)));
      }
    }
  }

  private boolean isAllowed(X509Certificate leaf) {
    if (!rules.allowedNames().isEmpty()) {
      return rules.allowedNames().contains(HostNames.commonName(leaf.getSubjectX500Principal()));
    }
    return rules.allowedHosts().isEmpty()
        || rules.allowedHosts().stream().anyMatch(HostNames.of(leaf)::matches);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chains.getAcceptedIssuers();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    throw unsupported();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    throw unsupported();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw unsupported();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw unsupported();
  }

  /** Refuses connections whose host name could not be verified. */
  private static CertificateException unsupported() {
    return new CertificateException("certificates are verified for an SSLEngine only");
  }
}

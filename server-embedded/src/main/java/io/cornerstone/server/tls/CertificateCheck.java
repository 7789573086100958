package io.cornerstone.server.tls;

import io.cornerstone.internal.tls.HostNames;
import io.cornerstone.internal.tls.TlsManagers;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the certificates of the other side, whether it was called or is the caller: the chain
 * first, then the limits of a caller's CAs, the allowed names, and the revocation list. Most
 * messages are those of etcd.
 */
final class CertificateCheck extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager chains;
  private final TlsSettings.Rules rules;
  private final @Nullable CaLimits limits;
  private final Revocations revocations;

  /**
   * @param limits applied to callers; null for none
   */
  CertificateCheck(
      X509ExtendedTrustManager chains,
      TlsSettings.Rules rules,
      @Nullable CaLimits limits,
      Revocations revocations) {
    this.chains = chains;
    this.rules = rules;
    this.limits = limits;
    this.revocations = revocations;
  }

  /** Verifies a caller after the handshake, which skips that if it resumes a session. */
  void checkAgain(X509Certificate[] chain) throws CertificateException {
    try {
      chains.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
    } catch (CertificateException e) {
      throw HandshakeErrors.explain(e, chain[0], null);
    }
    checkLimits(chain);
    checkRules(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    try {
      chains.checkClientTrusted(chain, authType, engine);
    } catch (CertificateException e) {
      throw HandshakeErrors.explain(e, chain[0], null);
    }
    checkLimits(chain);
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

  private void checkLimits(X509Certificate[] chain) throws CertificateException {
    final Optional<String> violation =
        limits == null ? Optional.empty() : limits.violation(List.of(chain));
    if (violation.isPresent()) {
      throw new CertificateException(HandshakeErrors.NOT_VERIFIED + violation.get());
    }
  }

  private void checkRules(X509Certificate[] chain) throws CertificateException {
    if (!isAllowed(chain[0])) {
      throw new CertificateException("client certificate authentication failed");
    }
    revocations.check(chain);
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

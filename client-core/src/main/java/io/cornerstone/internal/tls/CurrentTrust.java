package io.cornerstone.internal.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a certificate of the trust store only while it is valid, as etcd does. The JDK ignores the
 * dates of such certificates. Thread-safe.
 */
final class CurrentTrust extends X509ExtendedTrustManager {
  private final Anchors all;
  private final InstantSource clock;
  private volatile Anchors lastValid;

  private record Anchors(List<X509Certificate> certificates, X509ExtendedTrustManager trust) {}

  private interface Check {
    void with(X509ExtendedTrustManager trust) throws CertificateException;
  }

  CurrentTrust(X509ExtendedTrustManager trust, InstantSource clock) {
    this.all = new Anchors(List.of(trust.getAcceptedIssuers()), trust);
    this.clock = clock;
    this.lastValid = all;
  }

  private void check(X509Certificate[] chain, Check check) throws CertificateException {
    check.with(all.trust()); // First, so that other flaws keep their messages.
    final Instant now = clock.instant();
    if (!isValid(chain[0], now)) {
      throw new CertificateExpiredException("the certificate has expired or is not yet valid");
    }
    final List<X509Certificate> valid =
        all.certificates().stream().filter(anchor -> isValid(anchor, now)).toList();
    if (valid.size() < all.certificates().size() && !passes(check, valid)) {
      throw new CertificateExpiredException("the CA certificate has expired or is not yet valid");
    }
  }

  private boolean passes(Check check, List<X509Certificate> valid) throws CertificateException {
    if (valid.isEmpty()) {
      return false;
    }
    final X509ExtendedTrustManager trust = trustIn(valid);
    try {
      check.with(trust);
      return true;
    } catch (CertificateException e) {
      return false; // The chain leads only to certificates that were left out.
    }
  }

  private X509ExtendedTrustManager trustIn(List<X509Certificate> valid)
      throws CertificateException {
    Anchors known = lastValid;
    if (!known.certificates().equals(valid)) {
      try {
        known = new Anchors(valid, TlsManagers.undatedTrust(valid));
      } catch (IOException | GeneralSecurityException e) {
        throw new CertificateException("the JVM cannot create a trust store", e);
      }
      lastValid = known;
    }
    return known.trust();
  }

  static boolean isValid(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && !now.isAfter(certificate.getNotAfter().toInstant());
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain, trust -> trust.checkClientTrusted(chain, authType));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(chain, trust -> trust.checkClientTrusted(chain, authType, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, trust -> trust.checkClientTrusted(chain, authType, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain, trust -> trust.checkServerTrusted(chain, authType));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(chain, trust -> trust.checkServerTrusted(chain, authType, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, trust -> trust.checkServerTrusted(chain, authType, engine));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return all.trust().getAcceptedIssuers();
  }
}

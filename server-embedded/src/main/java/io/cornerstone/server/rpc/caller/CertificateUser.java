package io.cornerstone.server.rpc.caller;

import io.cornerstone.internal.tls.HostNames;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Reads the user name from the certificate of a client. */
final class CertificateUser {
  private static final String CACHED = CertificateUser.class.getName();

  private CertificateUser() {}

  /**
   * Returns the common name of the client's certificate; empty if it has none, and null if there is
   * no certificate.
   */
  static @Nullable String of(SSLSession session) {
    Object cached = session.getValue(CACHED);
    if (cached instanceof String name) {
      return name;
    }
    try {
      Certificate[] chain = session.getPeerCertificates();
      if (chain.length == 0 || !(chain[0] instanceof X509Certificate leaf)) {
        return null;
      }
      String name = HostNames.commonName(leaf.getSubjectX500Principal());
      session.putValue(CACHED, name); // One session serves all calls of a connection.
      return name;
    } catch (SSLPeerUnverifiedException e) {
      return null;
    }
  }
}

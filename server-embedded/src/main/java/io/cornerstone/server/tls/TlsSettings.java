package io.cornerstone.server.tls;

import io.cornerstone.internal.tls.Source;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Settings for the connections of one kind: with clients, or with other members.
 *
 * @param serverKey key and certificate for connections that this server accepts; null if it accepts
 *     none
 * @param clientKey key and certificate for connections that it opens; null for none
 * @param rules which certificates of the other side are accepted
 * @param protocols versions, such as {@code TLSv1.3}
 * @param cipherSuites cipher suites for TLS 1.2; empty for the defaults
 * @param prefersJdk whether the JDK's implementation is used even where OpenSSL would do
 */
public record TlsSettings(
    @Nullable Source<PrivateKeyEntry> serverKey,
    @Nullable Source<PrivateKeyEntry> clientKey,
    Rules rules,
    List<String> protocols,
    List<String> cipherSuites,
    boolean prefersJdk) {
  public TlsSettings {
    protocols = List.copyOf(protocols);
    cipherSuites = List.copyOf(cipherSuites);
  }

  /**
   * Rules for the certificates of the other side.
   *
   * @param trusted CA certificates; null for the default ones of the JVM
   * @param requiresCertificate whether callers must have a certificate
   * @param verifiesServers whether the certificates of called servers are verified
   * @param allowedNames common names, one of which a certificate must have; empty for any
   * @param allowedHosts hosts, for one of which a certificate must be valid; empty for any
   * @param revoked revoked certificates; null for none
   * @param checksAddress whether the certificate of a caller must be valid for its IP address
   */
  public record Rules(
      @Nullable Source<List<X509Certificate>> trusted,
      boolean requiresCertificate,
      boolean verifiesServers,
      Set<String> allowedNames,
      Set<String> allowedHosts,
      @Nullable Source<List<X509CRL>> revoked,
      boolean checksAddress) {
    public Rules {
      allowedNames = Set.copyOf(allowedNames);
      allowedHosts = Set.copyOf(allowedHosts);
    }
  }
}

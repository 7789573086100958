package io.cornerstone.server.boot.port;

import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.tls.TlsAcceptor;
import io.grpc.ServerCredentials;
import java.util.Optional;
import java.util.Set;

/**
 * Decides from the URLs of a listener whether its connections are encrypted, plain, or either.
 *
 * @param protocols what the listener serves
 * @param tls empty if TLS is not configured
 */
public record PortSecurity(SharedPort protocols, Optional<TlsAcceptor> tls) {
  /**
   * Returns the credentials of a listener.
   *
   * @param schemes schemes of its URLs
   */
  public ServerCredentials credentials(Set<String> schemes) {
    if (!schemes.contains("https")) {
      return protocols.plaintext();
    }
    final TlsAcceptor acceptor =
        tls.orElseThrow(() -> new ServerStartException("https URLs need a certificate"));
    return schemes.contains("http") ? protocols.either(acceptor) : protocols.encrypted(acceptor);
  }
}

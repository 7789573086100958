package io.cornerstone.server.boot;

import io.cornerstone.internal.input.Source;
import io.cornerstone.internal.input.TlsManagers;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Finds out whether the peer port admits callers whom the lists of the client port refuse. */
final class OpenPeerPort {
  private static final String WARNING =
      "a caller whom the %s of the client port refuses can act as a member at the peer port, which"
          + " trusts the same CA; set %s, or give the members a CA of their own";

  private OpenPeerPort() {}

  static Optional<String> warning(ServerConfig config) {
    final ListenerConfig on = config.listeners();
    final TlsConfig clients = config.clientTls();
    final TlsConfig peers = config.peerTls();
    final String line;
    if (hasAllowList(peers)) {
      return Optional.empty();
    } else if (hasAllowList(clients)) {
      line = WARNING.formatted("allow list", "--peer-cert-allowed-cn or peerTls.withAllowedNames");
    } else if (clients.revocationList().isPresent() && peers.revocationList().isEmpty()) {
      line = WARNING.formatted("revocation list", "--peer-crl-file or peerTls.withRevocationList");
    } else {
      return Optional.empty();
    }
    final boolean bothVerify =
        (verifiesCallers(clients, on.clientUrls()) || verifiesCallers(clients, on.httpUrls()))
            && verifiesCallers(peers, on.peerUrls());
    return bothVerify && shareCa(clients, peers) ? Optional.of(line) : Optional.empty();
  }

  private static boolean hasAllowList(TlsConfig tls) {
    return !tls.allowedNames().isEmpty() || !tls.allowedHosts().isEmpty();
  }

  /** Auto TLS verifies no caller, and a shared secret gives all callers the same certificate. */
  private static boolean verifiesCallers(TlsConfig tls, List<URI> urls) {
    return urls.stream().anyMatch(TlsSetup::isHttps)
        && tls.identity().isPresent()
        && !TlsSetup.hasSecret(tls)
        && (tls.requiresCertificate() || TlsSetup.trusted(tls) != null);
  }

  private static boolean shareCa(TlsConfig clients, TlsConfig peers) {
    try {
      final List<X509Certificate> ofPeers = cas(peers);
      return cas(clients).stream()
          .anyMatch(ca -> ofPeers.stream().anyMatch(trusted -> isOrHasIssued(trusted, ca)));
    } catch (IOException | GeneralSecurityException e) {
      return false; // The port reports a file that it cannot use.
    }
  }

  /** Returns those of the JVM's trust store for a port without a CA of its own. */
  private static List<X509Certificate> cas(TlsConfig tls)
      throws IOException, GeneralSecurityException {
    final Source<List<X509Certificate>> own = TlsSetup.trusted(tls);
    return own == null
        ? List.of(TlsManagers.trust(null).getAcceptedIssuers())
        : own.reader().read();
  }

  /** Compares the keys, since a renewed certificate of a CA accepts the same callers. */
  private static boolean isOrHasIssued(X509Certificate trusted, X509Certificate ca) {
    if (trusted.getPublicKey().equals(ca.getPublicKey())) {
      return true;
    } else if (!trusted.getSubjectX500Principal().equals(ca.getIssuerX500Principal())) {
      return false;
    }
    try {
      ca.verify(trusted.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false; // Another CA of the same name has issued it.
    }
  }
}

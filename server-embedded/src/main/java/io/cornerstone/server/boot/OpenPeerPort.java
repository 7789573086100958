package io.cornerstone.server.boot;

import io.cornerstone.internal.tls.Source;
import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.credentials.TlsSetup;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Finds out whether the peer port admits callers whom the lists of the client port refuse. */
final class OpenPeerPort {
  private static final String FAULT =
      "a caller whom the %s of the client port refuses can act as a member at the peer port, which"
          + " trusts the same CA; set %s, or give the members a CA of their own";

  private OpenPeerPort() {}

  /** Returns the fault with its remedy. It stops the start unless the peer port is on loopback. */
  static Optional<String> fault(ServerConfig config) {
    final CallerRules clients = CallerRules.ofClients(config);
    final CallerRules peers = CallerRules.ofPeers(config);
    final String line;
    if (peers.hasAllowList()) {
      return Optional.empty();
    } else if (clients.hasAllowList()) {
      line = FAULT.formatted("allow list", peers.names().allowedNames());
    } else if (clients.tls().revocationList().isPresent()
        && peers.tls().revocationList().isEmpty()) {
      line = FAULT.formatted("revocation list", peers.names().revocationList());
    } else {
      return Optional.empty();
    }
    final boolean bothVerify = clients.verifiesCallers() && peers.verifiesCallers();
    return bothVerify && shareCa(clients.tls(), peers.tls()) ? Optional.of(line) : Optional.empty();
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

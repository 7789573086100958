package io.cornerstone.server.boot;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.TlsConfig;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Stops the start of a port that would admit callers whom its settings are meant to keep out. */
public final class CallerCheck {
  private CallerCheck() {}

  /**
   * Checks a member, or an instance with the URLs that it has chosen.
   *
   * @throws ServerStartException with the setting that mends the fault
   */
  public static void check(ServerConfig config) {
    refuse(CallerRules.ofClients(config).refusal());
    final CallerRules peers = CallerRules.ofPeers(config);
    refuse(peers.refusal());
    if (!peers.isLocal()) {
      refuse(OpenPeerPort.fault(config));
    }
  }

  /** As {@link #check}, for a proxy, which has one URL for clients. */
  public static void checkProxy(TlsConfig tls, URI url, List<URI> metricsUrls) {
    refuse(CallerRules.ofProxy(tls, url, metricsUrls).refusal());
  }

  private static void refuse(Optional<String> refusal) {
    if (refusal.isPresent()) {
      throw new ServerStartException(refusal.get());
    }
  }
}

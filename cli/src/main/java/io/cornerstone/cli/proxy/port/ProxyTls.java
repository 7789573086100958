package io.cornerstone.cli.proxy.port;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.credentials.TlsSetup;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.tls.TlsAcceptor;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Sets up TLS for the listeners of a proxy, by the rules of a member's client ports. */
public final class ProxyTls {
  private ProxyTls() {}

  /**
   * Returns empty if none of the URLs is {@code https}.
   *
   * @param dataDir directory for a self-signed certificate
   * @throws io.cornerstone.server.ServerStartException if a certificate is missing or unusable
   */
  public static Optional<TlsAcceptor> acceptor(
      TlsConfig tls, List<URI> urls, Path dataDir, Scheduler scheduler) {
    return new TlsSetup(ServerConfig.DEFAULT, dataDir, new SystemClock(), scheduler)
        .acceptor("proxy", tls, urls, List.of());
  }
}

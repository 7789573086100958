package io.cornerstone.server.boot.instance;

import com.google.common.net.InetAddresses;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.tls.SecretCertificates;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.MaintenanceConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.CallerRules;
import io.cornerstone.server.boot.PortNames;
import io.cornerstone.server.instance.SeedLookup;
import io.cornerstone.server.peer.SocketFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.KeyStore.PrivateKeyEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Completes the configuration of an instance: its security, and the addresses that are not set, so
 * that all instances can have the same settings.
 */
final class InstancePlan {
  private static final Duration HISTORY_KEPT = Duration.ofMinutes(5);
  private static final int ETCD_PEER_PORT = 2380;

  private final ServerConfig config;
  private final SeedLookup lookup;
  private final boolean hasSecret;
  private final Optional<TlsFiles> secret;

  /**
   * @throws ServerStartException if the settings contradict each other, or admit strangers
   */
  InstancePlan(JoinConfig join, ServerConfig given, SeedLookup.Resolver resolver) {
    this.hasSecret = join.secret().isPresent();
    this.secret = secret(join);
    this.config =
        secret.flatMap(TlsFiles::sharedSecretKey).map(key -> secured(given, key)).orElse(given);
    final boolean isEncrypted =
        hasDefaultPeerUrl()
            ? config.peerTls().identity().isPresent()
            : isHttps(config.listeners().peerUrls().get(0)) || hasSecret;
    this.lookup = new SeedLookup(join.addresses(), isEncrypted ? "https" : "http", resolver);
    check();
    if (join.restoresSnapshot() && join.snapshotDir().isEmpty()) {
      throw new ServerStartException("restoring a snapshot file needs the folder of the files");
    }
  }

  /** Derives the keys, which is slow, once for all ports and clients. */
  private static Optional<TlsFiles> secret(JoinConfig join) {
    if (join.secret().isEmpty() && join.acceptedSecret().isPresent()) {
      throw new ServerStartException("an accepted secret needs the instance's own secret too");
    }
    return join.secret()
        .map(TlsFiles.DEFAULT::withSharedSecret)
        .map(own -> join.acceptedSecret().map(own::withAcceptedSecret).orElse(own));
  }

  /** Returns the TLS settings of the instance's clients, if it has a secret. */
  Optional<TlsFiles> secret() {
    return secret;
  }

  /** As {@link TlsConfig#withSharedSecret}. */
  private static TlsConfig secured(TlsConfig tls, PrivateKeyEntry key) {
    return tls.withCertificate(key)
        .withTrustedCas(SecretCertificates.trusted(key))
        .withServerName(SecretCertificates.SERVER_NAME)
        .withAddressCheck(false);
  }

  private static ServerConfig secured(ServerConfig config, PrivateKeyEntry key) {
    if (config.peerTls().identity().isPresent() || config.clientTls().identity().isPresent()) {
      throw new ServerStartException("a shared secret replaces certificates: set only one of them");
    }
    return config
        .withPeerTls(secured(config.peerTls(), key))
        .withClientTls(secured(config.clientTls(), key));
  }

  private void check() {
    final ListenerConfig listeners = config.listeners();
    if (!config.cluster().initialMembers().isEmpty()) {
      throw new ServerStartException("a cluster that forms itself has no initial members");
    }
    if (listeners.peerUrls().size() > 1
        || listeners.advertisedPeerUrls().size() > 1
        || Stream.concat(listeners.peerUrls().stream(), listeners.advertisedPeerUrls().stream())
            .anyMatch(SocketFiles::isSocketFile)) {
      throw new ServerStartException("an instance has one peer URL, with a host and a port");
    }
    if (!checksPeers() && !(lookup.isLoopback() && isLoopback(listeners.peerUrls().get(0)))) {
      throw new ServerStartException(
          "joining needs a shared secret, or an https peer URL with a certificate and a trusted"
              + " CA, unless all addresses are loopback");
    }
  }

  private boolean checksPeers() {
    final TlsConfig tls = config.peerTls();
    return lookup.scheme().equals("https")
        && tls.identity().isPresent()
        && (tls.trustedCaFile().isPresent() || !tls.trustedCas().isEmpty());
  }

  /**
   * Whether the peer port may serve clients. One that admits everybody must not be a way around the
   * certificates, or the permissions of a socket file, that guard the client URLs.
   *
   * @param planned the result of {@link #listeningOn}
   */
  boolean servesClientsOnPeerPort(ServerConfig planned) {
    return checksPeers()
        || planned.listeners().clientUrls().stream()
            .anyMatch(url -> url.getScheme().equals("http"));
  }

  SeedLookup lookup() {
    return lookup;
  }

  /** Returns the peer URLs to try to listen on, in order. Blocks. */
  List<URI> peerUrls() {
    if (!hasDefaultPeerUrl()) {
      return encrypted(config.listeners().peerUrls());
    }
    final List<URI> urls = new ArrayList<>();
    final List<URI> seeds = seeds();
    for (URI seed : seeds) {
      if (isLoopbackOnlyHere(seed)) {
        urls.add(onAllInterfaces(Endpoints.port(seed)));
      } else if (address(seed).filter(InstancePlan::isLocal).isPresent()) {
        urls.add(seed);
      }
    }
    if (!urls.isEmpty()) { // All of them may be taken by other instances on this machine.
      urls.add(at(urls.get(0).getScheme(), urls.get(0), 0));
    } else { // A name may list this instance only later.
      final boolean isSrv = lookup.addresses().get(0).startsWith("srv://");
      final int srvPort = seeds.stream().findFirst().map(Endpoints::port).orElse(ETCD_PEER_PORT);
      final int port = isSrv ? srvPort : lookup.port();
      // Without another address, nothing tells whether the name will list IPv4 or IPv6.
      urls.add(seeds.isEmpty() ? onAllInterfaces(port) : lookup.url(ownAddress(), port));
    }
    return urls;
  }

  /** Such a socket also accepts IPv6. */
  private URI onAllInterfaces(int port) {
    return URI.create(lookup.scheme() + "://0.0.0.0:" + port);
  }

  /** Returns the configuration of an instance that listens on this peer URL. */
  ServerConfig listeningOn(URI peerUrl) {
    final ListenerConfig given = config.listeners();
    final URI advertised =
        given.advertisedPeerUrls().isEmpty()
            ? reachable(peerUrl)
            : encrypted(given.advertisedPeerUrls()).get(0);
    final List<URI> clientUrls =
        given.clientUrls().equals(ListenerConfig.DEFAULT.clientUrls())
            ? List.of(clientUrl(peerUrl))
            : encrypted(given.clientUrls());
    final MaintenanceConfig maintenance = config.maintenance();
    final boolean hasRetention =
        !maintenance.historyKept().isZero()
            || maintenance.revisionsKept() > 0
            || !maintenance.compactsWhenFull();
    return config
        .withName(
            config.name().equals(ServerConfig.DEFAULT.name())
                ? advertised.getRawAuthority()
                : config.name())
        .withListeners(
            given
                .withPeerUrls(List.of(peerUrl))
                .withAdvertisedPeerUrls(List.of(advertised))
                .withClientUrls(clientUrls)
                .withAdvertisedClientUrls(encrypted(given.advertisedClientUrls()))
                .withHttpUrls(encrypted(given.httpUrls())))
        // A member without data then fails to start, instead of founding a cluster.
        .withCluster(config.cluster().withJoinsExisting(true).withRevisionFromClock(false))
        .withLimits(limits())
        .withMaintenance(hasRetention ? maintenance : maintenance.withHistoryKept(HISTORY_KEPT));
  }

  /** Calls wait for cold code and for a change of the leader in each deployment. */
  private LimitConfig limits() {
    final Duration slow = config.raft().electionTimeout().multipliedBy(2);
    final LimitConfig given = config.limits();
    final LimitConfig calls =
        given.slowCallThreshold().equals(LimitConfig.DEFAULT.slowCallThreshold())
            ? given.withSlowCallThreshold(slow)
            : given;
    return given.slowApplyThreshold().equals(LimitConfig.DEFAULT.slowApplyThreshold())
        ? calls.withSlowApplyThreshold(slow)
        : calls;
  }

  /** A port that the user has not asked for must not be a way around the peer certificates. */
  private URI clientUrl(URI peerUrl) {
    final CallerRules clients = CallerRules.ofClients(config);
    final boolean hasCertificate = config.clientTls().identity().isPresent();
    final boolean checksClients =
        hasCertificate && (clients.hasCa() || config.clientTls().requiresCertificate());
    if (checksPeers() && !checksClients) {
      final PortNames names = clients.names();
      throw new ServerStartException(
          ("the instance has peer certificates, but the client port that it would choose admits"
                  + " everybody: set %s and %s, or choose the port with %s")
              .formatted(names.certificate(), names.ca(), names.urls()));
    }
    return at(hasCertificate ? "https" : "http", peerUrl, 0);
  }

  /** Replaces a host that stands for all interfaces by an address of this machine. */
  private URI reachable(URI url) {
    if (!isWildcard(url)) {
      return url;
    }
    final int port = Endpoints.port(url);
    return seeds().stream()
        .filter(this::isLoopbackOnlyHere)
        .findFirst()
        .map(own -> at(url.getScheme(), own, port))
        .orElseGet(() -> lookup.url(ownAddress(), port));
  }

  /**
   * Whether this is the name of this machine, which its hosts file maps to loopback, as Debian's
   * does with 127.0.1.1. The other machines reach that name at another address.
   */
  private boolean isLoopbackOnlyHere(URI seed) {
    return !isLoopback(seed)
        && resolvesToLoopback(seed)
        && !seeds().stream().allMatch(this::resolvesToLoopback);
  }

  private boolean resolvesToLoopback(URI url) {
    return address(url).filter(InetAddress::isLoopbackAddress).isPresent();
  }

  static boolean isWildcard(URI url) {
    final String host = Endpoints.host(url);
    return host != null
        && InetAddresses.isUriInetAddress(host)
        && InetAddresses.forUriString(host).isAnyLocalAddress();
  }

  static URI at(String scheme, URI host, int port) {
    return URI.create(scheme + "://" + Endpoints.requireHost(host) + ":" + port);
  }

  /** Returns the address from which this machine reaches the others. Sends nothing. */
  private InetAddress ownAddress() {
    for (URI seed : seeds()) {
      final Optional<InetAddress> address = address(seed);
      if (address.isPresent()) {
        try (DatagramSocket route = new DatagramSocket()) {
          route.connect(new InetSocketAddress(address.get(), Endpoints.port(seed)));
          if (!route.getLocalAddress().isAnyLocalAddress()) {
            return route.getLocalAddress();
          }
        } catch (SocketException | UncheckedIOException e) {
          // There is no route to this one.
        }
      }
    }
    try {
      final InetAddress own = InetAddress.getLocalHost();
      if (own.isLoopbackAddress() && !lookup.isLoopback()) {
        throw new UnknownHostException("its name stands for " + own.getHostAddress());
      }
      return own;
    } catch (UnknownHostException e) {
      throw new ServerStartException(
          "cannot find the address of this machine, so set the peer URL: " + e.getMessage(), e);
    }
  }

  private List<URI> seeds() {
    try {
      return lookup.resolve().urls().stream().map(URI::create).toList();
    } catch (IOException e) {
      return List.of(); // The instance reports it when it runs.
    }
  }

  private Optional<InetAddress> address(URI url) {
    try {
      return lookup.resolver().addresses(Endpoints.requireHost(url)).stream().findFirst();
    } catch (IOException e) {
      return Optional.empty(); // The name of an instance that does not run yet.
    }
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  private boolean hasDefaultPeerUrl() {
    return config.listeners().peerUrls().equals(ListenerConfig.DEFAULT.peerUrls());
  }

  /** A secret turns {@code http} into {@code https}, so that it is the only setting needed. */
  private List<URI> encrypted(List<URI> urls) {
    return urls.stream()
        .map(url ->
            hasSecret && url.getScheme().equals("http")
                ? at("https", url, Endpoints.port(url))
                : url)
        .toList();
  }

  private static boolean isHttps(URI url) {
    return url.getScheme().equals("https");
  }

  private static boolean isLoopback(URI url) {
    return SeedLookup.isLoopback(Endpoints.requireHost(url));
  }

  /** Returns the given settings with the secret applied, before any address is chosen. */
  ServerConfig config() {
    return config;
  }
}

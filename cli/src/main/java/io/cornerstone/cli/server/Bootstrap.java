package io.cornerstone.cli.server;

import io.cornerstone.cli.discovery.RegistryDiscovery;
import io.cornerstone.cli.discovery.RegistrySettings;
import io.cornerstone.cli.discovery.SrvDiscovery;
import io.cornerstone.cli.discovery.SystemSrvLookup;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagType;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.cli.flags.UrlParser;
import io.cornerstone.cli.settings.DiscoveryFlags;
import io.cornerstone.cli.settings.DiscoverySettings;
import io.cornerstone.cli.v2.client.V2Client;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.Log;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.boot.CallerCheck;
import io.cornerstone.server.datadir.InitialCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Discovers the initial cluster members, by DNS or a registry, if the flags do not list them. A
 * member that already has data skips discovery.
 */
final class Bootstrap {
  private static final Log log = Log.of(Bootstrap.class);

  private final FlagValues values;
  private final ServerConfig config; // Without the discovered members.

  private Bootstrap(FlagValues values, ServerConfig config) {
    this.values = values;
    this.config = config;
  }

  /**
   * Returns the configuration with the discovered members. May block until all of them have
   * registered.
   *
   * @throws ServerStartException if discovery fails
   */
  static ServerConfig complete(ServerConfig configured, FlagValues values) {
    CallerCheck.check(configured); // Discovery would register a member that then cannot start.
    final DiscoverySettings settings = DiscoverySettings.of(values);
    final ServerConfig config = verifyingDomain(configured, settings.srvDomain());
    final Bootstrap bootstrap = new Bootstrap(values, config);
    if (!settings.isOn()) {
      return config;
    }
    if (bootstrap.hasData()) {
      log.info("skipping discovery, member already has data: name={}", config.name());
      return config;
    }
    try {
      return settings.srvDomain().isEmpty()
          ? bootstrap.byRegistry(settings)
          : bootstrap.byDns(settings);
    } catch (IOException e) {
      throw new ServerStartException(OneLine.of(e), e);
    }
  }

  /**
   * Without a CA of their own, members must have a certificate for the domain: a forged record can
   * name any host that has a public certificate. This also holds after a restart, since the stored
   * URLs came from the records.
   */
  private static ServerConfig verifyingDomain(ServerConfig config, String domain) {
    final String name = domain.replaceFirst("\\.$", "");
    return name.isBlank() || config.peerTls().trustedCaFile().isPresent()
        ? config
        : config.withPeerTls(config.peerTls().withServerName(name));
  }

  private boolean hasData() {
    return config
        .storage()
        .walDir()
        .or(() -> config.storage().dataDir().map(dir -> dir.resolve("member/wal")))
        .map(Bootstrap::hasSegments)
        .orElse(false);
  }

  /** Looks for segments, since the directory of the log may exist before the member has data. */
  private static boolean hasSegments(Path walDir) {
    try (DirectoryStream<Path> segments = Files.newDirectoryStream(walDir, "*.wal")) {
      return segments.iterator().hasNext();
    } catch (IOException e) {
      return false; // The server reports a directory that exists but cannot be read.
    }
  }

  private ServerConfig byDns(DiscoverySettings settings) throws IOException {
    final Map<String, List<URI>> members =
        new SrvDiscovery(new SystemSrvLookup())
            .find(
                settings.srvDomain(),
                settings.srvName(),
                config.name(),
                config.listeners().advertisedPeerUrls());
    log.info("members found in DNS: domain={} members={}", settings.srvDomain(), members);
    final List<URI> own = members.getOrDefault(config.name(), List.of());
    return config
        .withCluster(clusterOf(members))
        .withListeners(config.listeners().withAdvertisedPeerUrls(own));
  }

  private ServerConfig byRegistry(DiscoverySettings settings) throws IOException {
    requireTlsUsed(settings);
    final String name = config.name();
    final List<String> urls =
        config.listeners().advertisedPeerUrls().stream().map(URI::toString).sorted().toList();
    final String token = settings.url().map(URI::toString).orElse(settings.token());
    final long id = InitialCluster.of(name, Map.of(name, urls), token).identity().memberId();
    final String member =
        urls.stream().map(url -> name + "=" + url).collect(Collectors.joining(","));
    final RegistryDiscovery discovery = new RegistryDiscovery(Bootstrap::pause);
    final String cluster =
        settings.url().isPresent()
            ? discovery.join(directory(settings), id, member)
            : discovery.join(registry(settings), id, member);
    try {
      return config.withCluster(clusterOf(UrlParser.parseMembers(cluster)).withToken(token));
    } catch (FlagType.BadValueException e) {
      throw new IOException("discovery: invalid peer URL: " + e.getMessage(), e);
    }
  }

  private void requireTlsUsed(DiscoverySettings settings) throws IOException {
    final List<String> files =
        Stream.of(
                DiscoveryFlags.DISCOVERY_CACERT,
                DiscoveryFlags.DISCOVERY_CERT,
                DiscoveryFlags.DISCOVERY_KEY)
            .filter(flag -> !values.get(flag).isEmpty())
            .map(values::name)
            .toList();
    final Flag<?> source =
        settings.url().isPresent() ? DiscoveryFlags.DISCOVERY : DiscoveryFlags.DISCOVERY_ENDPOINTS;
    final List<String> endpoints =
        settings
            .url()
            .map(
                url -> List.of(url.getScheme() + "://" + url.getRawAuthority())) // Hides its token.
            .orElse(settings.endpoints());
    try {
      PlainEndpoints.requireTlsUsed(endpoints, values.name(source), files);
    } catch (IllegalArgumentException e) {
      throw new IOException("discovery: " + e.getMessage(), e);
    }
  }

  private ClusterConfig clusterOf(Map<String, List<URI>> members) throws IOException {
    try {
      return config.cluster().withInitialMembers(members);
    } catch (IllegalArgumentException e) {
      throw new IOException("discovery: " + e.getMessage(), e);
    }
  }

  private static void pause(Duration length) {
    LockSupport.parkNanos(length.toNanos());
  }

  private V2Client directory(DiscoverySettings settings) throws IOException {
    final RegistrySettings.Tls flags = tls().orElse(RegistrySettings.Tls.DEFAULT);
    TlsFiles files = TlsFiles.DEFAULT;
    if (!flags.authorityFile().isEmpty()) {
      files = files.withTrustedCa(FileNames.path(flags.authorityFile()));
    }
    if (!flags.certificateFile().isEmpty()) {
      files =
          files.withCertificate(
              FileNames.path(flags.certificateFile()), FileNames.path(flags.keyFile()));
    }
    final Proxy proxy =
        settings
            .proxy()
            .map(url -> URI.create(Endpoints.withoutUserInfo(url.toString())))
            .map(url ->
                new InetSocketAddress(
                    Endpoints.requireHost(url), Endpoints.port(url) < 0 ? 80 : Endpoints.port(url)))
            .map(address -> new Proxy(Proxy.Type.HTTP, address))
            .orElse(Proxy.NO_PROXY);
    return new V2Client(settings.url().orElseThrow(), files, proxy, settings.requestTimeout());
  }

  private RegistrySettings registry(DiscoverySettings settings) {
    return new RegistrySettings(
        settings.endpoints(),
        settings.token(),
        settings.dialTimeout(),
        settings.requestTimeout(),
        values.get(DiscoveryFlags.DISCOVERY_KEEPALIVE_TIME),
        values.get(DiscoveryFlags.DISCOVERY_KEEPALIVE_TIMEOUT),
        tls(),
        settings.user(),
        settings.password());
  }

  private Optional<RegistrySettings.Tls> tls() {
    final RegistrySettings.Tls tls =
        new RegistrySettings.Tls(
            values.get(DiscoveryFlags.DISCOVERY_CERT),
            values.get(DiscoveryFlags.DISCOVERY_KEY),
            values.get(DiscoveryFlags.DISCOVERY_CACERT),
            values.get(DiscoveryFlags.DISCOVERY_INSECURE_SKIP_TLS_VERIFY));
    final boolean isPlain =
        values.get(DiscoveryFlags.DISCOVERY_INSECURE_TRANSPORT)
            && tls.equals(RegistrySettings.Tls.DEFAULT);
    return isPlain ? Optional.empty() : Optional.of(tls);
  }
}

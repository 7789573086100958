package io.cornerstone.cli.proxy;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.env.MemoryBudget;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Configuration of a {@link GrpcProxy}. Immutable: start from {@link #DEFAULT}; the {@code with}
 * methods return a changed copy, or throw an {@link IllegalArgumentException} for an invalid value.
 */
public final class ProxyConfig {
  /** A proxy on a free port of the loopback interface, for a member at {@code 127.0.0.1:2379}. */
  public static final ProxyConfig DEFAULT = new ProxyConfig(new Settings());

  private static final int PORT_MAX = 65_535;
  private static final Duration DURATION_MAX = Duration.ofDays(365);

  final Settings settings; // Never changed.

  static final class Settings implements Cloneable {
    List<String> endpoints = List.of("127.0.0.1:2379");
    Duration endpointSyncInterval = Duration.ZERO;
    String listenAddress = "127.0.0.1:0";
    String metricsUrl = "";
    String advertisedUrl = "";
    String namespace = "";
    Duration cacheAgeMax = Duration.ofSeconds(1);
    boolean strictOrdering = false;
    Duration progressInterval = Duration.ofMinutes(10);
    long backlogBytesMax = 32 << 20;
    LimitConfig clientLimits = LimitConfig.DEFAULT;
    int responseBytesMax = Integer.MAX_VALUE;
    TlsConfig clientTls = TlsConfig.DEFAULT;
    Path dataDir = Path.of("default.proxy");
    TlsFiles memberTls = TlsFiles.DEFAULT;
    boolean memberVerification = true;
    Duration pingInterval = Duration.ZERO;
    Duration pingTimeout = Duration.ofSeconds(20);
    boolean pingsWithoutCalls;
    String resolverPrefix = "";
    Duration resolverTtl = Duration.ZERO;
    Optional<Credentials> credentials = Optional.empty();

    MemoryBudget memory() {
      return new MemoryBudget(clientLimits.memoryBudgetBytes());
    }

    Settings copy() {
      try {
        return (Settings) clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private ProxyConfig(Settings settings) {
    this.settings = settings;
  }

  /**
   * Sets the members, as {@code host:port} or as {@code http}, {@code https} or {@code unix} URLs.
   * Without a scheme, TLS is used if any TLS setting for members is changed. Default {@code
   * 127.0.0.1:2379}.
   */
  public ProxyConfig withEndpoints(List<String> endpoints) {
    check(!endpoints.isEmpty(), "at least one endpoint is needed");
    endpoints.forEach(EndpointSpec::parseAddress);
    return with(changed -> changed.endpoints = List.copyOf(endpoints));
  }

  /**
   * Sets how often the members in the member list are added to the endpoints. Default zero: never.
   */
  public ProxyConfig withEndpointSyncInterval(Duration endpointSyncInterval) {
    checkDuration("endpointSyncInterval", endpointSyncInterval);
    return with(changed -> changed.endpointSyncInterval = endpointSyncInterval);
  }

  /**
   * Sets the {@code host:port} for gRPC and HTTP. Default: a free port of the loopback interface.
   */
  public ProxyConfig withListenAddress(String listenAddress) {
    listenUrl("http://" + listenAddress);
    return with(changed -> changed.listenAddress = listenAddress);
  }

  /**
   * Sets a further {@code http} or {@code https} URL for metrics and health. Default empty: none.
   */
  public ProxyConfig withMetricsUrl(String metricsUrl) {
    if (!metricsUrl.isEmpty()) {
      listenUrl(metricsUrl);
    }
    return with(changed -> changed.metricsUrl = metricsUrl);
  }

  /**
   * Sets the address that the member list shows instead of the members. Default empty: the list
   * shows the members, unless the proxy {@linkplain #withRegistration registers} with its own
   * endpoint.
   */
  public ProxyConfig withAdvertisedUrl(String advertisedUrl) {
    return with(changed -> changed.advertisedUrl = requireNonNull(advertisedUrl, "advertisedUrl"));
  }

  /** Sets a prefix for all keys, which clients do not see. Default empty. */
  public ProxyConfig withNamespace(String namespace) {
    return with(changed -> changed.namespace = requireNonNull(namespace, "namespace"));
  }

  /**
   * Sets how long the cache may hide a change that did not pass through the proxy. Zero disables
   * the cache. Default 1 s.
   */
  public ProxyConfig withCacheAgeMax(Duration cacheAgeMax) {
    checkDuration("cacheAgeMax", cacheAgeMax);
    return with(changed -> changed.cacheAgeMax = cacheAgeMax);
  }

  /**
   * Sets whether stale serializable reads fail while the cluster has no quorum. A read is stale if
   * its revision is older than that of an earlier response. Default false.
   */
  public ProxyConfig withStrictOrdering(boolean strictOrdering) {
    return with(changed -> changed.strictOrdering = strictOrdering);
  }

  /**
   * Sets the interval of progress notifications for idle watchers, in addition to those of the
   * members. At least 100 ms; default 10 minutes.
   */
  public ProxyConfig withProgressInterval(Duration progressInterval) {
    checkDuration("progressInterval", progressInterval);
    check(progressInterval.toMillis() >= 100, "progressInterval must be at least 100 ms");
    return with(changed -> changed.progressInterval = progressInterval);
  }

  /**
   * Sets the memory for recent events. A slow watcher that needs older ones gets them from a
   * member. Default 32 MiB; a quarter of the memory budget is the most that takes effect.
   */
  public ProxyConfig withBacklogBytesMax(long backlogBytesMax) {
    check(backlogBytesMax >= 0, "backlogBytesMax must not be negative");
    return with(changed -> changed.backlogBytesMax = backlogBytesMax);
  }

  /**
   * Sets the limits for clients. The proxy uses the size of requests, which should be that of the
   * members, the calls per connection, the settings for pings, and the memory budget.
   */
  public ProxyConfig withClientLimits(LimitConfig clientLimits) {
    return with(changed -> changed.clientLimits = requireNonNull(clientLimits, "clientLimits"));
  }

  /** Sets the maximum size of a response of a member. Default: no limit. */
  public ProxyConfig withResponseBytesMax(int responseBytesMax) {
    check(responseBytesMax > 0, "responseBytesMax must be positive");
    return with(changed -> changed.responseBytesMax = responseBytesMax);
  }

  /**
   * Sets TLS for clients; with a certificate, all their connections are encrypted. A client
   * certificate does not identify a user.
   */
  public ProxyConfig withClientTls(TlsConfig clientTls) {
    return with(changed -> changed.clientTls = requireNonNull(clientTls, "clientTls"));
  }

  /** Sets the directory for a self-signed certificate. Default {@code default.proxy}. */
  public ProxyConfig withDataDir(Path dataDir) {
    return with(changed -> changed.dataDir = requireNonNull(dataDir, "dataDir"));
  }

  /**
   * Sets TLS for members. The certificate must have no common name, since all clients without a
   * token would act as that user.
   *
   * @throws IllegalArgumentException if it has a trust manager, a key manager, protocols or ciphers
   */
  public ProxyConfig withMemberTls(TlsFiles memberTls) {
    requireNonNull(memberTls, "memberTls");
    if (memberTls.trustManager().isPresent() || memberTls.keyManager().isPresent()) {
      throw new IllegalArgumentException(
          "memberTls takes files or a shared secret, not a trust manager or a key manager");
    }
    if (!memberTls.protocols().isEmpty() || !memberTls.ciphers().isEmpty()) {
      throw new IllegalArgumentException("memberTls cannot restrict protocols or ciphers");
    }
    return with(changed -> changed.memberTls = memberTls);
  }

  /** Sets whether the certificates of members are verified. Default true. */
  public ProxyConfig withMemberVerification(boolean memberVerification) {
    return with(changed -> changed.memberVerification = memberVerification);
  }

  /**
   * Sets the HTTP/2 pings to members.
   *
   * @param interval zero, the default, for no pings
   * @param timeout how long a ping may be unanswered before the connection is closed
   * @param withoutCalls whether idle connections get pings too
   */
  public ProxyConfig withMemberPings(Duration interval, Duration timeout, boolean withoutCalls) {
    checkDuration("the ping interval", interval);
    checkDuration("the ping timeout", timeout);
    check(interval.isZero() || !timeout.isZero(), "the ping timeout must be positive");
    return with(changed -> {
      changed.pingInterval = interval;
      changed.pingTimeout = timeout;
      changed.pingsWithoutCalls = withoutCalls;
    });
  }

  /**
   * Registers the proxy in the cluster. The member list then shows all proxies with the same
   * prefix.
   *
   * @param ttl how long a dead proxy stays listed; at least a second
   */
  public ProxyConfig withRegistration(String prefix, Duration ttl) {
    check(!prefix.isEmpty(), "invalid resolver-prefix \"\"");
    check(
        ttl.toSeconds() >= 1 && ttl.compareTo(DURATION_MAX) <= 0,
        "invalid resolver-ttl " + ttl.toSeconds());
    return with(changed -> {
      changed.resolverPrefix = prefix;
      changed.resolverTtl = ttl;
    });
  }

  /**
   * Sets the user for registration and endpoint sync under access control. It is never used for
   * clients.
   */
  public ProxyConfig withCredentials(Credentials credentials) {
    return with(changed -> changed.credentials = Optional.of(credentials));
  }

  private ProxyConfig with(Consumer<Settings> change) {
    Settings changed = settings.copy();
    change.accept(changed);
    return new ProxyConfig(changed);
  }

  /**
   * Parses a URL to listen on. Without a host, it stands for all interfaces. A login has no effect,
   * and is removed so that no message repeats it.
   */
  static URI listenUrl(String text) {
    String refusal = "cannot listen on " + Endpoints.printable(text) + ": ";
    URI url;
    try {
      url = new URI(text.replace("://:", "://0.0.0.0:"));
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(refusal + e.getReason()); // Its message has the login.
    }
    check(
        text.matches("https?://[^/]*/?")
            && url.getHost() != null
            && url.getPort() >= 0
            && url.getPort() <= PORT_MAX,
        refusal + "expected a host and a port");
    return URI.create(url.getScheme() + "://" + url.getHost() + ":" + url.getPort());
  }

  private static void checkDuration(String name, Duration value) {
    check(
        !value.isNegative() && value.compareTo(DURATION_MAX) <= 0,
        name + " must be from zero to a year");
  }

  private static void check(boolean isValid, String message) {
    if (!isValid) {
      throw new IllegalArgumentException(message);
    }
  }
}

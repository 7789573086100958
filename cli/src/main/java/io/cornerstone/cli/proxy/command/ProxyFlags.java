package io.cornerstone.cli.proxy.command;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.gateway.GatewayEndpoint;
import io.cornerstone.cli.gateway.SrvEndpoints;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.cli.settings.LimitSettings;
import io.cornerstone.cli.settings.TlsFlags;
import io.cornerstone.cli.settings.TlsSettings;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.TlsConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The flags of {@code grpc-proxy start}, and their conversion. */
public final class ProxyFlags {
  public static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup FLAGS = new FlagGroup(TABLE, Flag.Group.MEMBER);
  private static final Duration SRV_CHECK_TIMEOUT = Duration.ofSeconds(5);

  private static final Flag<String> LISTEN_ADDR =
      text("listen-addr", "127.0.0.1:23790", "Address for gRPC and HTTP.");
  private static final Flag<String> ADVERTISE =
      text(
          "advertise-client-url",
          "127.0.0.1:23790",
          "Address in the member list; follows listen-addr. Empty shows the real members.");
  private static final Flag<String> METRICS_ADDR =
      text("metrics-addr", "", "A further URL for metrics and health.");
  private static final Flag<String> ENDPOINTS =
      text("endpoints", "127.0.0.1:2379", "Members, separated by commas.");
  private static final Flag<Duration> AUTO_SYNC =
      time(
          "endpoints-auto-sync-interval", "0s", "Time between reads of the member list; 0: never.");
  private static final Flag<String> SRV =
      text("discovery-srv", "", "Domain whose SRV records name the members.");
  private static final Flag<String> SRV_NAME =
      text("discovery-srv-name", "", "Suffix of the SRV service name.");
  private static final Flag<Boolean> INSECURE_SRV =
      toggle("insecure-discovery", "Use SRV records without a TLS check.");
  private static final Flag<String> RESOLVER_PREFIX =
      text("resolver-prefix", "", "Prefix under which proxies register for the member list.");
  private static final Flag<Long> RESOLVER_TTL =
      FLAGS.works(
          "resolver-ttl",
          FlagType.number(Long.MIN_VALUE, Long.MAX_VALUE, "seconds"),
          "0",
          "Seconds for which a dead proxy stays registered.");
  private static final Flag<String> USER =
      text("user", "", "User for registration and auto sync under access control.");
  private static final Flag<String> PASSWORD_FILE =
      text("password-file", "", "Path of a file whose first line is the password of that user.");
  private static final Flag<String> NAMESPACE = text("namespace", "", "Prefix for all keys.");
  private static final Flag<Duration> CACHE_AGE =
      time("cache-max-age", "1s", "Age limit of cached serializable reads; 0: no cache.");
  private static final Flag<Boolean> ORDERING =
      toggle(
          "experimental-serializable-ordering",
          "Without a quorum, fail serializable reads that would go back in time.");
  private static final Flag<Duration> PROGRESS =
      time("watch-progress-notify-interval", "10m", "Time between progress notifications.");
  private static final Flag<Long> BACKLOG =
      bytes(
          "watch-backlog-bytes",
          "33554432",
          "Memory for events that slow watchers have yet to read.");
  private static final Flag<Long> SEND_BYTES =
      bytes("max-send-bytes", "1572864", "The max-request-bytes of the members.");
  private static final Flag<Long> RECEIVE_BYTES =
      bytes("max-recv-bytes", "2147483647", "Maximum size of a response of a member.");
  private static final Flag<Long> MEMORY =
      FLAGS.works(
          "memory-budget-bytes",
          FlagType.number(0, Long.MAX_VALUE, "bytes"),
          "0",
          "Memory for requests, responses, events and the cache; 0 derives it from the heap.");
  private static final Flag<Long> STREAMS =
      FLAGS.works(
          "max-concurrent-streams",
          FlagType.number(1, 0xffff_ffffL, "streams"),
          "4294967295",
          "Maximum number of calls on one connection of a client.");
  private static final Flag<Duration> CLIENT_PING_MIN =
      time("grpc-keepalive-min-time", "5s", "Minimum time between pings of a client.");
  private static final Flag<Duration> PING =
      time("grpc-keepalive-interval", "2h", "Time between pings to an idle client; 0: none.");
  private static final Flag<Duration> PING_TIMEOUT =
      time("grpc-keepalive-timeout", "20s", "Time limit for a client's answer to a ping.");
  private static final Flag<Duration> DIAL_PING =
      time("dial-keepalive-time", "0s", "Time between pings to a member; 0: none.");
  private static final Flag<Duration> DIAL_PING_TIMEOUT =
      time("dial-keepalive-timeout", "20s", "Time limit for a member's answer to a ping.");
  private static final Flag<Boolean> IDLE_PINGS =
      toggle("permit-without-stream", "Ping members also while there are no calls.");
  static final Flag<Boolean> DEBUG = toggle("debug", "Log at the level debug.");
  static final Flag<Boolean> HELP = toggle("help", "Print this text.");
  private static final Flag<String> CERT =
      text("cert", "", "Path of the certificate for members; it must have no common name.");
  private static final Flag<String> KEY = text("key", "", "Path of the key of cert.");
  private static final Flag<String> CA =
      text("cacert", "", "Path of the CA certificates that verify members.");
  private static final Flag<Boolean> UNVERIFIED =
      toggle("insecure-skip-tls-verify", "Do not verify the certificates of members.");
  private static final Flag<String> DATA_DIR =
      text("data-dir", "default.proxy", "Directory for the certificate of auto-tls.");
  private static final Flag<String> SUITES =
      text("listen-cipher-suites", "", "Cipher suites for clients with TLS 1.2.");

  static {
    TlsFlags.Side side = TlsFlags.CLIENTS;
    List.of(
            side.certificate(),
            side.key(),
            side.trustedCa(),
            side.revocationList(),
            side.isSelfSigned(),
            TlsFlags.SELF_SIGNED_CERT_VALIDITY,
            TlsFlags.TLS_MIN_VERSION,
            TlsFlags.TLS_MAX_VERSION)
        .forEach(TABLE::add);
    FlagGroup other = new FlagGroup(TABLE, Flag.Group.OTHER);
    other.refuses(
        "experimental-leasing-prefix",
        FlagType.TEXT,
        "",
        "Serve linearizable reads from leased keys.",
        "linearizable reads always go to a member");
    other.accepts(
        "enable-pprof",
        FlagType.SWITCH,
        "false",
        "Serve Go profiles.",
        "use the JDK Flight Recorder");
    other.accepts(
        "experimental-enable-grpc-logging",
        FlagType.SWITCH,
        "false",
        "Log requests and responses.",
        "keys, values and passwords are never logged");
  }

  private ProxyFlags() {}

  /**
   * Converts the flags.
   *
   * @throws IllegalArgumentException if a value is not allowed
   * @throws IOException if a file cannot be read
   */
  static ProxyConfig toConfig(FlagValues values) throws IOException {
    List<String> endpoints = endpoints(values, SRV_CHECK_TIMEOUT);
    ProxyConfig config =
        ProxyConfig.DEFAULT
            .withListenAddress(values.get(LISTEN_ADDR))
            .withAdvertisedUrl(values.get(values.isGiven(ADVERTISE) ? ADVERTISE : LISTEN_ADDR))
            .withMetricsUrl(values.get(METRICS_ADDR))
            .withEndpoints(endpoints)
            .withEndpointSyncInterval(values.get(AUTO_SYNC))
            .withNamespace(values.get(NAMESPACE))
            .withCacheAgeMax(values.get(CACHE_AGE))
            .withStrictOrdering(values.get(ORDERING))
            .withProgressInterval(values.get(PROGRESS))
            .withBacklogBytesMax(values.get(BACKLOG))
            .withClientLimits(limits(values))
            .withResponseBytesMax(values.get(RECEIVE_BYTES).intValue())
            .withMemberPings(
                values.get(DIAL_PING), values.get(DIAL_PING_TIMEOUT), values.get(IDLE_PINGS))
            .withClientTls(clientTls(values))
            .withDataDir(FileNames.path(values.get(DATA_DIR)))
            .withMemberTls(memberTls(values))
            .withMemberVerification(!values.get(UNVERIFIED));
    PlainEndpoints.requireTlsUsed(
        endpoints,
        "--endpoints",
        Stream.of(CA, CERT, KEY)
            .filter(flag -> !values.get(flag).isEmpty())
            .map(flag -> "--" + flag.name())
            .toList());
    if (!values.get(RESOLVER_PREFIX).isEmpty() || values.get(RESOLVER_TTL) != 0) {
      config =
          config.withRegistration(
              values.get(RESOLVER_PREFIX), Duration.ofSeconds(values.get(RESOLVER_TTL)));
    }
    return hasBoth(values, USER, PASSWORD_FILE)
        ? config.withCredentials(credentials(values))
        : config;
  }

  public static List<String> endpoints(FlagValues values, Duration checkTimeout)
      throws IOException {
    String domain = values.get(SRV);
    if (!domain.isEmpty()) {
      SrvEndpoints records = new SrvEndpoints(domain, values.get(SRV_NAME));
      boolean isVerified = !values.get(INSECURE_SRV);
      List<GatewayEndpoint> found =
          isVerified
              ? records.verified(memberTls(values).trustedCa(), checkTimeout)
              : records.unverified();
      if (!found.isEmpty()) {
        return found.stream()
            .map(member -> (isVerified ? "https://" : "") + member.host() + ":" + member.port())
            .toList();
      }
      // Not a constant: this class is initialized before the log is set up.
      Log.of(ProxyFlags.class)
          .warn("no usable SRV record, using --endpoints: domain={}", Endpoints.printable(domain));
    }
    return Endpoints.split(values.get(ENDPOINTS)).stream().distinct().toList();
  }

  private static LimitConfig limits(FlagValues values) {
    return LimitConfig.DEFAULT
        .withRequestBytesMax(values.get(SEND_BYTES).intValue())
        .withCallsPerConnectionMax((int) Math.min(Integer.MAX_VALUE, values.get(STREAMS)))
        .withMemoryBudgetBytes(LimitSettings.memoryBudget(values.get(MEMORY)))
        .withClientPingIntervalMin(values.get(CLIENT_PING_MIN))
        .withPings(values.get(PING), values.get(PING_TIMEOUT));
  }

  /** The flags are those of a member, except for the name of the cipher suites. */
  private static TlsConfig clientTls(FlagValues values) {
    Map<String, FlagValues.Given> given = new HashMap<>(values.given());
    given.put(
        TlsFlags.CIPHER_SUITES.name(),
        new FlagValues.Given(values.get(SUITES), values.source(SUITES)));
    return TlsSettings.proxyClients(new FlagValues(given, List.of(), false));
  }

  private static TlsFiles memberTls(FlagValues values) {
    TlsFiles files =
        values.get(CA).isEmpty()
            ? TlsFiles.DEFAULT
            : TlsFiles.DEFAULT.withTrustedCa(FileNames.path(values.get(CA)));
    return hasBoth(values, CERT, KEY)
        ? files.withCertificate(FileNames.path(values.get(CERT)), FileNames.path(values.get(KEY)))
        : files;
  }

  private static Credentials credentials(FlagValues values) throws IOException {
    Path file = FileNames.path(values.get(PASSWORD_FILE));
    try {
      return new Credentials(values.get(USER), TextFile.read(file).lines().findFirst().orElse(""));
    } catch (IOException e) {
      throw new IOException("cannot read --password-file: " + TextFile.reason(e), e);
    }
  }

  private static boolean hasBoth(FlagValues values, Flag<String> one, Flag<String> other) {
    if (values.get(one).isEmpty() != values.get(other).isEmpty()) {
      throw new BadUsageException(
          "--%s and --%s must be set together".formatted(one.name(), other.name()));
    }
    return !values.get(one).isEmpty();
  }

  private static Flag<String> text(String name, String defaultText, String help) {
    return FLAGS.works(name, FlagType.TEXT, defaultText, help);
  }

  private static Flag<Duration> time(String name, String defaultText, String help) {
    return FLAGS.works(name, FlagType.duration(), defaultText, help);
  }

  private static Flag<Long> bytes(String name, String defaultText, String help) {
    return FLAGS.works(name, FlagType.number(1, Integer.MAX_VALUE, "bytes"), defaultText, help);
  }

  private static Flag<Boolean> toggle(String name, String help) {
    return FLAGS.works(name, FlagType.SWITCH, "false", help);
  }
}

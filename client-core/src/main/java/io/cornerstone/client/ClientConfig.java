package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.transport.FixedToken;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.PasswordFile;
import io.cornerstone.internal.text.TokenText;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a client. Immutable; start from {@link #DEFAULT}, or read it {@linkplain
 * #fromFile from a file} or {@linkplain #fromEnvironment from the environment}.
 *
 * <pre>{@code
 * ClientConfig config =
 *     ClientConfig.DEFAULT
 *         .withEndpoints("https://a:2379", "https://b:2379")
 *         .withCredentials(new Credentials("anna", password))
 *         .withCallTimeout(Duration.ofSeconds(3));
 * }</pre>
 *
 * <p>The {@code with…} methods throw {@link IllegalArgumentException} for a value out of bounds;
 * the message has the bounds.
 */
public final class ClientConfig {
  /** One member at {@code http://127.0.0.1:2379}. */
  public static final ClientConfig DEFAULT = new ClientConfig(new ConfigDraft());

  private final List<String> endpoints;
  private final Duration callTimeout;
  private final Duration connectTimeout;
  private final Duration pingInterval;
  private final Duration pingTimeout;
  private final Duration backoffFirst;
  private final Duration backoffMax;
  private final @Nullable Executor callbackExecutor;
  private final @Nullable Credentials credentials;
  private final @Nullable Path passwordFile;
  private final @Nullable Supplier<String> tokenSupplier;
  private final TlsFiles tls;
  private final Duration memberSyncInterval;
  private final @Nullable Duration tokenTtl;
  private final int watchStreamsMax;
  private final String keyPrefix;
  private final String endpointsName;
  private final List<String> tlsNames;

  private ClientConfig(ConfigDraft draft) {
    endpoints = draft.endpoints;
    callTimeout = draft.callTimeout;
    connectTimeout = draft.connectTimeout;
    pingInterval = draft.pingInterval;
    pingTimeout = draft.pingTimeout;
    backoffFirst = draft.backoffFirst;
    backoffMax = draft.backoffMax;
    callbackExecutor = draft.callbackExecutor;
    credentials = draft.credentials;
    passwordFile = draft.passwordFile;
    tokenSupplier = draft.tokenSupplier;
    tls = draft.tls;
    memberSyncInterval = draft.memberSyncInterval;
    tokenTtl = draft.tokenTtl;
    watchStreamsMax = draft.watchStreamsMax;
    keyPrefix = draft.keyPrefix;
    endpointsName = draft.endpointsName;
    tlsNames = draft.tlsNames;
  }

  private ConfigDraft draft() {
    ConfigDraft draft = new ConfigDraft();
    draft.endpoints = endpoints;
    draft.callTimeout = callTimeout;
    draft.connectTimeout = connectTimeout;
    draft.pingInterval = pingInterval;
    draft.pingTimeout = pingTimeout;
    draft.backoffFirst = backoffFirst;
    draft.backoffMax = backoffMax;
    draft.callbackExecutor = callbackExecutor;
    draft.credentials = credentials;
    draft.passwordFile = passwordFile;
    draft.tokenSupplier = tokenSupplier;
    draft.tls = tls;
    draft.memberSyncInterval = memberSyncInterval;
    draft.tokenTtl = tokenTtl;
    draft.watchStreamsMax = watchStreamsMax;
    draft.keyPrefix = keyPrefix;
    draft.endpointsName = endpointsName;
    draft.tlsNames = tlsNames;
    return draft;
  }

  /** Sets the names that a file or the environment has for the endpoints and the TLS settings. */
  ClientConfig withNames(String endpointsName, List<String> tlsNames) {
    ConfigDraft draft = draft();
    draft.endpointsName = endpointsName;
    draft.tlsNames = tlsNames;
    return new ClientConfig(draft);
  }

  /** Runs when a client connects, since a program may set endpoints and TLS in any order. */
  void requireTlsUsed() {
    if (!tlsNames.isEmpty()) { // A plain client need not load that class.
      PlainEndpoints.requireTlsUsed(endpoints, endpointsName, tlsNames);
    }
  }

  /**
   * Reads a configuration from names and values, such as those of a properties file.
   *
   * <p>The names are {@code endpoints} (separated by commas), {@code user}, {@code password},
   * {@code password-file}, {@code token}, {@code token-file}, {@code call-timeout}, {@code
   * connect-timeout}, {@code ping-interval}, {@code ping-timeout}, {@code backoff-first}, {@code
   * backoff-max}, {@code member-sync-interval}, {@code token-ttl}, {@code watch-streams-max},
   * {@code key-prefix}, {@code trusted-ca-file}, {@code cert-file}, {@code key-file}, {@code
   * server-name}, {@code secret-file} and {@code accepted-secret-file}. A missing name or an empty
   * value means the default, but empty {@code endpoints} are an error. Spaces and quotes around a
   * value are ignored, except in the password. A duration is written as {@code 500ms}, {@code
   * 1.5s}, {@code 1h30m} or {@code 0}, or in the format of {@link Duration#parse}.
   *
   * @throws IllegalArgumentException if a name is unknown, or a value is malformed or out of
   *     bounds. The message has the name and the bounds
   */
  public static ClientConfig fromProperties(Map<String, String> properties) {
    return ConfigReader.read(ConfigSource.of(requireNonNull(properties, "properties")));
  }

  /**
   * Reads a configuration from a file in UTF-8: YAML if its name ends with {@code .yaml} or {@code
   * .yml}, otherwise properties. For these endings in upper case and for {@code .json}, the first
   * line tells whether the file has properties. The names are those of {@link #fromProperties}; in
   * YAML, {@code endpoints} may be a list. YAML needs the library {@code
   * org.snakeyaml:snakeyaml-engine}, an optional dependency.
   *
   * <p>Blocks while it reads the file.
   *
   * @throws UncheckedIOException if the file cannot be read
   * @throws IllegalArgumentException if the file is blank, or its content is invalid; see {@link
   *     #fromProperties}
   * @throws IllegalStateException if the file is YAML and the library is missing
   */
  public static ClientConfig fromFile(Path file) {
    return ConfigReader.read(ConfigSource.ofFile(requireNonNull(file, "file")));
  }

  /**
   * Reads a configuration from environment variables, such as {@link System#getenv()}. If a setting
   * has several sources, the first of these applies:
   *
   * <ol>
   *   <li>{@code CORNERSTONE_CLIENT_} followed by a name of {@link #fromProperties} in upper case
   *       with underscores, such as {@code CORNERSTONE_CLIENT_CALL_TIMEOUT};
   *   <li>the file that {@code CORNERSTONE_CLIENT_CONFIG} names; see {@link #fromFile};
   *   <li>variables of etcdctl: {@code ETCDCTL_ENDPOINTS} (separated by commas), {@code
   *       ETCDCTL_USER} (a name, or name and password separated by a colon), {@code
   *       ETCDCTL_PASSWORD}, {@code ETCDCTL_AUTH_JWT_TOKEN} (used if there is no user), {@code
   *       ETCDCTL_DIAL_TIMEOUT}, {@code ETCDCTL_COMMAND_TIMEOUT}, {@code ETCDCTL_KEEPALIVE_TIME},
   *       {@code ETCDCTL_KEEPALIVE_TIMEOUT}, {@code ETCDCTL_CACERT}, {@code ETCDCTL_CERT}, {@code
   *       ETCDCTL_KEY} and {@code ETCDCTL_DISCOVERY_SRV} (a domain, used if there are no
   *       endpoints).
   * </ol>
   *
   * <p>With {@code ETCDCTL_INSECURE_TRANSPORT=false} or {@code
   * ETCDCTL_INSECURE_SKIP_TLS_VERIFY=true}, the default endpoint and those of {@code
   * ETCDCTL_ENDPOINTS} that have no scheme use TLS. The server's certificate is always verified.
   * With one of these, or with {@code ETCDCTL_INSECURE_DISCOVERY=false}, {@code
   * ETCDCTL_DISCOVERY_SRV} uses only the records for TLS. A warning names a variable with which
   * etcdctl would choose other endpoints or another login.
   *
   * <p>A password or its file applies only to a user name of the same source. Empty variables are
   * ignored, and so are variables with other names and those of Kubernetes' services.
   *
   * @throws IllegalArgumentException if a value is malformed or out of bounds, or an unknown
   *     variable begins with {@code CORNERSTONE_CLIENT_} or is a near miss of a known one. The
   *     message has the variable
   */
  public static ClientConfig fromEnvironment(Map<String, String> environment) {
    return ConfigReader.read(
        ConfigSource.ofEnvironment(requireNonNull(environment, "environment")));
  }

  /**
   * Sets the endpoints of the cluster's members. Default: {@code http://127.0.0.1:2379}. Each
   * endpoint has one of these forms:
   *
   * <ul>
   *   <li>{@code host:port}: with TLS if {@linkplain #withTls TLS files} are set, otherwise
   *       without;
   *   <li>{@code http://host:port}: without encryption;
   *   <li>{@code https://host:port}: with TLS;
   *   <li>{@code unix:///path}: a Unix socket, on Linux;
   *   <li>{@code dns:///name:port} or {@code dns+https:///name:port}: all addresses of a DNS name,
   *       each as an endpoint of its own. Certificates must be valid for the name. The default port
   *       is 2379;
   *   <li>{@code srv://domain}: the SRV records of {@code _etcd-client-ssl._tcp} in the domain or,
   *       if there are none and no TLS files are set, of {@code _etcd-client._tcp}.
   * </ul>
   *
   * <p>Names of the last two forms are resolved when the client starts, every minute, and when a
   * member fails. {@code dns://server:port/name} and {@code srv://server:port/domain} query a given
   * name server.
   *
   * <p>An element may list several endpoints, separated by commas. Spaces and quotes around an
   * endpoint are ignored, and so are {@code user:password@} before the host and brackets around an
   * IPv4 address.
   *
   * @throws IllegalArgumentException if there is no endpoint, or one is malformed
   */
  public ClientConfig withEndpoints(List<String> endpoints) {
    ConfigDraft draft = draft();
    draft.endpoints =
        List.copyOf(requireNonNull(endpoints, "endpoints")).stream()
            .flatMap(text -> Endpoints.split(text).stream())
            .toList();
    if (draft.endpoints.isEmpty()) {
      throw new IllegalArgumentException("at least one endpoint is needed");
    }
    Endpoints.requireWholeLogins(draft.endpoints); // Spring has split its list at each comma.
    draft.endpoints.forEach(EndpointSpec::parse);
    draft.endpointsName = ConfigDraft.ENDPOINTS_CALL;
    return new ClientConfig(draft);
  }

  /** As {@link #withEndpoints(List)}, for endpoints that are not in a list. */
  public ClientConfig withEndpoints(String first, String... more) {
    List<String> all = new ArrayList<>(List.of(requireNonNull(first, "first")));
    all.addAll(List.of(requireNonNull(more, "more")));
    return withEndpoints(all);
  }

  /**
   * Sets the deadline of calls without a timeout of their own, retries included. It does not pass
   * while a call waits behind others that the cluster answers. Default: 5 s.
   */
  public ClientConfig withCallTimeout(Duration callTimeout) {
    ConfigDraft draft = draft();
    draft.callTimeout = DurationBounds.CALL_TIMEOUT.check(callTimeout);
    return new ClientConfig(draft);
  }

  /** Sets how long to wait for a connection before another endpoint is tried. Default: 2 s. */
  public ClientConfig withConnectTimeout(Duration connectTimeout) {
    ConfigDraft draft = draft();
    draft.connectTimeout = DurationBounds.CONNECT_TIMEOUT.check(connectTimeout);
    return new ClientConfig(draft);
  }

  /**
   * Sets how connections with an open stream are checked by HTTP/2 pings.
   *
   * @param pingInterval time between two pings; default 10 s. Shorter intervals are raised to 10 s,
   *     because servers close connections that ping more often
   * @param pingTimeout how long to wait for the answer before the connection is closed; default 5 s
   */
  public ClientConfig withPing(Duration pingInterval, Duration pingTimeout) {
    ConfigDraft draft = draft();
    draft.pingInterval = DurationBounds.PING_INTERVAL.check(pingInterval);
    draft.pingTimeout = DurationBounds.PING_TIMEOUT.check(pingTimeout);
    return new ClientConfig(draft);
  }

  /**
   * Sets the pauses between attempts of a call. They double from the first to the longest, with up
   * to 20 % of jitter. They also limit how long a failed endpoint is avoided.
   *
   * @param first the first pause; default 25 ms
   * @param max the longest pause; default 1 s
   */
  public ClientConfig withBackoff(Duration first, Duration max) {
    ConfigDraft draft = draft();
    draft.backoffFirst = DurationBounds.BACKOFF_FIRST.check(first);
    draft.backoffMax = DurationBounds.BACKOFF_MAX.check(max);
    if (max.compareTo(first) < 0) {
      throw new IllegalArgumentException("max must not be below first: " + Durations.text(max));
    }
    return new ClientConfig(draft);
  }

  /**
   * Sets the executor on which futures complete and listeners run. The client never shuts it down.
   * By default the client has a small pool of daemon threads. A thread that only waits for a future
   * completes it itself, possibly before the executor has run earlier callbacks.
   *
   * <p>{@code Runnable::run} completes futures on the network thread, which saves a thread switch.
   * Code that runs there must not block or take long, because it delays all other calls, watches
   * and keep-alives of the client.
   */
  public ClientConfig withCallbackExecutor(Executor callbackExecutor) {
    ConfigDraft draft = draft();
    draft.callbackExecutor = requireNonNull(callbackExecutor, "callbackExecutor");
    return new ClientConfig(draft);
  }

  /**
   * Sets the user name and password. By default the client does not log in. It logs in before the
   * first call, and again when a server rejects its token. Not used while authentication is
   * disabled at the server. Replaces a token or its supplier.
   */
  public ClientConfig withCredentials(Credentials credentials) {
    ConfigDraft draft = draft();
    draft.credentials = requireNonNull(credentials, "credentials");
    draft.passwordFile = null;
    draft.tokenSupplier = null;
    return new ClientConfig(draft);
  }

  /**
   * As {@link #withCredentials}, with a password that can change while the client runs. The file is
   * read now, and again for each login. If that fails, the last password stays in use. If the
   * cluster refuses the file's password, the client tries the last one that worked.
   *
   * @throws IllegalArgumentException if the file cannot be read, is empty or has several lines
   */
  public ClientConfig withPasswordFile(String user, Path file) {
    requireNonNull(user, "user");
    String password = PasswordFile.read(requireNonNull(file, "file"));
    ConfigDraft draft = withCredentials(new Credentials(user, password)).draft();
    draft.passwordFile = file;
    return new ClientConfig(draft);
  }

  /**
   * Sets a token of another issuer, in place of a login. Calls fail once it has expired, or users
   * or roles have changed, so a program that runs for long needs {@link #withTokenSupplier}.
   *
   * @throws IllegalArgumentException if it is empty, or is not one word in ASCII
   */
  public ClientConfig withToken(String token) {
    return withTokenSupplier(new FixedToken(TokenText.parse(requireNonNull(token, "token"))));
  }

  /**
   * Sets the source of tokens of another issuer, in place of a login. The client asks it before the
   * first call, after about 60 % of a token's lifetime, and when a server rejects the token, as
   * after each change of users or roles. It should return a new token each time.
   *
   * <p>The supplier runs on a thread of the client, one call at a time. It may block, and is
   * interrupted after 30 s. If it throws, the client asks again after a pause; calls that have no
   * valid token wait until their deadline.
   */
  public ClientConfig withTokenSupplier(Supplier<String> tokenSupplier) {
    ConfigDraft draft = draft();
    draft.tokenSupplier = requireNonNull(tokenSupplier, "tokenSupplier");
    draft.credentials = null;
    draft.passwordFile = null;
    return new ClientConfig(draft);
  }

  /**
   * Sets the files for TLS connections. With a CA, a certificate, a server name or a secret,
   * endpoints without a scheme and {@code srv} endpoints always use TLS. {@code http} and {@code
   * dns} endpoints never do. {@link Client#connect(ClientConfig)} throws if there is such an
   * endpoint, unless it is loopback. Loopback is {@code localhost}, or an address such as {@code
   * 127.0.0.1} or {@code [::1]}.
   */
  public ClientConfig withTls(TlsFiles tls) {
    ConfigDraft draft = draft();
    draft.tls = requireNonNull(tls, "tls");
    draft.tlsNames = tls.equals(TlsFiles.DEFAULT) ? List.of() : List.of("ClientConfig.withTls");
    return new ClientConfig(draft);
  }

  /**
   * Sets how often the client reads the member list of the cluster, with up to 20 % of jitter, and
   * replaces its endpoints by the client URLs of the members. Zero, the default, disables it.
   *
   * <p>The client adopts a list only if a member on it answers. If all configured endpoints are
   * encrypted, it adopts encrypted URLs only. A client with TLS settings adopts a plain URL other
   * than loopback only if it has such an endpoint. If no member on the list answers any more, the
   * client returns to the configured endpoints.
   */
  public ClientConfig withMemberSyncInterval(Duration memberSyncInterval) {
    ConfigDraft draft = draft();
    draft.memberSyncInterval = DurationBounds.MEMBER_SYNC_INTERVAL.check(memberSyncInterval);
    return new ClientConfig(draft);
  }

  /**
   * Sets the lifetime of the server's tokens ({@code --auth-token-ttl}). The client then renews its
   * token after about 60 % of the lifetime and moves its streams to the new one, without
   * interrupting calls. JSON web tokens contain their lifetime. By default other tokens are renewed
   * when a server rejects them.
   */
  public ClientConfig withTokenTtl(Duration tokenTtl) {
    ConfigDraft draft = draft();
    draft.tokenTtl = DurationBounds.TOKEN_TTL.check(tokenTtl);
    return new ClientConfig(draft);
  }

  /**
   * Sets how many streams the watchers may use, from 1 to 100; default 10. The client opens another
   * stream for every hundred watchers, so most clients have one. More streams help when one change
   * concerns many watchers: etcd buffers 128 messages per stream and delivers further ones in steps
   * of 10 ms.
   */
  public ClientConfig withWatchStreamsMax(int watchStreamsMax) {
    WatchStreamBounds.check(watchStreamsMax, "watchStreamsMax");
    ConfigDraft draft = draft();
    draft.watchStreamsMax = watchStreamsMax;
    return new ClientConfig(draft);
  }

  /**
   * Sets a prefix, such as {@code "shop/"}, that the client adds to all keys in its calls and
   * removes from all keys in results and events. Default: none.
   *
   * <p>The keys under the prefix are then the whole store for this client and for all recipes,
   * views and guards on it; a hold guards only transactions of clients with the same prefix.
   * Revisions, leases, compaction, maintenance and the permissions of {@link Client#auth} concern
   * the cluster, and get no prefix. See {@link io.cornerstone.client.view.Namespace} for ranges.
   */
  public ClientConfig withKeyPrefix(String keyPrefix) {
    ConfigDraft draft = draft();
    draft.keyPrefix = requireNonNull(keyPrefix, "keyPrefix");
    return new ClientConfig(draft);
  }

  /** The prefix of all keys; empty for none. See {@link #withKeyPrefix}. */
  public String keyPrefix() {
    return keyPrefix;
  }

  /** The endpoints. See {@link #withEndpoints(List)}. */
  public List<String> endpoints() {
    return endpoints;
  }

  /** The default deadline of a call. See {@link #withCallTimeout}. */
  public Duration callTimeout() {
    return callTimeout;
  }

  /** How long to wait for a connection. See {@link #withConnectTimeout}. */
  public Duration connectTimeout() {
    return connectTimeout;
  }

  /** Time between two pings. See {@link #withPing}. */
  public Duration pingInterval() {
    return pingInterval;
  }

  /** How long to wait for the answer to a ping. See {@link #withPing}. */
  public Duration pingTimeout() {
    return pingTimeout;
  }

  /** The first pause between attempts. See {@link #withBackoff}. */
  public Duration backoffFirst() {
    return backoffFirst;
  }

  /** The longest pause between attempts. See {@link #withBackoff}. */
  public Duration backoffMax() {
    return backoffMax;
  }

  /** The supplied callback executor; empty for the client's own pool. */
  public Optional<Executor> callbackExecutor() {
    return Optional.ofNullable(callbackExecutor);
  }

  /** The user name and the first password; empty if the client does not log in. */
  public Optional<Credentials> credentials() {
    return Optional.ofNullable(credentials);
  }

  /** The file with the current password; empty for none. See {@link #withPasswordFile}. */
  public Optional<Path> passwordFile() {
    return Optional.ofNullable(passwordFile);
  }

  /** The source of tokens, also of a {@linkplain #withToken fixed one}; empty for none. */
  public Optional<Supplier<String>> tokenSupplier() {
    return Optional.ofNullable(tokenSupplier);
  }

  /** The files for TLS connections. */
  public TlsFiles tls() {
    return tls;
  }

  /** How often the client reads the member list; zero for never. */
  public Duration memberSyncInterval() {
    return memberSyncInterval;
  }

  /** The lifetime of tokens; empty if it is not configured. */
  public Optional<Duration> tokenTtl() {
    return Optional.ofNullable(tokenTtl);
  }

  /** How many streams the watchers may use. */
  public int watchStreamsMax() {
    return watchStreamsMax;
  }

  /** The endpoints and the user name, without password and token. */
  @Override
  public String toString() {
    List<String> shown = endpoints.stream().map(Endpoints::printable).toList();
    return "ClientConfig[endpoints=" + shown + ", credentials=" + credentials + "]";
  }
}

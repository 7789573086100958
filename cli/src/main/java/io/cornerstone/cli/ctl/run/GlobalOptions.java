package io.cornerstone.cli.ctl.run;

import io.cornerstone.cli.ctl.print.Form;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.text.EtcdctlVariables;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.TokenFile;
import io.cornerstone.internal.text.Typed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options of all commands. Each can also be set by a variable {@code ETCDCTL_NAME}. */
public final class GlobalOptions {
  private static final Duration PING_INTERVAL_MIN = Duration.ofSeconds(10);
  private static final String TOKEN_VARIABLE = "ETCDCTL_AUTH_JWT_TOKEN";

  @Option(
      names = "--endpoints",
      scope = ScopeType.INHERIT,
      paramLabel = "host:port",
      description = "Client endpoints, separated by commas; default 127.0.0.1:2379.")
  private List<String> endpoints = new ArrayList<>(List.of("127.0.0.1:2379"));

  @Option(
      names = {"-w", "--write-out"},
      scope = ScopeType.INHERIT,
      paramLabel = "form",
      description = "Output format: simple (default), json, fields or table.")
  private String writeOut = "simple";

  @Option(
      names = "--hex",
      scope = ScopeType.INHERIT,
      description =
          "Print keys and values in the simple format, and ids of members in JSON, in hexadecimal.")
  private boolean hex;

  @Option(
      names = "--dial-timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "duration",
      description = "Timeout for connecting to an endpoint; default 2s.")
  private Duration dialTimeout = Duration.ofSeconds(2);

  @Option(
      names = "--command-timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "duration",
      description = "Timeout of a request; default 5s.")
  private Duration commandTimeout = Duration.ofSeconds(5);

  @Option(
      names = "--keepalive-time",
      scope = ScopeType.INHERIT,
      paramLabel = "duration",
      description = "Interval of keepalive pings; at least 10s, the default.")
  private Duration keepaliveTime = PING_INTERVAL_MIN;

  @Option(
      names = "--keepalive-timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "duration",
      description = "Timeout of a keepalive ping; default 6s.")
  private Duration keepaliveTimeout = Duration.ofSeconds(6);

  @Option(
      names = "--user",
      scope = ScopeType.INHERIT,
      paramLabel = "name[:password]",
      description = "User name; prompts for the password if none is given.")
  private String user = "";

  @Option(
      names = "--password",
      scope = ScopeType.INHERIT,
      paramLabel = "password",
      description = "Password; --user then has only the name.")
  private String password = "";

  @Option(
      names = "--auth-jwt-token",
      scope = ScopeType.INHERIT,
      paramLabel = "token",
      description = "Token of another issuer, instead of --user.")
  private String token = "";

  @Option(
      names = "--token-file",
      scope = ScopeType.INHERIT,
      paramLabel = "file",
      description = "File with such a token; read again when the token must be renewed.")
  private String tokenFile = "";

  @Option(
      names = "--cacert",
      scope = ScopeType.INHERIT,
      paramLabel = "file",
      description = "CA certificate, in PEM; endpoints without a scheme then use TLS.")
  private String cacert = "";

  @Option(
      names = "--cert",
      scope = ScopeType.INHERIT,
      paramLabel = "file",
      description = "Client certificate, in PEM; endpoints without a scheme then use TLS.")
  private String cert = "";

  @Option(
      names = "--key",
      scope = ScopeType.INHERIT,
      paramLabel = "file",
      description = "Private key of the client certificate, in PEM.")
  private String key = "";

  @Option(
      names = "--secret-file",
      scope = ScopeType.INHERIT,
      paramLabel = "file",
      description = "The cluster's shared secret; endpoints without a scheme then use TLS.")
  private String secretFile = "";

  @Option(
      names = "--insecure-transport",
      scope = ScopeType.INHERIT,
      description = "Connect without TLS if an endpoint has no scheme; default true.")
  private boolean insecureTransport = true;

  @Option(
      names = "--debug",
      scope = ScopeType.INHERIT,
      description = "Print details of failed requests on standard error.")
  private boolean debug;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Print this help.")
  private boolean unusedHelp; // Declares the option for picocli, which handles it itself.

  // The variables that have no option. The first call of config reads them.
  private boolean hasReadVariables;
  private boolean variableDemandsTls;

  public GlobalOptions() {}

  /** Returns the output format; an unknown name ends the command. */
  public Form form() {
    return Form.named(writeOut)
        .orElseThrow(() -> new Failure(Failure.BAD_FEATURE, "unsupported output format"));
  }

  /** Returns whether keys and values are printed in hexadecimal. */
  public boolean isHex() {
    return hex;
  }

  /** Returns whether to print details of failed requests. */
  public boolean isDebug() {
    return debug;
  }

  /**
   * Returns the endpoints as given by the user, without spaces, quotes and logins; at least one.
   */
  public List<String> endpoints() {
    List<String> all = Endpoints.split(String.join(",", endpoints));
    if (all.isEmpty()) {
      throw Failure.arguments("at least one endpoint is needed");
    }
    return all.stream().map(Endpoints::target).toList();
  }

  /** Returns the timeout of a request. */
  public Duration commandTimeout() {
    return commandTimeout;
  }

  /** Returns the configuration of the client; may prompt for a password. */
  public ClientConfig config(Console console) {
    try {
      readVariables(console);
      ClientConfig config = withSecret(anonymousConfig(server(), endpoints()));
      requireTlsUsed(config, console);
      return withLogin(config, console);
    } catch (IllegalArgumentException e) {
      throw Failure.arguments(String.valueOf(e.getMessage()));
    }
  }

  private void requireTlsUsed(ClientConfig config, Console console) {
    List<String> tlsNames =
        Stream.of(
                Map.entry("cacert", cacert),
                Map.entry("cert", cert),
                Map.entry("key", key),
                Map.entry("secret-file", secretFile))
            .filter(option -> !option.getValue().isEmpty())
            .map(option -> source(option.getKey(), option.getValue(), console))
            .toList();
    String endpointsName = source("endpoints", String.join(",", endpoints), console);
    PlainEndpoints.requireTlsUsed(config.endpoints(), endpointsName, tlsNames);
  }

  /** Returns the variable of an option if the value comes from there, and otherwise its flag. */
  private static String source(String option, String value, Console console) {
    String variable = "ETCDCTL_" + option.toUpperCase(Locale.ROOT).replace('-', '_');
    boolean isInherited =
        Typed.value(console.environment().getOrDefault(variable, "")).equals(value);
    return isInherited ? variable : "--" + option;
  }

  /** Reads the variables of etcdctl's other options, and warns once of those that differ here. */
  private void readVariables(Console console) {
    if (hasReadVariables) {
      return;
    }
    hasReadVariables = true;
    EtcdctlVariables etcdctl =
        new EtcdctlVariables(
            console.environment(), warning -> console.remark("Warning: " + warning));
    variableDemandsTls = etcdctl.asksToSkipVerification(endpoints());
    etcdctl.warnIfSet(
        "ETCDCTL_DISCOVERY_SRV", "this command uses --endpoints, by default 127.0.0.1:2379");
    if (!user.isEmpty()) {
      etcdctl.warnIfSet(TOKEN_VARIABLE, "this command logs in as the user; set only one of them");
    }
  }

  /** A user takes precedence over a token in the environment, as in the client's settings. */
  private ClientConfig withLogin(ClientConfig config, Console console) {
    boolean isInherited = !console.environment().getOrDefault(TOKEN_VARIABLE, "").isBlank();
    String given = isInherited && !user.isEmpty() ? "" : token;
    if (Stream.of(user, given, tokenFile).filter(text -> !text.isEmpty()).count() > 1) {
      throw new IllegalArgumentException(
          "set only one of --user, --auth-jwt-token and --token-file");
    }
    if (!tokenFile.isEmpty()) {
      return config.withTokenSupplier(TokenFile.of(tokenFile));
    }
    if (!given.isEmpty()) {
      return config.withToken(given);
    }
    Credentials credentials = credentials(user, password, console);
    return credentials == null ? config : config.withCredentials(credentials);
  }

  private ClientConfig withSecret(ClientConfig config) {
    if (secretFile.isEmpty()) {
      return config;
    }
    if (!config.tls().equals(TlsFiles.DEFAULT)) {
      throw new IllegalArgumentException("--secret-file excludes --cacert, --cert and --key");
    }
    return config.withTls(ClientConfig.fromProperties(Map.of("secret-file", secretFile)).tls());
  }

  /** Returns the configuration for any cluster: with the timeouts, but without the credentials. */
  public ClientConfig anonymousConfig(Server server, List<String> endpoints) {
    return ClientConfig.DEFAULT
        .withEndpoints(endpoints.stream().map(server::withScheme).toList())
        .withCallTimeout(commandTimeout)
        .withConnectTimeout(dialTimeout)
        .withPing(longer(keepaliveTime, PING_INTERVAL_MIN), keepaliveTimeout)
        .withTls(server.tls());
  }

  /**
   * Returns an endpoint with its scheme; see {@link Server#withScheme}.
   *
   * @throws IllegalStateException before {@link #config} has read the variables, which can demand
   *     TLS
   */
  public String withScheme(String endpoint) {
    return server().withScheme(endpoint);
  }

  private Server server() {
    if (!hasReadVariables) {
      throw new IllegalStateException("the scheme is not known before config has been called");
    }
    boolean isPlain = insecureTransport && secretFile.isEmpty() && !variableDemandsTls;
    return new Server(cacert, cert, key, isPlain);
  }

  /**
   * TLS settings for a cluster.
   *
   * @param cacert file of the CA certificate; empty for the JVM's default trust store
   * @param cert file of the client certificate; empty for none
   * @param key file of its private key
   * @param insecureTransport whether endpoints without a scheme are used without TLS; a certificate
   *     overrides this
   */
  public record Server(String cacert, String cert, String key, boolean insecureTransport) {
    /** Returns the files in the form that the client takes. */
    public TlsFiles tls() {
      TlsFiles files = TlsFiles.DEFAULT;
      if (!cacert.isEmpty()) {
        files = files.withTrustedCa(FileNames.path(cacert));
      }
      if (cert.isEmpty() != key.isEmpty()) {
        throw new IllegalArgumentException(
            "a certificate needs its key, and a key its certificate");
      }
      return cert.isEmpty()
          ? files
          : files.withCertificate(FileNames.path(cert), FileNames.path(key));
    }

    /**
     * Refuses files that an endpoint does not use, as {@link PlainEndpoints#requireTlsUsed} does.
     *
     * @param flagPrefix the start of the flags for the files, such as {@code --dest-}
     */
    public void requireTlsUsed(List<String> endpoints, String endpointsName, String flagPrefix) {
      List<String> flags = new ArrayList<>();
      if (!cacert.isEmpty()) {
        flags.add(flagPrefix + "cacert");
      }
      if (!cert.isEmpty()) {
        flags.addAll(List.of(flagPrefix + "cert", flagPrefix + "key"));
      }
      PlainEndpoints.requireTlsUsed(endpoints, endpointsName, flags);
    }

    /** Adds {@code https} to an endpoint without a scheme if the settings require TLS. */
    public String withScheme(String endpoint) {
      boolean usesTls = !insecureTransport || !cacert.isEmpty() || !cert.isEmpty();
      return usesTls ? Endpoints.withScheme(endpoint, true) : endpoint;
    }
  }

  /** Returns the credentials, prompting for a missing password; null if there is no user. */
  public static @Nullable Credentials credentials(String user, String password, Console console) {
    if (user.isEmpty()) {
      return null;
    }
    int colon = user.indexOf(':');
    if (!password.isEmpty()) {
      return new Credentials(user, password);
    }
    return colon < 0
        ? new Credentials(user, console.readPassword("Password: "))
        : new Credentials(user.substring(0, colon), user.substring(colon + 1));
  }

  private static Duration longer(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }
}

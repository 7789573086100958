package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.GoDuration;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.text.TokenFile;
import io.cornerstone.internal.text.TokenText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates a configuration from text settings. Messages name the setting, never a secret. */
final class ConfigReader {
  /** The names of all settings. */
  static final List<String> NAMES =
      Stream.concat(
              Stream.of(
                  "endpoints",
                  "user",
                  "password",
                  "password-file",
                  "token",
                  "token-file",
                  "trusted-ca-file",
                  "cert-file",
                  "key-file",
                  "secret-file",
                  "accepted-secret-file",
                  "server-name",
                  "key-prefix",
                  "watch-streams-max"),
              Stream.of(DurationBounds.values()).map(DurationBounds::key))
          .sorted()
          .toList();

  /** The settings that say who the client is. Each excludes the others. */
  static final List<String> LOGINS = List.of("user", "token", "token-file");

  /** The settings that ask for TLS. */
  private static final List<String> TLS =
      List.of(
          "trusted-ca-file",
          "cert-file",
          "key-file",
          "secret-file",
          "accepted-secret-file",
          "server-name");

  /** The default endpoint of a client that uses TLS, as in etcdctl. */
  private static final List<String> LOCAL_WITH_TLS = List.of("https://127.0.0.1:2379");

  /** Settings that accept any text, and that logs and later errors print. */
  private static final List<String> FREE_TEXTS =
      List.of(
          "user",
          "password-file",
          "token-file",
          "trusted-ca-file",
          "cert-file",
          "key-file",
          "secret-file",
          "accepted-secret-file",
          "key-prefix");

  private static final Pattern PASSWORD = Pattern.compile("password\\h*[:=]");

  private final ConfigSource source;

  private ConfigReader(ConfigSource source) {
    this.source = source;
  }

  static ClientConfig read(ConfigSource source) {
    // First, because a misspelled name is often the cause of another error.
    List<String> unknown =
        source.values().keySet().stream()
            .filter(name -> !NAMES.contains(name))
            .map(source::label)
            .toList();
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          Printable.of(
              "unknown settings: " + unknown + "; the known ones are " + String.join(", ", NAMES)));
    }
    source.values().forEach((name, value) -> requireNoToken(source, name, value));
    for (String name : FREE_TEXTS) {
      if (PASSWORD.matcher(source.values().getOrDefault(name, "")).find()) {
        throw new IllegalArgumentException(
            source.label(name) + " contains the setting password, which needs a line of its own");
      }
    }
    List<String> tlsNames =
        TLS.stream().filter(source.values()::containsKey).map(source::label).toList();
    return new ConfigReader(source).config().withNames(source.label("endpoints"), tlsNames);
  }

  /** Later errors and the log may print the other settings. */
  private static void requireNoToken(ConfigSource source, String name, String value) {
    if (!name.equals("token") && !name.equals("password") && !TokenText.hide(value).equals(value)) {
      throw new IllegalArgumentException(
          source.label(name) + " contains a token, which belongs into the setting token");
    }
  }

  private ClientConfig config() {
    ClientConfig defaults = ClientConfig.DEFAULT;
    ClientConfig config =
        withBackoff(withToken(withCredentials(withEndpoints(defaults))))
            .withTls(tls())
            .withKeyPrefix(source.values().getOrDefault("key-prefix", ""))
            .withCallTimeout(duration(DurationBounds.CALL_TIMEOUT, defaults.callTimeout()))
            .withConnectTimeout(duration(DurationBounds.CONNECT_TIMEOUT, defaults.connectTimeout()))
            .withPing(
                duration(DurationBounds.PING_INTERVAL, defaults.pingInterval()),
                duration(DurationBounds.PING_TIMEOUT, defaults.pingTimeout()))
            .withMemberSyncInterval(
                duration(DurationBounds.MEMBER_SYNC_INTERVAL, defaults.memberSyncInterval()));
    if (source.values().containsKey(DurationBounds.TOKEN_TTL.key())) {
      config = config.withTokenTtl(duration(DurationBounds.TOKEN_TTL, Duration.ZERO));
    }
    String watchStreams = source.values().get("watch-streams-max");
    return watchStreams == null
        ? config
        : config.withWatchStreamsMax(
            WatchStreamBounds.parse(
                watchStreams.trim(),
                source.label("watch-streams-max"),
                source.shown("watch-streams-max")));
  }

  private ClientConfig withEndpoints(ClientConfig config) {
    String text = source.values().get("endpoints");
    if (text == null) {
      boolean usesTls = source.needsTls() || !tls().equals(TlsFiles.DEFAULT);
      return usesTls ? config.withEndpoints(LOCAL_WITH_TLS) : config;
    }
    List<String> endpoints = source.endpoints();
    try {
      ClientConfig asWritten = config.withEndpoints(List.of(text));
      return source.needsTls() ? withHttps(asWritten) : asWritten;
    } catch (IllegalArgumentException e) {
      // A word without a scheme may be a password that has slipped into the list.
      if (source.fromFile().contains("endpoints")
          && endpoints.stream().anyMatch(endpoint -> !endpoint.contains("://"))) {
        throw new IllegalArgumentException(
            source.label("endpoints")
                + ": malformed endpoint: write host:2379 or https://host:2379, separated by commas"
                + Endpoints.listHint(text));
      }
      throw new IllegalArgumentException(source.label("endpoints") + ": " + e.getMessage(), e);
    }
  }

  /** Adds {@code https} to the endpoints that have no scheme. */
  private static ClientConfig withHttps(ClientConfig config) {
    return config.withEndpoints(
        config.endpoints().stream().map(endpoint -> Endpoints.withScheme(endpoint, true)).toList());
  }

  private ClientConfig withCredentials(ClientConfig config) {
    String user = source.values().get("user");
    String password = source.values().get("password");
    if (source.values().containsKey("password-file")) {
      return withPasswordFile(config, user, password);
    }
    if (user != null) {
      return config.withCredentials(new Credentials(user, password == null ? "" : password));
    }
    if (password != null) {
      throw new IllegalArgumentException(source.label("password") + ": a password needs a user");
    }
    return config;
  }

  private ClientConfig withPasswordFile(
      ClientConfig config, @Nullable String user, @Nullable String password) {
    String label = source.label("password-file");
    if (password != null) {
      throw new IllegalArgumentException(source.label("password") + " excludes " + label);
    }
    if (user == null) {
      throw new IllegalArgumentException(label + ": a password needs a user");
    }
    try {
      return config.withPasswordFile(user, requireNonNull(path("password-file")));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(label + ": " + e.getMessage(), e);
    }
  }

  private ClientConfig withToken(ClientConfig config) {
    List<String> given = LOGINS.stream().filter(source.values()::containsKey).toList();
    if (given.size() > 1) {
      throw new IllegalArgumentException(
          source.label(given.get(0)) + " excludes " + source.label(given.get(1)));
    }
    String token = source.values().get("token");
    String file = source.values().get("token-file");
    try {
      if (file != null) {
        return config.withTokenSupplier(TokenFile.of(file));
      }
      return token == null ? config : config.withToken(token);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(source.label(given.get(0)) + ": " + e.getMessage(), e);
    }
  }

  private ClientConfig withBackoff(ClientConfig config) {
    Duration first = duration(DurationBounds.BACKOFF_FIRST, config.backoffFirst());
    Duration max = duration(DurationBounds.BACKOFF_MAX, config.backoffMax());
    if (max.compareTo(first) < 0) {
      throw new IllegalArgumentException(
          "%s (%s) must not be below %s (%s)"
              .formatted(
                  source.label(DurationBounds.BACKOFF_MAX.key()),
                  Durations.text(max),
                  source.label(DurationBounds.BACKOFF_FIRST.key()),
                  Durations.text(first)));
    }
    return config.withBackoff(first, max);
  }

  private TlsFiles tls() {
    TlsFiles files = tlsFiles();
    if (source.needsTlsRecords() && files.equals(TlsFiles.DEFAULT)) {
      files = TlsFiles.REQUIRED;
    }
    String name = source.values().get("server-name");
    try {
      return name == null ? files : files.withServerName(name);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(source.label("server-name") + ": " + e.getMessage(), e);
    }
  }

  private TlsFiles tlsFiles() {
    Path ca = path("trusted-ca-file");
    Path certificate = path("cert-file");
    Path key = path("key-file");
    Path secret = path("secret-file");
    Path accepted = path("accepted-secret-file");
    if (accepted != null && secret == null) {
      throw new IllegalArgumentException(
          source.label("accepted-secret-file") + " needs secret-file too");
    }
    if (secret != null) {
      if (ca != null || certificate != null || key != null) {
        throw new IllegalArgumentException(
            source.label("secret-file") + " excludes trusted-ca-file, cert-file and key-file");
      }
      TlsFiles shared = withSecret("secret-file", secret, TlsFiles.DEFAULT::withSharedSecret);
      return accepted == null
          ? shared
          : withSecret("accepted-secret-file", accepted, shared::withAcceptedSecret);
    }
    TlsFiles files = ca == null ? TlsFiles.DEFAULT : TlsFiles.DEFAULT.withTrustedCa(ca);
    if (certificate != null && key != null) {
      return files.withCertificate(certificate, key);
    }
    if (certificate != null || key != null) {
      String present = source.label(certificate == null ? "key-file" : "cert-file");
      String missing = certificate == null ? "cert-file" : "key-file";
      throw new IllegalArgumentException(present + " needs " + missing + " too");
    }
    return files;
  }

  private TlsFiles withSecret(String name, Path file, Function<String, TlsFiles> setter) {
    try {
      return setter.apply(TextFile.read(file));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(source.label(name) + ": " + TextFile.reason(e), e);
    }
  }

  private @Nullable Path path(String name) {
    String text = source.values().get(name);
    return text == null ? null : FileNames.path(text);
  }

  private Duration duration(DurationBounds bounds, Duration otherwise) {
    String text = source.values().get(bounds.key());
    if (text == null) {
      return otherwise;
    }
    String label = source.label(bounds.key());
    Duration value = parse(label, text.trim(), source.shown(bounds.key()));
    bounds.check(value, label);
    return value;
  }

  private static Duration parse(String label, String text, String shownText) {
    if (text.length() > GoDuration.LENGTH_MAX) {
      throw new IllegalArgumentException(
          label
              + " has more than "
              + GoDuration.LENGTH_MAX
              + " characters: write 500ms, 1.5s or 2m");
    }
    try {
      return GoDuration.parse(text).orElseGet(() -> Duration.parse(text));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          Printable.of(label + " is not a duration: write 500ms, 1.5s or 2m, not " + shownText), e);
    }
  }
}

package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;

/** Creates clients from the application's settings. */
public final class Clients {
  private Clients() {}

  /**
   * Connects by {@code cornerstone.*}, before an application context exists. Starts the embedded
   * member if that is enabled, and the context takes it over.
   *
   * @throws SetupException if a setting is invalid
   */
  public static Client connect(Binder binder) {
    CornerstoneProperties properties = CornerstoneProperties.bind(binder);
    return connect(
        properties,
        properties.embedded().enabled()
            ? EmbeddedMembers.startEarly(properties.embedded())
            : new PropertiesConnectionDetails(properties, EarlyBundles.of(binder)));
  }

  /**
   * Connects by the details, and takes all else from the properties.
   *
   * @throws SetupException if a setting is invalid
   */
  public static Client connect(
      CornerstoneProperties properties, CornerstoneConnectionDetails details) {
    ClientConfig config = configOf(properties, details);
    return details instanceof EmbeddedMember member
        ? member.newClient(config)
        : Client.connect(config);
  }

  /**
   * The configuration of a client. Opens no connection.
   *
   * @throws SetupException if a setting is invalid
   */
  public static ClientConfig configOf(
      CornerstoneProperties properties, CornerstoneConnectionDetails details) {
    ClientConfig config = ClientConfig.DEFAULT.withKeyPrefix(properties.keyPrefix());
    config = SetupException.set("endpoints", config::withEndpoints, details.getEndpoints());
    config = SetupException.set("call-timeout", config::withCallTimeout, properties.callTimeout());
    config =
        SetupException.set(
            "connect-timeout", config::withConnectTimeout, properties.connectTimeout());
    config =
        SetupException.set(
            "member-sync-interval",
            config::withMemberSyncInterval,
            properties.memberSyncInterval());
    config = withTls(withToken(withCredentials(config, details), details), details);
    String serverName = Objects.requireNonNullElse(properties.ssl().serverName(), "").strip();
    // The name alone would turn TLS on, also for the plain server of a service connection.
    boolean applies =
        details instanceof PropertiesConnectionDetails || details.getSslBundle() != null;
    return serverName.isEmpty() || !applies ? config : withServerName(config, serverName);
  }

  private static ClientConfig withServerName(ClientConfig config, String name) {
    TlsFiles tls = SetupException.set("ssl.server-name", config.tls()::withServerName, name);
    try {
      PlainEndpoints.requireTlsUsed(
          config.endpoints(), "cornerstone.endpoints", List.of("cornerstone.ssl.server-name"));
    } catch (IllegalArgumentException e) {
      throw SetupException.invalid("cornerstone.endpoints", e.getMessage());
    }
    return config.withTls(tls);
  }

  private static ClientConfig withCredentials(
      ClientConfig config, CornerstoneConnectionDetails details) {
    String user = Objects.requireNonNullElse(details.getUsername(), "");
    String password = Objects.requireNonNullElse(details.getPassword(), "");
    if (user.isEmpty() && !password.isEmpty()) {
      throw SetupException.invalid("cornerstone.password", "it needs cornerstone.username too");
    }
    Path file = details.getPasswordFile();
    if (file == null) {
      return user.isEmpty() ? config : config.withCredentials(new Credentials(user, password));
    }
    if (user.isEmpty() || !password.isEmpty()) {
      throw SetupException.invalid(
          "cornerstone.password-file",
          user.isEmpty()
              ? "it needs cornerstone.username too"
              : "it excludes cornerstone.password");
    }
    return SetupException.set("password-file", path -> config.withPasswordFile(user, path), file);
  }

  private static ClientConfig withToken(ClientConfig config, CornerstoneConnectionDetails details) {
    String token = Objects.requireNonNullElse(details.getToken(), "");
    Supplier<String> supplier = details.getTokenSupplier();
    if (token.isEmpty() && supplier == null) {
      return config;
    }
    if (config.credentials().isPresent() || (!token.isEmpty() && supplier != null)) {
      throw SetupException.invalid(
          token.isEmpty() ? "cornerstone.token-file" : "cornerstone.token",
          "set only one of cornerstone.username, cornerstone.token and cornerstone.token-file");
    }
    return supplier == null
        ? SetupException.set("token", config::withToken, token)
        : config.withTokenSupplier(supplier);
  }

  private static ClientConfig withTls(ClientConfig config, CornerstoneConnectionDetails details) {
    SslBundle bundle = details.getSslBundle();
    if (bundle == null) {
      return config;
    }
    if (config.endpoints().stream().anyMatch(PlainEndpoints::isPlain)) {
      throw SetupException.invalid(
          "cornerstone.endpoints",
          "http and dns endpoints are never encrypted, but an SSL bundle is set; write host:port, https or dns+https");
    }
    return config.withTls(BundleTls.of(details, bundle));
  }

  /** Reads the one bundle of a client from the properties, since Boot's registry is a bean. */
  private static final class EarlyBundles {
    static Function<String, SslBundle> of(Binder binder) {
      Map<String, SslBundle> known = new ConcurrentHashMap<>();
      return name -> known.computeIfAbsent(name, absent -> read(binder, name));
    }

    private static SslBundle read(Binder binder, String name) {
      SslProperties.Bundles all =
          binder.bindOrCreate("spring.ssl", SslProperties.class).getBundle();
      PemSslBundleProperties pem = all.getPem().get(name);
      JksSslBundleProperties jks = all.getJks().get(name);
      if (pem != null) {
        return PropertiesSslBundle.get(pem);
      }
      if (jks != null) {
        return PropertiesSslBundle.get(jks);
      }
      throw new NoSuchSslBundleException(name, "no such bundle");
    }
  }
}

package io.cornerstone.server;

import com.google.errorprone.annotations.FormatMethod;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Printable;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the values of the configuration types and returns them, collections as immutable copies.
 * The message of each exception names the setting and its limits.
 */
final class Check {
  /** The longest duration in nanoseconds, about 292 years. */
  private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

  private static final int PORT_MAX = 65_535;

  // As in etcd, members do not encrypt connections to either kind of Unix socket.
  private static final Set<String> PEER_SOCKETS = Set.of("unix", "unixs");
  private static final Set<String> CLIENT_SOCKETS = Set.of("unix");

  private Check() {}

  static <T> T notNull(String setting, @Nullable T value) {
    return Objects.requireNonNull(value, () -> setting + " must not be null");
  }

  static int range(String setting, int min, int max, int value) {
    require(
        value >= min && value <= max, "%s must be from %d to %d, not %d", setting, min, max, value);
    return value;
  }

  static long atLeast(String setting, long min, long value) {
    require(value >= min, "%s must be at least %d, not %d", setting, min, value);
    return value;
  }

  static Duration notNegative(String setting, Duration value) {
    notNull(setting, value);
    require(
        !value.isNegative() && value.compareTo(LONGEST) <= 0,
        "%s must be from 0 ms to 292 years, not %s",
        setting,
        value);
    return value;
  }

  static Duration range(String setting, Duration min, Duration max, Duration value) {
    notNull(setting, value);
    require(
        value.compareTo(min) >= 0 && value.compareTo(max) <= 0,
        "%s must be from %d ms to %d ms, not %s",
        setting,
        min.toMillis(),
        max.toMillis(),
        value);
    return value;
  }

  static Set<String> names(String setting, Set<String> names) {
    notNull(setting, names).forEach(name -> notNull("a value of " + setting, name));
    return Set.copyOf(names);
  }

  /** Checks initial members, whose URLs must have a port and belong to one member only. */
  static Map<String, List<URI>> members(String setting, Map<String, List<URI>> members) {
    final Map<String, List<URI>> checked = new LinkedHashMap<>();
    final Set<URI> seen = new HashSet<>();
    notNull(setting, members)
        .forEach((name, urls) -> {
          checked.put(notNull("a name in " + setting, name), peerUrls(setting, urls));
          require(!urls.isEmpty(), "%s has no URL for %s", setting, name);
          for (URI url : urls) {
            require(
                PEER_SOCKETS.contains(url.getScheme()) || Endpoints.port(url) > 0,
                "%s: %s must have a port",
                setting,
                url);
            require(seen.add(url), "%s contains %s twice", setting, url);
          }
        });
    return Map.copyOf(checked);
  }

  /** Checks the addresses of instances: each {@code host:port}, or one {@code srv://name}. */
  static List<String> joinAddresses(String setting, List<String> addresses) {
    require(!addresses.isEmpty(), "%s must contain at least one address", setting);
    final Set<String> seen = new HashSet<>();
    for (String address : addresses) {
      final String shown = Endpoints.printable(address);
      require(
          address.matches("srv://[\\w.-]+") ? addresses.size() == 1 : isHostAndPort(address),
          "%s: %s must have the form host:port, or be a single srv://name%s",
          setting,
          shown,
          Endpoints.bracketHint(address));
      require(seen.add(address), "%s contains %s twice", setting, shown);
    }
    return List.copyOf(addresses);
  }

  private static boolean isHostAndPort(String address) {
    try {
      final URI url = new URI("//" + address);
      return address.equals(Endpoints.host(url) + ":" + Endpoints.port(url))
          && Endpoints.port(url) > 0
          && Endpoints.port(url) <= PORT_MAX;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  static List<URI> notEmpty(String setting, List<URI> urls) {
    require(!urls.isEmpty(), "%s must contain at least one URL", setting);
    return urls;
  }

  /** Checks URLs for other members: {@code http} or {@code https}, or a Unix socket. */
  static List<URI> peerUrls(String setting, List<URI> urls) {
    return urls(setting, urls, PEER_SOCKETS);
  }

  /** Checks URLs for clients: {@code http} or {@code https}, or a Unix socket. */
  static List<URI> clientUrls(String setting, List<URI> urls) {
    return urls(setting, urls, CLIENT_SOCKETS);
  }

  private static List<URI> urls(String setting, List<URI> urls, Set<String> socketSchemes) {
    final Set<URI> seen = new HashSet<>();
    for (URI url : notNull(setting, urls)) {
      notNull("a URL in " + setting, url);
      if (url.getScheme() != null && socketSchemes.contains(url.getScheme())) {
        require(
            url.getRawAuthority() != null
                || (url.getRawPath() != null && !url.getRawPath().isEmpty()),
            "%s: %s must have the form unix:///path",
            setting,
            shown(url));
      } else {
        checkHttpUrl(setting, url);
        require(Endpoints.port(url) == 0 || seen.add(url), "%s contains %s twice", setting, url);
      }
    }
    return List.copyOf(urls);
  }

  private static void checkHttpUrl(String setting, URI url) {
    require(
        ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
            && Endpoints.host(url) != null
            && Endpoints.port(url) >= 0
            && Endpoints.port(url) <= PORT_MAX,
        "%s: %s must have the form http://host:port or https://host:port%s",
        setting,
        shown(url),
        Endpoints.bracketHint(url.toString()));
    require(
        url.getRawPath().isEmpty()
            && url.getRawQuery() == null
            && url.getRawFragment() == null
            && url.getRawUserInfo() == null,
        "%s: %s must contain nothing but host and port",
        setting,
        shown(url));
  }

  /** Returns the URL for an error, with dots for a login. */
  private static String shown(URI url) {
    final String text = url.toString();
    return text.contains("@") ? Endpoints.printable(text) : text;
  }

  /** Formats only on failure, since the first use of a format loads the locale data. */
  @FormatMethod
  private static void require(boolean holds, String format, Object... arguments) {
    if (!holds) {
      throw new IllegalArgumentException(Printable.of(format.formatted(arguments)));
    }
  }
}

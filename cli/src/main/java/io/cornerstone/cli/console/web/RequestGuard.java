package io.cornerstone.cli.console.web;

import com.sun.net.httpserver.Headers;
import io.cornerstone.internal.text.Printable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps other web sites out. The check of {@code Host} stops a site that points its own name at the
 * console's address; that of {@code Origin} stops requests from the pages of other sites.
 */
final class RequestGuard {
  /** The headers of each response. The policy also forbids turning text into markup. */
  static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
              + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
              + " require-trusted-types-for 'script'; trusted-types 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "same-origin",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Cross-Origin-Opener-Policy",
          "same-origin",
          "Cache-Control",
          "no-store");

  static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  private static final Pattern PORT = Pattern.compile(":([0-9]{1,5})$");
  private static final int QUOTED_CHARS_MAX = 100;

  private final String scheme;
  private final Set<String> hosts;
  private final Optional<PublicUrl> publicUrl;

  /**
   * @param hosts the names of the console besides those of loopback and the proxy, without ports
   */
  RequestGuard(String scheme, List<String> hosts, Optional<PublicUrl> publicUrl) {
    this.scheme = scheme;
    this.hosts =
        Stream.concat(hosts.stream(), publicUrl.map(PublicUrl::host).stream())
            .map(RequestGuard::lower)
            .collect(Collectors.toSet());
    this.publicUrl = publicUrl;
  }

  /**
   * Throws a {@link Refusal} unless the request is addressed to the console, and a call comes from
   * its own pages. Static files have no secrets, and a page needs them to show why its calls fail.
   */
  void check(String method, boolean isApi, Headers headers) {
    String authority = authority(headers);
    String host = PORT.matcher(authority).replaceFirst(""); // A tunnel may change the port.
    if (!LOOPBACK.contains(host) && !hosts.contains(host)) {
      throw forbidden(
          "The console does not answer to the host name %s. Add its own names to --allowed-hosts,"
                  .formatted(quoted(host))
              + " or set --public-url to the address of its reverse proxy.");
    }
    if (isApi) {
      checkCaller(method, scheme + "://" + authority, headers);
    }
  }

  private void checkCaller(String method, String own, Headers headers) {
    String site = headers.getFirst("Sec-Fetch-Site");
    if ("cross-site".equals(site) || "same-site".equals(site)) {
      throw forbidden("The request comes from a page of another site.");
    }
    if (method.equals("POST") && !headers.containsKey("Origin")) {
      throw forbidden("The request has no header Origin. A reverse proxy must pass it on.");
    }
    String page = pageOrigin(headers).orElse(own);
    if (!page.equals(own) && !page.equals(publicUrl.map(PublicUrl::origin).orElse(own))) {
      throw forbidden(
          "The request comes from a page at %s, but the console is at %s."
                  .formatted(quoted(page), quoted(publicUrl.map(PublicUrl::toString).orElse(own)))
              + " Behind a reverse proxy, set --public-url to the address that browsers open.");
    }
  }

  /** Browsers send no {@code Origin} with a GET to the page's own site. */
  private static Optional<String> pageOrigin(Headers headers) {
    return Optional.ofNullable(headers.getFirst("Origin"))
        .or(() ->
            Optional.ofNullable(headers.getFirst("Referer"))
                .map(url -> url.replaceFirst("(?s)(?<=[^/:])[/?#].*", "")))
        .map(RequestGuard::lower);
  }

  private static String authority(Headers headers) {
    List<String> given = headers.getOrDefault("Host", List.of());
    return given.size() == 1 ? lower(given.get(0)) : "";
  }

  /**
   * Returns the name of the login's cookie. Browsers share cookies among the ports of a host, so it
   * has the ports that a browser can have used. The local port is the same behind two tunnels.
   */
  String cookieName(Headers headers) {
    return "cornerstone-login"
        + port(authority(headers))
        + publicUrl.map(url -> "-public" + port(url.origin())).orElse("");
  }

  private static String port(String address) {
    Matcher port = PORT.matcher(address);
    return port.find() ? "-" + port.group(1) : "";
  }

  /** Returns whether the page that has sent a checked request was loaded with TLS. */
  static boolean isSecure(Headers headers) {
    return pageOrigin(headers).filter(origin -> origin.startsWith("https:")).isPresent();
  }

  /** A header goes into the log, so it is cut and escaped. */
  private static String quoted(String text) {
    return '"' + Printable.of(text.substring(0, Math.min(text.length(), QUOTED_CHARS_MAX))) + '"';
  }

  private static Refusal forbidden(String text) {
    return new Refusal(Refusal.FORBIDDEN, text);
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}

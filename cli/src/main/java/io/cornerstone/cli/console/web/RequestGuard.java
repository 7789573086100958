package io.cornerstone.cli.console.web;

import com.sun.net.httpserver.Headers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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

  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  private final String scheme;
  private final Set<String> hosts;

  /**
   * @param hosts the names of the console besides those of loopback, without ports
   */
  RequestGuard(String scheme, List<String> hosts) {
    this.scheme = scheme;
    this.hosts = hosts.stream().map(RequestGuard::lower).collect(Collectors.toSet());
  }

  /** Throws a {@link Refusal} unless the request is addressed to the console, by its own pages. */
  void check(String method, boolean isApi, Headers headers) {
    List<String> given = headers.getOrDefault("Host", List.of());
    String authority = given.size() == 1 ? lower(given.get(0)) : "";
    String host = authority.replaceFirst(":[0-9]{1,5}$", ""); // A tunnel may change the port.
    if (!LOOPBACK.contains(host) && !hosts.contains(host)) {
      throw new Refusal(
          Refusal.FORBIDDEN, "The console does not answer to this host name. See --allowed-hosts.");
    }
    String origin = headers.getFirst("Origin");
    String site = headers.getFirst("Sec-Fetch-Site");
    boolean isForeign =
        origin == null ? method.equals("POST") : !lower(origin).equals(scheme + "://" + authority);
    if (isForeign || (isApi && ("cross-site".equals(site) || "same-site".equals(site)))) {
      throw new Refusal(Refusal.FORBIDDEN, "The request does not come from a page of the console.");
    }
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}

package io.cornerstone.server.http;

import com.google.common.net.InetAddresses;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import java.util.Set;

/**
 * Rules for all HTTP requests of a port.
 *
 * @param hostWhitelist allowed values of the Host header, without port; empty or {@code *} allows
 *     all
 * @param corsOrigins origins allowed to make cross-origin requests; {@code *} allows all, and so
 *     does an empty set unless the port refuses pages
 * @param bodyBytesMax maximum size of a request body
 * @param refusesPages whether a request with a foreign origin is refused, unless the user has
 *     allowed that origin. A browser sends simple requests without asking, so leaving out the CORS
 *     headers would not prevent a write
 */
public record HttpRules(
    Set<String> hostWhitelist, Set<String> corsOrigins, int bodyBytesMax, boolean refusesPages) {
  private static final String ANY = "*";

  public HttpRules(Set<String> hostWhitelist, Set<String> corsOrigins, int bodyBytesMax) {
    this(hostWhitelist, corsOrigins, bodyBytesMax, false);
  }

  /** Admits only the pages of the allowed origins. An empty set then admits none. */
  public HttpRules refusingPages() {
    return new HttpRules(hostWhitelist, corsOrigins, bodyBytesMax, true);
  }

  boolean isOriginAllowed(HttpHeaders headers) {
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (!refusesPages || origin == null || isChosen(origin)) {
      return true;
    }
    return origin.endsWith("://" + headers.get(HttpHeaderNames.HOST)) && isBeyondDns(host(headers));
  }

  /** The owner of a page can let its DNS name point here, so any other name proves nothing. */
  static boolean isBeyondDns(String host) {
    return host.equals("localhost") || InetAddresses.isUriInetAddress(host);
  }

  private boolean isChosen(String origin) {
    return corsOrigins.contains(ANY) || corsOrigins.contains(origin);
  }

  boolean isHostAllowed(HttpHeaders headers) {
    return allowsAll(hostWhitelist) || hostWhitelist.contains(host(headers));
  }

  /** Returns the value of the Host header without the port. */
  static String host(HttpHeaders headers) {
    String host = headers.get(HttpHeaderNames.HOST, "");
    int colon = host.lastIndexOf(':');
    boolean hasPort = colon > host.lastIndexOf(']'); // An IPv6 address is in brackets.
    return hasPort ? host.substring(0, colon) : host;
  }

  /** Adds the CORS headers if the request's origin is allowed. */
  void addCorsHeaders(HttpHeaders request, HttpHeaders response) {
    String origin = request.get(HttpHeaderNames.ORIGIN, "");
    if (refusesPages && !isChosen(origin)) {
      return;
    }
    if (allowsAll(corsOrigins)) {
      addCorsHeaders(response, ANY);
    } else if (corsOrigins.contains(origin)) {
      addCorsHeaders(response, origin);
    }
  }

  private static void addCorsHeaders(HttpHeaders response, String origin) {
    response.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, "POST, GET, OPTIONS, PUT, DELETE");
    response.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    response.set(
        HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, "accept, content-type, authorization");
  }

  private static boolean allowsAll(Set<String> names) {
    return names.isEmpty() || names.contains(ANY);
  }
}

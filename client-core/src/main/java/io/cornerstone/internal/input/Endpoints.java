package io.cornerstone.internal.input;

import com.google.common.base.CharMatcher;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The syntax that all endpoints and URLs of members have in common. */
public final class Endpoints {
  private static final CharMatcher QUOTES = CharMatcher.anyOf("\"'\u201C\u201D\u2018\u2019");
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+]*://");

  /**
   * Host names that resolvers and etcd accept, but {@link URI} does not: those with an underscore,
   * as Docker Compose creates them, or with a last label that begins with a digit.
   */
  private static final Pattern AUTHORITY =
      Pattern.compile("(?=[^:]*[A-Za-z_])(?!.*\\.\\.)(\\w[\\w.-]*)(?::(\\d{1,5}))?");

  private static final Pattern LOGIN = Pattern.compile("^(?!unix:/)([\\w+]+://+)?[^/?#]*@");

  /** Scheme, host, port and a path: all of an endpoint that cannot be a password. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "([\\w+]+://+)?(\\.\\.\\.@)?(\\[[\\w:.%]*]|[\\w.-]*)(:\\d{0,5}(?![^/\\s]))?"
              + "(/[\\w./-]*(:\\d{1,5}$)?)?");

  /** Spaces or a semicolon between a port and either the end or another host with a port. */
  private static final Pattern OTHER_SEPARATOR =
      Pattern.compile(
          "(?<=:\\d{1,5}/?)[ \\t;]++"
              + "(?=\\z|([\\w.-]+=)?(\\w+://)?(\\[[\\w:.%]+]|[\\w.-]+):\\d{1,5}/?([\\s;,]|$))");

  /** The first or the last part of a list in brackets. An IPv6 address does not match. */
  private static final Pattern LIST_BRACKET =
      Pattern.compile("(?s)(\\w+://)?\\[(?!\\p{XDigit}*:\\p{XDigit}*:).*|[^\\[]*]");

  private Endpoints() {}

  /**
   * Replaces the spaces and semicolons between endpoints of the form {@code host:port} by commas.
   * Leaves a text alone if they may belong to a password or to the name of a socket file.
   */
  public static String withCommas(String text) {
    if (text.contains("@") || text.toLowerCase(Locale.ROOT).contains("unix:/")) {
      return text;
    }
    return OTHER_SEPARATOR.matcher(text).replaceAll(gap -> gap.end() == text.length() ? "" : ",");
  }

  /** Returns the remedy, as the end of a message, if a malformed endpoint looks like a list. */
  public static String separatorHint(String endpoint) {
    return CharMatcher.anyOf(" \t;").matchesAnyOf(endpoint.strip())
        ? "; it contains a space or a semicolon: separate endpoints with commas"
        : "";
  }

  /**
   * Returns the remedy, as the end of a message, if a malformed URL has a bare IPv6 address, or is
   * part of a list in brackets.
   */
  public static String bracketHint(String url) {
    return url.matches("(\\w+://)?(\\p{XDigit}{0,4}:){3,8}\\d{1,5}")
        ? "; put an IPv6 address in brackets, as in [::1]:2380"
        : listHint(url);
  }

  /**
   * Returns the remedy, as the end of a message, if a malformed endpoint is part of a list in
   * brackets, as {@link List#toString} prints it.
   */
  public static String listHint(String endpoint) {
    return LIST_BRACKET.matcher(clean(endpoint)).matches()
        ? "; remove the brackets around the list, as in a:2379,b:2379"
        : "";
  }

  /**
   * Splits at commas, line ends and {@linkplain #withCommas other separators}, {@linkplain #clean
   * cleans} the parts, and drops empty ones.
   */
  public static List<String> split(String text) {
    final List<String> endpoints = new ArrayList<>();
    for (String part : withCommas(text).split("[,\\r\\n]", -1)) {
      final String endpoint = clean(part);
      if (endpoint.isEmpty()) {
        continue;
      }
      final int last = endpoints.size() - 1;
      if (last >= 0 && endpoints.get(last).startsWith("unix://") && !endpoint.contains(":")) {
        endpoints.set(last, endpoints.get(last) + "," + endpoint); // A comma in a file name.
      } else {
        endpoints.add(endpoint);
      }
    }
    return List.copyOf(endpoints);
  }

  /** Removes spaces and quotes around an endpoint, and converts its scheme to lower case. */
  public static String clean(String text) {
    final String bare = Typed.strip(QUOTES.trimFrom(Typed.strip(text)));
    final Matcher scheme = SCHEME.matcher(bare);
    return scheme.lookingAt()
        ? scheme.group().toLowerCase(Locale.ROOT) + bare.substring(scheme.end())
        : bare;
  }

  /** Adds {@code https} or {@code http} to an endpoint without a scheme. */
  public static String withScheme(String endpoint, boolean usesTls) {
    return endpoint.contains("://") ? endpoint : (usesTls ? "https://" : "http://") + endpoint;
  }

  /** Removes {@code user:password@} before the host. */
  public static String withoutLogin(String endpoint) {
    return LOGIN.matcher(endpoint).replaceFirst("$1");
  }

  /** Returns an endpoint, which may be malformed, with dots for what may be a password. */
  public static String printable(String endpoint) {
    if (endpoint.startsWith("unix:///")) {
      return endpoint.replaceFirst("(?s)\\s.*", "...");
    }
    final String masked = endpoint.replaceFirst("(?s)^([\\w+]+://+)?.*@", "$1...@");
    final Matcher harmless = HARMLESS.matcher(masked);
    return harmless.lookingAt() && harmless.end() < masked.length()
        ? harmless.group() + "..."
        : masked;
  }

  /** As {@link URI#getHost}, for all host names; null if the URL has none. */
  public static @Nullable String host(URI url) {
    return url.getHost() != null ? url.getHost() : part(url, 1);
  }

  /**
   * Returns the host of a URL that must have one.
   *
   * @throws IllegalArgumentException if it has none
   */
  public static String requireHost(URI url) {
    final String host = host(url);
    if (host == null) {
      throw new IllegalArgumentException(url + " has no host");
    }
    return host;
  }

  /** As {@link URI#getPort}, for all host names; -1 if the URL has none. */
  public static int port(URI url) {
    if (url.getHost() != null) {
      return url.getPort();
    }
    final String port = part(url, 2);
    return port == null ? -1 : Integer.parseInt(port);
  }

  /** Whether this is a host name that {@link URI}, and therefore gRPC, refuses. */
  static boolean isIrregular(String host) {
    return AUTHORITY.matcher(host).matches() && URI.create("//" + host).getHost() == null;
  }

  private static @Nullable String part(URI url, int group) {
    final String authority = url.getRawAuthority();
    final Matcher parts = AUTHORITY.matcher(authority == null ? "" : authority);
    return parts.matches() ? parts.group(group) : null;
  }
}

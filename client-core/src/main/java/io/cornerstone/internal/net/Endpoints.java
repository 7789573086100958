package io.cornerstone.internal.net;

import com.google.common.base.CharMatcher;
import com.google.common.net.InetAddresses;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.internal.text.Typed;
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
  private static final Pattern SCHEME = Pattern.compile(UrlLogins.SCHEME);

  /**
   * Host names that resolvers and etcd accept, but {@link URI} does not: those with an underscore,
   * as Docker Compose creates them, or with a last label that begins with a digit.
   */
  private static final Pattern AUTHORITY =
      Pattern.compile("(?=[^:]*[A-Za-z_])(?!.*\\.\\.)(\\w[\\w.-]*)(?::(\\d{1,5}))?");

  private static final Pattern USER_INFO = Pattern.compile("^(?!unix:/)([\\w+]+://+)?[^/?#]*@");

  private static final String HOST = UrlLogins.HOST;

  /** A part of a list that can be an endpoint by itself. Every valid endpoint matches. */
  private static final Pattern WHOLE =
      Pattern.compile(
          "(?s)(dns|dns\\+https|srv)://(?!.*://).*|unix:///.*|([\\w+]+://)?([^/?#]*@)?"
              + HOST
              + ":0*\\d{1,5}([/?#].*)?");

  /** A host and a port, or a name to resolve, before an ignored rest that has an {@code @}. */
  private static final Pattern BEFORE_IGNORED_AT =
      Pattern.compile(
          ("^((?:https?://)?%1$s:\\d++(?=[/?#])"
                  + "|(?:dns|dns\\+https|srv)://(?:(?:%1$s(?::\\d+)?)?/)?(?:[^/?#]*@)?"
                  + "%1$s(?::\\d+)?(?=[?#])).*@.*")
              .formatted(HOST));

  /** An IPv4 address in brackets, unless that is the whole text, which is then a list. */
  private static final Pattern BRACKETED_IPV4 =
      Pattern.compile(
          "^(?!\\[[\\d.]+]$)((?:[\\w+]+://)?(?:[^/]*@)?)\\[(\\d{1,3}(?:\\.\\d{1,3}){3})](?![^:/])");

  /** Scheme, host, port and a path: all of an endpoint that cannot be a password. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(("
              + UrlLogins.BEFORE_LOGIN
              + ")?\\.\\.\\.@|[\\w+]+://+)?"
              + "(\\[[\\w:.%]*]|[\\w.-]*)(:\\d{0,5}(?![^/\\s]))?"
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
    return LIST_BRACKET.matcher(withoutIpv4Brackets(clean(endpoint))).matches()
        ? "; remove the brackets around the list, as in a:2379,b:2379"
        : "";
  }

  /**
   * Splits at commas, line ends and {@linkplain #withCommas other separators}, {@linkplain #clean
   * cleans} the parts, and drops empty ones.
   *
   * @throws IllegalArgumentException if a comma {@linkplain #requireWholeLogins cuts a login}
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
    requireWholeLogins(endpoints);
    return List.copyOf(endpoints);
  }

  /**
   * Refuses a list in which a malformed part may be a piece of a password that has a comma. An
   * error about that part alone would quote it, since its {@code @} is in a later part.
   *
   * @throws IllegalArgumentException for such a list, which is never valid
   */
  public static void requireWholeLogins(List<String> parts) {
    int first = 0; // The last part with a scheme, at which a login may have begun.
    boolean isCut = false;
    for (int i = 0; i < parts.size(); i++) {
      final String part = parts.get(i);
      if (SCHEME.matcher(part).lookingAt()) {
        first = i;
        isCut = false;
      }
      isCut |= !WHOLE.matcher(part).matches();
      if (isCut && i > first && part.contains("@")) {
        final String rest = String.join(",", parts.subList(first, parts.size()));
        throw new IllegalArgumentException(
            Printable.of(
                "malformed endpoint \""
                    + printable(rest)
                    + "\": each part of a list needs a host and a port; write a comma in a password as %2C"
                    + listHint(rest)));
      }
    }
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

  /** Removes the brackets of {@code [127.0.0.1]:2379}, which etcdctl 3.4 accepts. */
  public static String withoutIpv4Brackets(String endpoint) {
    return BRACKETED_IPV4.matcher(endpoint).replaceFirst("$1$2");
  }

  /**
   * Removes {@code user:password@} from a URL to connect to. The host stays the same, since an
   * {@code @} in the path, query or fragment ends no login. For messages, use {@link
   * #withoutLogin}.
   */
  public static String withoutUserInfo(String url) {
    return USER_INFO.matcher(url).replaceFirst("$1");
  }

  /**
   * Returns an endpoint of the client in a form both to print and to connect to. A malformed one
   * may keep its login, which the client's error then hides.
   */
  public static String target(String endpoint) {
    final String bare = withoutIpv4Brackets(withoutUserInfo(endpoint));
    final String used = BEFORE_IGNORED_AT.matcher(bare).replaceFirst("$1");
    // In these forms, a login can follow the name server.
    return used.matches("(dns|dns\\+https|srv)://.*") ? withoutLogin(used) : used;
  }

  /**
   * Removes {@code user:password@} for a message. The URL may be malformed, and the password may
   * contain any character. In a list or a message, each URL that has a scheme loses its own login.
   *
   * <p>In doubt, this removes too much: {@code http://a:1/b@c} and {@code http://a:1,b@c} both
   * become {@code http://c}, since {@code a} may be a user. So never connect to the result; {@link
   * #withoutUserInfo} is for that. Call it before a list is split at its commas.
   */
  public static String withoutLogin(String endpoint) {
    return UrlLogins.replace(endpoint, "");
  }

  /** Returns an endpoint, which may be malformed, with dots for what may be a password. */
  public static String printable(String endpoint) {
    if (endpoint.startsWith("unix:///")) {
      return endpoint.replaceFirst("(?s)\\s.*", "...");
    }
    final String masked = UrlLogins.replace(endpoint, "...@");
    final Matcher harmless = HARMLESS.matcher(masked);
    return harmless.lookingAt() && harmless.end() < masked.length()
        ? harmless.group() + "..."
        : masked;
  }

  /** Returns whether the host of a URL is loopback whatever DNS says. */
  public static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost")
        || (InetAddresses.isUriInetAddress(host)
            && InetAddresses.forUriString(host).isLoopbackAddress());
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
      throw new IllegalArgumentException(withoutLogin(url.toString()) + " has no host");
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
  public static boolean isIrregular(String host) {
    return AUTHORITY.matcher(host).matches() && URI.create("//" + host).getHost() == null;
  }

  private static @Nullable String part(URI url, int group) {
    final String authority = url.getRawAuthority();
    final Matcher parts = AUTHORITY.matcher(authority == null ? "" : authority);
    return parts.matches() ? parts.group(group) : null;
  }
}

package io.cornerstone.cli.flags;

import io.cornerstone.cli.flags.FlagType.BadValueException;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Typed;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the URLs of etcd's flags: {@code http://host:port} or {@code https://host:port}, with a
 * port and without a path, and Unix domain sockets.
 */
public final class UrlParser {
  private static final Pattern HOST_AND_PORT = Pattern.compile("[^:]+:\\d{1,5}");
  private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

  private UrlParser() {}

  /**
   * Parses one or more URLs of members, separated by commas, and drops duplicates. As in etcd,
   * {@code unix://host:port} is the socket file {@code host:port} in the working directory.
   */
  static List<URI> parseList(String text) {
    return parseList(text, UrlParser::parsePeer);
  }

  /** As {@link #parseList}, for clients: {@code unix://} may be followed by any path. */
  static List<URI> parseClientList(String text) {
    return parseList(text, UrlParser::parseClient);
  }

  /**
   * As {@link #parseList}, for listeners: accepts IP addresses and localhost, but no other names.
   */
  static List<URI> parseListenList(String text) {
    return checkBindable(parseList(text));
  }

  /** As {@link #parseListenList}, for clients: {@code unix://} may be followed by any path. */
  static List<URI> parseClientListenList(String text) {
    return checkBindable(parseClientList(text));
  }

  private static List<URI> parseList(String text, Function<String, URI> parser) {
    Set<URI> urls = new LinkedHashSet<>();
    for (String part : Endpoints.withCommas(text).split(",", -1)) {
      urls.add(parser.apply(Endpoints.clean(part)));
    }
    return List.copyOf(urls);
  }

  private static List<URI> checkBindable(List<URI> urls) {
    for (URI url : urls) {
      if (isUnix(url)) {
        continue;
      }
      String host = Endpoints.requireHost(url);
      if (!host.equals("localhost") && !host.startsWith("[") && !IPV4.matcher(host).matches()) {
        throw BadValueException.notAllowed(
            "expected IP in URL for binding (" + url + "): use an address or localhost");
      }
    }
    return urls;
  }

  /**
   * Parses {@code name=url} pairs, separated by commas. A repeated name adds a URL to its member; a
   * repeated URL is an error. As in etcd, this list may have empty parts, unlike a list of URLs.
   */
  public static Map<String, List<URI>> parseMembers(String text) {
    Map<String, List<URI>> members = new LinkedHashMap<>();
    Map<URI, String> owners = new LinkedHashMap<>();
    for (String part : Endpoints.withCommas(Typed.value(text)).split(",", -1)) {
      if (Typed.strip(part).isEmpty()) {
        continue;
      }
      int equals = part.indexOf('=');
      String name = equals < 0 ? "" : part.substring(0, equals).strip();
      if (name.isEmpty()) {
        throw new BadValueException(
            "\"" + part + "\" is not of the form name=http://host:port (separated by commas)");
      }
      URI url = parsePeer(Endpoints.clean(part.substring(equals + 1)));
      String owner = owners.putIfAbsent(url, name);
      if (owner != null) {
        throw new BadValueException(
            owner.equals(name)
                ? "member " + name + " is listed twice with " + url
                : "members " + owner + " and " + name + " have the same URL " + url);
      }
      members.computeIfAbsent(name, _ -> new ArrayList<>()).add(url);
    }
    if (members.isEmpty()) {
      throw new BadValueException("must list at least one member, as name=http://host:port");
    }
    return members;
  }

  private static URI parsePeer(String text) {
    URI url = read(text);
    if (!isUnix(url)) {
      return parseTcp(text);
    }
    if (!HOST_AND_PORT.matcher(nullToEmpty(url.getRawAuthority())).matches()) {
      throw BadValueException.notAllowed(
          "\"" + text + "\" must be \"host:port\" (missing port in address)");
    }
    if (!nullToEmpty(url.getRawPath()).isEmpty()) {
      throw new BadValueException("URL must not contain a path: " + text);
    }
    return url;
  }

  private static URI parseClient(String text) {
    URI url = read(text);
    if (!"unix".equals(url.getScheme())) {
      return parseTcp(text);
    }
    boolean hasFile = url.getRawAuthority() != null || !nullToEmpty(url.getRawPath()).isEmpty();
    if (!hasFile || url.getRawQuery() != null || url.getRawFragment() != null) {
      throw new BadValueException("\"" + text + "\" is not a URL of the form unix://file");
    }
    return url;
  }

  private static boolean isUnix(URI url) {
    return "unix".equals(url.getScheme()) || "unixs".equals(url.getScheme());
  }

  private static String nullToEmpty(@Nullable String text) {
    return text == null ? "" : text;
  }

  private static URI read(String text) {
    try {
      return new URI(text);
    } catch (URISyntaxException e) {
      throw malformed(text);
    }
  }

  private static URI parseTcp(String text) {
    URI url = read(text);
    checkScheme(url, text);
    if (url.getRawPath() != null && !url.getRawPath().isEmpty()) {
      throw new BadValueException("URL must not contain a path: " + text);
    }
    if (url.getRawUserInfo() != null
        || url.getRawQuery() != null
        || url.getRawFragment() != null
        || url.getRawAuthority() == null) {
      throw malformed(text);
    }
    if (Endpoints.port(url) < 0 && hasNoPort(url.getRawAuthority())) {
      throw new BadValueException("URL has no port: " + text + " (expected http://host:port)");
    }
    if (Endpoints.host(url) == null || Endpoints.port(url) < 0 || Endpoints.port(url) > 65_535) {
      throw malformed(text);
    }
    return url;
  }

  private static void checkScheme(URI url, String text) {
    String scheme = url.getScheme() == null ? "" : url.getScheme();
    switch (scheme) {
      case "http", "https" -> {}
      case "unixs" ->
          throw BadValueException.notAllowed(
              "unixs is not supported for clients, use unix or https: " + text);
      default ->
          throw new BadValueException("URL scheme must be http, https, unix, or unixs: " + text);
    }
  }

  private static boolean hasNoPort(String authority) {
    String afterAddress = authority.substring(authority.lastIndexOf(']') + 1);
    return !afterAddress.contains(":") || afterAddress.endsWith(":");
  }

  private static BadValueException malformed(String text) {
    return new BadValueException(
        "\""
            + text
            + "\" is not a URL of the form http://host:port"
            + Endpoints.separatorHint(text)
            + Endpoints.bracketHint(text));
  }
}

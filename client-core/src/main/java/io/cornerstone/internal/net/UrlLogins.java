package io.cornerstone.internal.net;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps {@code user:password@} out of messages.
 *
 * <p>A message often quotes a URL because it is malformed, so a password may contain any character,
 * also a slash, a comma or an at sign. <b>A login therefore reaches from the scheme to the last at
 * sign before the next URL.</b> The name of a socket file has none.
 */
public final class UrlLogins {
  static final String SCHEME = "[A-Za-z][A-Za-z0-9+]*://";
  static final String HOST = "(?:\\[[\\w:.%-]+]|[\\w.-]+)";

  /** What can precede a URL in a list or a message: separators, brackets, quotes and a name. */
  private static final String BEFORE_URL = "[\\s,;(\\[\"']*+(?:[\\w.-]+=)?";

  /** What precedes a login: a scheme with a name server, any scheme, or one that lacks a sign. */
  static final String BEFORE_LOGIN =
      BEFORE_URL + "(?:(?:dns|dns\\+https|srv)://" + HOST + "(?::\\d+)?/|[\\w+]+://++|https?:?/++)";

  /** The name of a socket file, in which an {@code @} is a character like any other. */
  private static final String SOCKET_FILE = BEFORE_URL + "unixs?:/(?!/[^/:]*:.*@)";

  private static final Pattern LOGIN =
      Pattern.compile("(?is)^(?!" + SOCKET_FILE + ")(" + BEFORE_LOGIN + ")?.*@");

  /** The place in a list at which another URL with a scheme begins. */
  private static final Pattern NEXT_URL =
      Pattern.compile("(?=[\\s,;][(\\[\"']*+(?:[\\w.-]+=)?" + SCHEME + ")");

  /** Keeps the search in a very long message fast. A token that serves as a password fits. */
  private static final String LENGTH = "{0,8192}";

  /** The rest of a word, but not the next URL of a list. */
  private static final String WORD = "(?:(?!://)\\S)" + LENGTH;

  /** A URL with spaces. A digit after the colon is a port, after which the sentence goes on. */
  private static final String PHRASE = "[\\w.%-]+:(?!\\d)(?:(?!://)[^\"\\n])" + LENGTH;

  /** An at sign, but not that of a member's name in a list, as in {@code etcd@b=http://b:2380}. */
  private static final String AT_SIGN = "@(?![\\w.-]*=\\w+://)";

  private static final Pattern URL_IN_MESSAGE =
      Pattern.compile("(?<![\\w+])[\\w+]*+://(?:" + PHRASE + "|" + WORD + ")" + AT_SIGN);

  /** Without a scheme, only a host with a port tells an endpoint from a name such as a:b@c. */
  private static final Pattern ADDRESS_IN_MESSAGE =
      Pattern.compile("(?<![\\w.%-])[\\w.%-]+:(?!//)" + WORD + "@(?=[\\w.:\\[\\]-]+:\\d)");

  private UrlLogins() {}

  /**
   * Returns a message with three dots in place of the login of each URL that it quotes. Mail
   * addresses and paths stay as they are.
   */
  public static String hide(String message) {
    return message.contains("@")
        ? hide(ADDRESS_IN_MESSAGE, hide(URL_IN_MESSAGE, message))
        : message;
  }

  private static String hide(Pattern urls, String message) {
    return urls.matcher(message)
        .replaceAll(url -> Matcher.quoteReplacement(replace(url.group(), "...@")));
  }

  /** Replaces the login of a URL, or of each URL in a list, including its at sign. */
  static String replace(String urls, String replacement) {
    return NEXT_URL
        .splitAsStream(urls)
        .map(url -> LOGIN.matcher(url).replaceFirst("$1" + replacement))
        .collect(Collectors.joining());
  }
}

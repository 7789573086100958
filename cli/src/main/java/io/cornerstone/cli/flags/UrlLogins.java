package io.cornerstone.cli.flags;

import java.util.regex.Pattern;

/**
 * Hides {@code user:password@} in the URLs that a message quotes.
 *
 * <p>A message often quotes a URL because it is malformed, so a password may contain any character,
 * also a slash, a comma or an at sign. A login therefore reaches to the last at sign before the
 * next URL. Mail addresses and paths stay as they are.
 */
public final class UrlLogins {
  /** Keeps the search in a very long argument fast. A token that serves as a password fits. */
  private static final String LOGIN_LENGTH = "{0,8192}";

  /** The rest of a word, but not the next URL of a list. */
  private static final String WORD = "(?:(?!://)\\S)" + LOGIN_LENGTH;

  /**
   * A password with spaces. A digit after the colon is a port, after which the sentence goes on.
   */
  private static final String PHRASE = "[\\w.%-]+:(?!\\d)(?:(?!://)[^\"\\n])" + LOGIN_LENGTH;

  /** An at sign, but not that of a member's name in a list, as in {@code etcd@b=http://b:2380}. */
  private static final String END = "@(?![\\w.-]*=\\w+://)";

  private static final Pattern AFTER_SCHEME =
      Pattern.compile("(?<=://)(?<!unix://)(?!/)(?:" + PHRASE + "|" + WORD + ")" + END);

  /** Without a scheme, only a host with a port tells an endpoint from a name such as a:b@c. */
  private static final Pattern WITHOUT_SCHEME =
      Pattern.compile("(?<![\\w.%-])[\\w.%-]+:(?!//)" + WORD + "@(?=[\\w.:\\[\\]-]+:\\d)");

  private UrlLogins() {}

  /** Returns the text with three dots in place of each login. */
  public static String hide(String text) {
    if (!text.contains("@")) {
      return text;
    }
    String hidden = AFTER_SCHEME.matcher(text).replaceAll("...@");
    return WITHOUT_SCHEME.matcher(hidden).replaceAll("...@");
  }
}

package io.cornerstone.cli.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Keeps the other users of the machine out of a console that acts with a secret, a certificate or a
 * user of its own, or through a socket file. The token is the first folder of the console's
 * address, so the relative links of the pages keep it. A browser would send a cookie to every port
 * of the host.
 */
final class AccessToken {
  /** Admits every request. */
  static final AccessToken NONE = new AccessToken("/");

  private static final int RANDOM_BYTES = 16;
  private static final Pattern BARE = Pattern.compile("/token-[0-9a-f]+");
  private static final Pattern FOLDER = Pattern.compile("^" + BARE.pattern() + "(?=/)");

  private final String root;

  private AccessToken(String root) {
    this.root = root;
  }

  static AccessToken random() {
    byte[] secret = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(secret);
    return new AccessToken("/token-" + HexFormat.of().formatHex(secret) + "/");
  }

  /**
   * Removes any token from a path, so that a page of an earlier start loads and shows the refusal.
   */
  static String removeFrom(String path) {
    return FOLDER.matcher(path).replaceFirst("");
  }

  /** Returns whether a path is any token, without the slash after it. */
  static boolean lacksSlash(String path) {
    return BARE.matcher(path).matches();
  }

  /** Returns the path of the console's address. */
  String root() {
    return root;
  }

  /** Throws a {@link Refusal} unless a requested path has this token. */
  void check(String path) {
    String start = path.substring(0, Math.min(path.length(), root.length()));
    if (!MessageDigest.isEqual(start.getBytes(UTF_8), root.getBytes(UTF_8))) {
      throw new Refusal(
          Refusal.FORBIDDEN,
          "Open the address that the console has printed at its start. It contains a token.");
    }
  }
}

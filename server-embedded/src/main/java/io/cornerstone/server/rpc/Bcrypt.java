package io.cornerstone.server.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Password hashes in etcd's format: {@code $2a$}, the cost, 22 characters of salt and 31 of hash.
 * See Provos and Mazières, "A Future-Adaptable Password Scheme" (1999).
 *
 * <p>No library is used: at.favre.lib and Bouncy Castle bring signed jars, which break an
 * application's merged jar, frameworks set the version of Spring's, and jBCrypt is not maintained.
 */
final class Bcrypt {
  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 23; // The format drops the last byte.
  private static final int ENCRYPTIONS = 64;
  private static final byte[] PLAINTEXT = "OrpheanBeholderScryDoubt".getBytes(US_ASCII);

  /** The letter of the version marks bugs of other implementations, and changes nothing here. */
  private static final Pattern FORM =
      Pattern.compile(
          "\\$2[abxy]\\$(0[4-9]|[12]\\d|3[01])\\$([./A-Za-z0-9]{22})([./A-Za-z0-9]{31})");

  private static final String DIGITS =
      "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final String BASE64_DIGITS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

  private static final SecureRandom RANDOM = new SecureRandom();

  private Bcrypt() {}

  /**
   * Hashes the first 72 bytes of a password with a new salt.
   *
   * @param cost from 4 to 31; each step doubles the time
   */
  static String hash(String password, int cost) {
    byte[] salt = new byte[SALT_BYTES];
    RANDOM.nextBytes(salt);
    String prefix = (cost < 10 ? "$2a$0" : "$2a$") + cost + "$";
    return prefix + encode(salt) + encode(derive(password, salt, cost));
  }

  /** Returns whether a password has this hash. A malformed hash matches none. */
  static boolean matches(String password, String hash) {
    Matcher parts = FORM.matcher(hash);
    return parts.matches()
        && MessageDigest.isEqual(
            decode(parts.group(3)),
            derive(password, decode(parts.group(2)), Integer.parseInt(parts.group(1))));
  }

  private static byte[] derive(String password, byte[] salt, int cost) {
    byte[] key = (password + '\0').getBytes(UTF_8);
    Blowfish cipher = Blowfish.withExpensiveKey(key, salt, cost);
    byte[] text = PLAINTEXT;
    for (int i = 0; i < ENCRYPTIONS; i++) {
      text = cipher.encrypt(text);
    }
    return Arrays.copyOf(text, HASH_BYTES);
  }

  private static String encode(byte[] bytes) {
    String base64 = Base64.getEncoder().withoutPadding().encodeToString(bytes);
    return translate(base64, BASE64_DIGITS, DIGITS);
  }

  private static byte[] decode(String text) {
    return Base64.getDecoder().decode(translate(text, DIGITS, BASE64_DIGITS));
  }

  private static String translate(String text, String from, String to) {
    StringBuilder translated = new StringBuilder();
    text.chars().forEach(digit -> translated.append(to.charAt(from.indexOf(digit))));
    return translated.toString();
  }
}

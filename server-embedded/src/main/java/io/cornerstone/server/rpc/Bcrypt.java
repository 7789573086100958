package io.cornerstone.server.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Password hashes in etcd's format: {@code $2a$}, the cost, 22 characters of salt and 31 of hash.
 *
 * <p>An application's BOM may set the version of the library, and its versions differ in how they
 * treat long passwords and malformed hashes. So it gets neither.
 */
final class Bcrypt {
  private static final int BYTES_MAX = 72;

  /** The letter of the version marks bugs of other implementations, and changes nothing here. */
  private static final Pattern FORM =
      Pattern.compile("\\$2[abxy]\\$(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53}");

  private static final String VERSION = "$2a";

  private Bcrypt() {}

  /**
   * Hashes the first 72 bytes of a password with a new salt.
   *
   * @param cost from 4 to 31; each step doubles the time
   */
  static String hash(String password, int cost) {
    return BCrypt.hashpw(significantBytes(password), BCrypt.gensalt(VERSION, cost));
  }

  /** Returns whether a password has this hash. A malformed hash matches none. */
  static boolean matches(String password, String hash) {
    return FORM.matcher(hash).matches()
        && BCrypt.checkpw(significantBytes(password), VERSION + hash.substring(VERSION.length()));
  }

  private static byte[] significantBytes(String password) {
    byte[] bytes = password.getBytes(UTF_8);
    return Arrays.copyOf(bytes, Math.min(bytes.length, BYTES_MAX));
  }
}

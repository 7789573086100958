package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Distinguishes the keys of contenders from other keys. Pure.
 *
 * <p>Under the prefix {@code a/}, a contender is a key {@code a/<lease>} (as etcd's own recipes
 * write it) or {@code a/<lease>-<number>} (ours) that is attached to the lease in its name, which
 * is written in hexadecimal. All other keys are ignored, such as data and the contenders for a name
 * {@code a/b}. The name alone is not sufficient: the data key {@code users/42} has the form of a
 * lease id.
 *
 * <p>A keys-only read may omit the lease, as etcd 3.7 does. So {@link #isContender} needs a key
 * that was read in full.
 */
public final class ContenderNames {
  private static final Pattern NUMBER = Pattern.compile("-[0-9]+");
  private static final Pattern NAME = Pattern.compile("/(-?[0-9a-f]{1,16})(?:-[0-9]+)?\\z");
  private static final Bytes FIRST = Bytes.of("-");
  private static final Bytes AFTER_LAST = Bytes.of("g");

  /** This text is a format, because processes of other releases look for it. */
  private static final String OF_SEVERAL = ", together with other names";

  private ContenderNames() {}

  /** The part of a prefix in which contenders can be: their names start with a number. */
  public static KeyRange range(Bytes prefix) {
    return range(prefix, prefix);
  }

  /** The smallest range with the contenders under two prefixes, which are in the order of keys. */
  public static KeyRange range(Bytes firstPrefix, Bytes lastPrefix) {
    return KeyRange.between(firstPrefix.concat(FIRST), lastPrefix.concat(AFTER_LAST));
  }

  /** Whether the notes of another recipe are under a prefix. Only their values tell them apart. */
  public static boolean hasNotes(Bytes prefix) {
    return prefix.utf8().endsWith(Note.INFIX);
  }

  /** Whether a key is that of a contender under a prefix. */
  public static boolean isContender(Bytes prefix, KeyValue kv) {
    if (kv.lease().isNone() || !kv.key().startsWith(prefix) || Note.of(kv).isPresent()) {
      return false;
    }
    String name = kv.key().substring(prefix.size()).utf8();
    return isNameOf(kv.lease().hex(), name)
        || isNameOf(Long.toString(kv.lease().value(), 16), name); // As Go writes a negative id.
  }

  /** Returns the description that each key of a request for several names has as its value. */
  public static Bytes describeOneOfSeveral(String instanceName) {
    return Bytes.of(instanceName + OF_SEVERAL);
  }

  /**
   * Whether a key belongs to a request for several names. It may wait even at the front of its
   * queue.
   */
  public static boolean isOneOfSeveral(KeyValue kv) {
    return kv.value().utf8().endsWith(OF_SEVERAL);
  }

  /** The lease that a key must be attached to in order to be a contender; none if it cannot be. */
  public static LeaseId leaseInName(Bytes key) {
    Matcher name = NAME.matcher(key.utf8());
    if (!name.find()) {
      return LeaseId.NONE;
    }
    String hex = name.group(1);
    boolean isNegative = hex.startsWith("-");
    long magnitude = Long.parseUnsignedLong(hex.substring(isNegative ? 1 : 0), 16);
    return new LeaseId(isNegative ? -magnitude : magnitude);
  }

  private static boolean isNameOf(String lease, String name) {
    return name.startsWith(lease)
        && (name.length() == lease.length()
            || NUMBER.matcher(name.substring(lease.length())).matches());
  }
}

package io.cornerstone.recipes.internal;

import io.cornerstone.client.Bytes;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fixed parts of stored keys and values, for the recipes and for tools that read them. */
public final class KeyParts {
  // Between the name of a lock and the suffix of its holder.
  public static final String RELEASE = "!release/";
  public static final String FORCE = "!force/";

  // Under the name of a read-write lock.
  public static final String READ = "read/";
  public static final String WRITE = "write/";

  /** The value of a writer that has become a reader. */
  public static final Bytes DOWNGRADED = Bytes.of("reading");

  /** The value of a semaphore's contender, before the number, a space and the name. */
  public static final Bytes PERMITS = Bytes.of("permits=");

  /** Under the name of a double barrier. */
  public static final String COMPLETE = "complete";

  /** Under the name of a periodic job. */
  public static final String DUE = "due";

  // Under the name of a queue.
  public static final String BODY = "body/";
  public static final String CONSUMERS = "consumers/";
  public static final String DEAD = "dead/";
  public static final String LAST_ERROR = "last-error/";
  public static final String LATER = "later/";
  public static final String READY = "ready/";
  public static final String TAKEN = "taken/";
  public static final String UNIQUE = "unique/";
  public static final String WAITING_TAKERS = "waiting/takers/";
  public static final String WAITING_WRITERS = "waiting/writers/";
  public static final String WRITERS = "writers/";

  /** The expression for the id of an item: priority, revision, and a rest with hints. */
  public static final String ITEM_ID = "[0-9a-f]{8}-[0-9a-f]{16}-[^/]+";

  /** The expression for the end of an item's delay. */
  public static final String DUE_MILLIS = "[0-7][0-9a-f]{15}";

  private static final Pattern PUT_HINT = Pattern.compile("-p([0-9a-f]{1,15})(-|$)");

  private KeyParts() {}

  /** The number in a value that starts with {@link #PERMITS}, as a text. */
  public static String permits(Bytes value) {
    return value.substring(PERMITS.size()).utf8().split(" ", 2)[0];
  }

  /** The start of a key, if the rest of it is a suffix. */
  public static Optional<String> nameBefore(Bytes key, String suffix) {
    String text = key.utf8();
    return text.length() > suffix.length() && text.endsWith(suffix)
        ? Optional.of(text.substring(0, text.length() - suffix.length()))
        : Optional.empty();
  }

  /** The part of an id that says when the item was put. */
  public static String putHint(long epochMillis) {
    return epochMillis > 0 ? "-p" + Long.toHexString(epochMillis) : "";
  }

  /** When an item was put, by the clock of its producer; empty for an earlier version's item. */
  public static Optional<Instant> putTime(String itemId) {
    Matcher hint = PUT_HINT.matcher(itemId);
    return hint.find()
        ? Optional.of(Instant.ofEpochMilli(Long.parseLong(hint.group(1), 16)))
        : Optional.empty();
  }
}

package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import java.util.Optional;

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

  /**
   * Under the name of a double barrier. The "!" keeps it apart from the user's keys, and the view
   * of a service skips it because it ends in {@link #COMPLETE}.
   */
  public static final String TALLY = "!tally/" + COMPLETE;

  /** Under the name of a periodic job. */
  public static final String DUE = "due";

  private KeyParts() {}

  /** The tombstone of a member, under the name of a double barrier; formed like {@link #TALLY}. */
  public static String tombstone(String suffix) {
    return "!left/" + suffix + "/" + COMPLETE;
  }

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
}

package io.cornerstone.client.internal.watch;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a server delivers to a watcher that starts at exactly the compacted revision. */
enum CompactionRule {
  /** All events of that revision. */
  KEEPS_DELETIONS,

  /** Only its puts, without an error: etcd before 3.4.36 and 3.5.18. */
  LOSES_DELETIONS,

  /** The server has not been asked for its version yet. */
  UNKNOWN;

  private static final Pattern OLD_LINE = Pattern.compile("3\\.([0-5])\\.([0-9]{1,4})(?![0-9])");

  /** The rule of a server with this version. A version of another form is not an old etcd's. */
  static CompactionRule of(String version) {
    Matcher old = OLD_LINE.matcher(version);
    if (!old.lookingAt()) {
      return KEEPS_DELETIONS;
    }
    int minor = Integer.parseInt(old.group(1));
    int patch = Integer.parseInt(old.group(2));
    boolean isFixed = (minor == 4 && patch >= 36) || (minor == 5 && patch >= 18);
    return isFixed ? KEEPS_DELETIONS : LOSES_DELETIONS;
  }
}

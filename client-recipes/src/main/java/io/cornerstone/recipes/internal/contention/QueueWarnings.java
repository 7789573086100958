package io.cornerstone.recipes.internal.contention;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Once;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.Optional;

/** Warns, once for each session, of what the reads of a queue have shown. */
final class QueueWarnings {
  private static final Log LOG = Log.of(QueueWarnings.class);

  /**
   * The server scans all keys under the name for each request. From this many keys of other data
   * on, that is worth a warning. A lower value would warn of names that cost little.
   */
  private static final int DATA_KEYS_TO_WARN = 1_000;

  private final Once subjects = new Once(100);

  private QueueWarnings() {}

  static void check(Session session, QueueRule rule, PredecessorList read) {
    long keys = read.scan().scannedData();
    if (keys >= DATA_KEYS_TO_WARN) {
      String name = rule.subject().map(Subject::name).orElse(rule.ownPrefix().utf8());
      if (isFirst(session, name)) {
        LOG.warn(
            "each request for {} makes the server scan {} other keys under that name;"
                + " use a name without data below it, such as locks/{}",
            name,
            keys,
            name);
      }
    }
    Optional<String> difference = rule.differenceFrom(read.rivals());
    if (difference.isPresent() && isFirst(session, difference.get())) {
      LOG.warn(difference.get());
    }
  }

  private static boolean isFirst(Session session, String subject) {
    return SessionAccess.get()
        .attachment(session, QueueWarnings.class, QueueWarnings::new)
        .subjects
        .isFirst(subject);
  }
}

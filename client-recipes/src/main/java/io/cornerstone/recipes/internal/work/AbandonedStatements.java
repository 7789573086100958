package io.cornerstone.recipes.internal.work;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.net.SocketException;

/**
 * Warns when an interrupt has closed the connection of a JDBC statement, as it does on a virtual
 * thread. Nothing else would tell the user that the statement may still run in the database.
 */
final class AbandonedStatements {
  private static final Log LOG = Log.of(AbandonedStatements.class);

  private AbandonedStatements() {}

  /** Checks the exception with which interrupted work has ended, if it had no stop action. */
  static void check(WorkId id, Throwable thrown) {
    if (Failures.causes(thrown).anyMatch(AbandonedStatements::isOfJdbc)
        && Failures.causes(thrown).anyMatch(AbandonedStatements::isClosedByInterrupt)) {
      LOG.warn(
          "the interrupt of {} has closed its connection to a database, where the statement may go"
              + " on beside the next attempt; call CurrentWork.onStop(statement::cancel) before it",
          id);
    }
  }

  /** Compares names, because an application need not have the module {@code java.sql}. */
  private static boolean isOfJdbc(Throwable failure) {
    for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals("java.sql.SQLException")) {
        return true;
      }
    }
    return false;
  }

  private static boolean isClosedByInterrupt(Throwable failure) {
    return failure.getClass() == SocketException.class
        && "Closed by interrupt".equals(failure.getMessage());
  }
}

package io.cornerstone.client.stm;

import io.cornerstone.client.CornerstoneException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Compare;
import java.util.List;

/**
 * Every attempt of a transaction had a conflict. Nothing was written, so it is safe to repeat. The
 * message names the keys that have changed. From {@link Stm#callAsync} and {@link Stm#run}, or if
 * the server cannot tell, it names all keys that the last attempt depended on.
 */
public final class ContendedException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  /**
   * @param compares the conditions to name; empty if the revision of the last attempt was compacted
   */
  ContendedException(int attempts, List<Compare> compares) {
    this(attempts, reason(compares));
  }

  ContendedException(int attempts, String reason) {
    super("nothing was written, because all " + attempts + " attempts had a conflict: " + reason);
  }

  private static String reason(List<Compare> compares) {
    if (compares.isEmpty()) {
      return "the revision of the last one was compacted. Shorten the body, or keep more history";
    }
    return "another write changed at least one of the keys "
        + compares.stream().map(compare -> text(compare.range())).toList()
        + ". Try again later, or let all writers take a lock. The body itself must write only"
        + " through its transaction";
  }

  private static String text(KeyRange range) {
    return range.isSingle() ? range.key().toString() : range.key() + " until " + range.rangeEnd();
  }
}

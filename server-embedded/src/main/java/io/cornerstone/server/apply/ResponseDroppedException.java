package io.cornerstone.server.apply;

/**
 * A command was applied, but its response did not fit into the memory budget. Our client parses the
 * message, and reads the result at the revisions that it names.
 */
public final class ResponseDroppedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The message is a header of gRPC, and clients accept 8 KiB of those. */
  private static final int COMPARISONS_MAX = 512;

  public ResponseDroppedException(Outcome outcome, String limit) {
    super(
        "etcdserver: the request was applied at revision %s, but its response exceeds %s%s"
            .formatted(outcome.revision(), limit, branches(outcome)),
        null,
        false,
        false);
  }

  private static String branches(Outcome outcome) {
    if (outcome.comparisons().isEmpty() || outcome.comparisons().size() > COMPARISONS_MAX) {
      return "";
    }
    final long before = outcome.revision() - (outcome.events().isEmpty() ? 0 : 1);
    return "; it began at revision %s, and its comparisons gave %s"
        .formatted(before, outcome.comparisons());
  }
}

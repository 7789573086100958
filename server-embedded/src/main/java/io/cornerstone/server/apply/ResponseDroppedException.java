package io.cornerstone.server.apply;

/** A command was applied, but its response did not fit into the memory budget. */
public final class ResponseDroppedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ResponseDroppedException(long revision, String limit) {
    super(
        "etcdserver: the request was applied at revision "
            + revision
            + ", but its response exceeds "
            + limit,
        null,
        false,
        false);
  }
}

package io.cornerstone.client.view;

import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.StatusCode;

/**
 * All attempts of a read returned a state older than one that was seen before. The read can be
 * repeated, or sent as a linearizable one.
 */
public final class StaleReadException extends EtcdException {
  private static final long serialVersionUID = 1;

  private final long seenRevision;
  private final long returnedRevision;

  StaleReadException(long seenRevision, long returnedRevision) {
    super(
        StatusCode.UNAVAILABLE,
        null,
        "no endpoint has reached revision "
            + seenRevision
            + "; the last answer had revision "
            + returnedRevision);
    this.seenRevision = seenRevision;
    this.returnedRevision = returnedRevision;
  }

  /**
   * @deprecated Use {@link RevisionGuard#seenRevision}, which is at least this revision.
   */
  @Deprecated
  public long seenRevision() {
    return seenRevision;
  }

  /**
   * @deprecated Use the message, which has the revision of the last answer.
   */
  @Deprecated
  public long answeredRevision() {
    return returnedRevision;
  }
}

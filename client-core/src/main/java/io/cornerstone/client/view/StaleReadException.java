package io.cornerstone.client.view;

import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.StatusCode;

/**
 * All attempts of a read returned a state older than one that was seen before. The read can be
 * repeated, or sent as a linearizable one.
 */
public final class StaleReadException extends EtcdException {
  private static final long serialVersionUID = 1;

  StaleReadException(long seenRevision, long returnedRevision) {
    super(
        StatusCode.UNAVAILABLE,
        null,
        "no endpoint has reached revision "
            + seenRevision
            + "; the last answer had revision "
            + returnedRevision);
  }
}

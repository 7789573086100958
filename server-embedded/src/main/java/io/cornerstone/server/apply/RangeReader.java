package io.cornerstone.server.apply;

import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.mvcc.RangeResult;

/**
 * Reads a range from one state of the store: the current one, that of a transaction, or a pinned
 * revision.
 */
interface RangeReader {
  /**
   * @throws io.cornerstone.server.refusal.RefusedException COMPACTED, FUTURE_REV or
   *     INVALID_SORT_OPTION
   */
  RangeResult range(RangeRequest request);
}

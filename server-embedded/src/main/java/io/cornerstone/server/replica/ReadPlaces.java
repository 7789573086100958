package io.cornerstone.server.replica;

import io.cornerstone.protocol.Compare;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RequestOp;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.server.request.PendingRead.Place;
import java.util.List;

/**
 * Decides where a read runs. Reading single keys takes less time than a switch to another thread. A
 * range can visit all keys, even with a limit, since it counts them.
 */
public final class ReadPlaces {
  private static final int SHORT_OPERATIONS_MAX = 16;

  private ReadPlaces() {}

  public static Place of(RangeRequest request) {
    return request.getRangeEnd().isEmpty() ? Place.ANY : Place.READER;
  }

  public static Place of(TxnRequest request) {
    final int operations =
        request.getCompareCount() + Math.max(request.getSuccessCount(), request.getFailureCount());
    return operations <= SHORT_OPERATIONS_MAX
            && request.getCompareList().stream()
                .map(Compare::getRangeEnd)
                .allMatch(end -> end.isEmpty())
            && areShort(request.getSuccessList())
            && areShort(request.getFailureList())
        ? Place.ANY
        : Place.READER;
  }

  private static boolean areShort(List<RequestOp> operations) {
    return operations.stream().allMatch(op -> of(op.getRequestRange()) == Place.ANY);
  }
}

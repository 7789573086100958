package io.cornerstone.server.replica;

import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RequestOp;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.request.PendingRead.Place;
import java.util.List;

/**
 * Decides where a read runs. Reading single keys takes less time than a switch to another thread. A
 * range can visit all keys, even with a limit, since it counts them. A key whose value is not in
 * memory waits for the disk, which neither an event loop nor the apply thread may do.
 */
public final class ReadPlaces {
  private static final int SHORT_OPERATIONS_MAX = 16;

  private ReadPlaces() {}

  public static Place of(RangeRequest request, MvccStore store) {
    return request.getRangeEnd().isEmpty()
            && store.isInMemory(request.getKey(), request.getRevision())
        ? Place.ANY
        : Place.READER;
  }

  public static Place of(TxnRequest request, MvccStore store) {
    final int operations =
        request.getCompareCount() + Math.max(request.getSuccessCount(), request.getFailureCount());
    return operations <= SHORT_OPERATIONS_MAX
            && request.getCompareList().stream()
                .allMatch(c -> c.getRangeEnd().isEmpty() && store.isInMemory(c.getKey(), 0))
            && areShort(request.getSuccessList(), store)
            && areShort(request.getFailureList(), store)
        ? Place.ANY
        : Place.READER;
  }

  private static boolean areShort(List<RequestOp> operations, MvccStore store) {
    return operations.stream().allMatch(op -> of(op.getRequestRange(), store) == Place.ANY);
  }
}

package io.cornerstone.server.replica;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.Compare;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RequestOp;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.request.PendingRead.Place;
import java.util.List;

/**
 * Decides where a read runs. Reading a few keys takes less time than a switch to another thread. A
 * range visits all its keys, even with a limit, since it counts them. A key whose value is not in
 * memory waits for the disk, which neither an event loop nor the apply thread may do.
 */
public final class ReadPlaces {
  /** The keys that a short read visits, and one for each of its operations. */
  static final int SHORT_KEYS_MAX = 160;

  private final MvccStore store;
  private int keysLeft = SHORT_KEYS_MAX;

  private ReadPlaces(MvccStore store) {
    this.store = store;
  }

  public static Place of(RangeRequest request, MvccStore store) {
    return new ReadPlaces(store).fits(request) ? Place.ANY : Place.READER;
  }

  public static Place of(TxnRequest request, MvccStore store) {
    final ReadPlaces read = new ReadPlaces(store);
    for (Compare compare : request.getCompareList()) {
      if (!read.fits(compare.getKey(), compare.getRangeEnd(), 0)) {
        return Place.READER;
      }
    }
    return read.fit(request.getSuccessList()) && read.fit(request.getFailureList())
        ? Place.ANY
        : Place.READER;
  }

  private boolean fit(List<RequestOp> operations) {
    for (RequestOp operation : operations) {
      if (!fits(operation.getRequestRange())) {
        return false;
      }
    }
    return true;
  }

  private boolean fits(RangeRequest request) {
    return fits(request.getKey(), request.getRangeEnd(), request.getRevision());
  }

  private boolean fits(ByteString key, ByteString rangeEnd, long revision) {
    keysLeft -= 1 + store.keysInMemory(key, rangeEnd, revision, keysLeft);
    return keysLeft >= 0;
  }
}

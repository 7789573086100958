package io.cornerstone.client.internal.history;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.DeleteRangeResponse;
import io.cornerstone.protocol.LeaseGrantResponse;
import io.cornerstone.protocol.PutResponse;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RangeResponse;
import io.cornerstone.protocol.RequestOp;
import io.cornerstone.protocol.ResponseHeader;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.protocol.TxnResponse;
import java.util.List;

/** Extracts what a call shows about the history of the cluster. */
final class Evidence {
  private Evidence() {}

  /** The header of a response that depends on the keys or creates a lease; otherwise empty. */
  static ResponseHeader header(Object response) {
    if (response instanceof RangeResponse range) {
      return range.getHeader();
    } else if (response instanceof PutResponse put) {
      return put.getHeader();
    } else if (response instanceof TxnResponse txn) {
      return txn.getHeader();
    } else if (response instanceof DeleteRangeResponse delete) {
      return delete.getHeader();
    } else if (response instanceof LeaseGrantResponse grant) {
      return grant.getHeader();
    }
    return ResponseHeader.getDefaultInstance();
  }

  /** Whether the response must be current. Others may come from a lagging member or a cache. */
  static boolean isLinearizable(Object request) {
    if (request instanceof RangeRequest range) {
      return !range.getSerializable();
    } else if (request instanceof TxnRequest txn) {
      return isLinearizable(txn.getSuccessList()) || isLinearizable(txn.getFailureList());
    }
    return true;
  }

  private static boolean isLinearizable(List<RequestOp> ops) {
    for (RequestOp op : ops) {
      if (op.hasRequestRange() ? !op.getRequestRange().getSerializable() : !op.hasRequestTxn()) {
        return true;
      }
    }
    return false;
  }

  /** A key that a successful request has read; empty if there is none. */
  static ByteString readKey(Object request) {
    if (request instanceof RangeRequest range) {
      return range.getKey();
    } else if (request instanceof TxnRequest txn && txn.getCompareCount() > 0) {
      return txn.getCompare(0).getKey();
    }
    return ByteString.EMPTY;
  }
}

package io.cornerstone.client.internal.history;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import java.util.List;

/** Extracts what a call shows about the history of the cluster. */
final class Evidence {
  private Evidence() {}

  /** The header of a response that depends on the keys or on a lease; otherwise empty. */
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
    } else if (response instanceof LeaseKeepAliveResponse renewal) {
      return renewal.getHeader();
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
    } else if (request instanceof DeleteRangeRequest delete && delete.getPrevKv()) {
      return delete.getKey();
    } else if (request instanceof TxnRequest txn) {
      return txn.getCompareCount() > 0 ? txn.getCompare(0).getKey() : firstReadKey(txn);
    }
    return ByteString.EMPTY;
  }

  /** For a transaction without comparisons. */
  private static ByteString firstReadKey(TxnRequest txn) {
    for (RequestOp op : txn.getSuccessList()) {
      ByteString key =
          switch (op.getRequestCase()) {
            case REQUEST_RANGE -> readKey(op.getRequestRange());
            case REQUEST_DELETE_RANGE -> readKey(op.getRequestDeleteRange());
            case REQUEST_TXN -> readKey(op.getRequestTxn());
            default -> ByteString.EMPTY;
          };
      if (!key.isEmpty()) {
        return key;
      }
    }
    return ByteString.EMPTY;
  }
}

package io.cornerstone.client.internal.retry;

import com.google.protobuf.MessageLite;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.ProclaimRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import java.util.List;

/** Bounds the response to a request that asks for no keys and no values. */
final class ResponseSizes {
  /** No message of gRPC is larger. Unlike the largest long, it can be added up. */
  private static final long UNBOUNDED = 1L << 32;

  /** A header of four numbers, a count and their framing take at most 69 bytes. */
  private static final long PLAIN_BYTES_MAX = 80;

  private ResponseSizes() {}

  /** Returns a size that no response to this request exceeds. */
  static long bytesMax(MessageLite request) {
    if (request instanceof TxnRequest txn) {
      return PLAIN_BYTES_MAX
          + Math.max(bytesMax(txn.getSuccessList()), bytesMax(txn.getFailureList()));
    }
    boolean asksForNoData =
        (request instanceof PutRequest put && !put.getPrevKv())
            || (request instanceof DeleteRangeRequest delete && !delete.getPrevKv())
            || request instanceof ProclaimRequest;
    return asksForNoData ? PLAIN_BYTES_MAX : UNBOUNDED;
  }

  private static long bytesMax(List<RequestOp> branch) {
    return branch.stream().mapToLong(ResponseSizes::bytesMaxOfOperation).sum();
  }

  private static long bytesMaxOfOperation(RequestOp op) {
    return switch (op.getRequestCase()) {
      case REQUEST_PUT -> bytesMax(op.getRequestPut());
      case REQUEST_DELETE_RANGE -> bytesMax(op.getRequestDeleteRange());
      case REQUEST_TXN -> bytesMax(op.getRequestTxn());
      case REQUEST_RANGE -> op.getRequestRange().getCountOnly() ? PLAIN_BYTES_MAX : UNBOUNDED;
      case REQUEST_NOT_SET -> UNBOUNDED;
    };
  }
}

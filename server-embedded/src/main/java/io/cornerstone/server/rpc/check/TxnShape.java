package io.cornerstone.server.rpc.check;

import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.RequestOp.RequestCase;
import io.cornerstone.protocol.wire.TxnRequest;
import java.util.List;
import java.util.function.Predicate;

/** Detects read-only transactions, which bypass Raft. */
public final class TxnShape {
  private TxnShape() {}

  /** Returns whether both branches contain only ranges. Nested transactions do not qualify. */
  public static boolean isReadOnly(TxnRequest txn) {
    return allOps(txn, op -> op.getRequestCase() == RequestCase.REQUEST_RANGE);
  }

  /** Returns whether all ranges of a read-only transaction are serializable. */
  public static boolean isSerializable(TxnRequest txn) {
    return allOps(txn, op -> op.getRequestRange().getSerializable());
  }

  private static boolean allOps(TxnRequest txn, Predicate<RequestOp> condition) {
    return allOps(txn.getSuccessList(), condition) && allOps(txn.getFailureList(), condition);
  }

  private static boolean allOps(List<RequestOp> branch, Predicate<RequestOp> condition) {
    for (RequestOp op : branch) {
      if (!condition.test(op)) {
        return false;
      }
    }
    return true;
  }
}

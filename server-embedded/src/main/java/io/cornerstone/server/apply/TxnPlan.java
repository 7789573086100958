package io.cornerstone.server.apply;

import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The branches that a transaction takes on each level. All compares, including those of nested
 * transactions, are evaluated before the first operation runs.
 *
 * @param succeeded whether the compares hold
 * @param ops the operations of the selected branch
 * @param inner the plans of the nested transactions among them, in order
 */
record TxnPlan(boolean succeeded, List<RequestOp> ops, List<TxnPlan> inner) {
  /** Handles one operation; a nested transaction comes with its plan. */
  interface Step {
    void plain(RequestOp op);

    void txn(TxnPlan plan);
  }

  static TxnPlan of(TxnRequest request, RangeReader reader) {
    final boolean succeeded = Compares.allHold(request.getCompareList(), reader);
    final List<RequestOp> ops = succeeded ? request.getSuccessList() : request.getFailureList();
    final List<TxnPlan> inner = new ArrayList<>();
    for (RequestOp op : ops) {
      if (op.hasRequestTxn()) {
        inner.add(of(op.getRequestTxn(), reader));
      }
    }
    return new TxnPlan(succeeded, ops, inner);
  }

  /** Whether the compares held: here, and then in each nested transaction, depth first. */
  Stream<Boolean> comparisons() {
    return Stream.concat(Stream.of(succeeded), inner.stream().flatMap(TxnPlan::comparisons));
  }

  /** Passes the operations of this level to {@code step}, in order. */
  void forEach(Step step) {
    final Iterator<TxnPlan> plans = inner.iterator();
    for (RequestOp op : ops) {
      if (op.hasRequestTxn()) {
        step.txn(plans.next());
      } else {
        step.plain(op);
      }
    }
  }
}

package io.cornerstone.server.apply;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.refusal.RefusedException;
import java.util.List;

/** Executes a read-only transaction at one revision. Any thread. */
final class ReadTxn implements TxnPlan.Step {
  // As for a plain range: a read restarts if a compaction overtakes it, at most this many times.
  private static final int OVERTAKEN_MAX = 16;

  private final MvccStore store;
  private final long revision;
  private final ReadAllowance allowance;
  private final TxnResponse.Builder response = TxnResponse.newBuilder();

  private ReadTxn(MvccStore store, long revision, ReadAllowance allowance) {
    this.allowance = allowance;
    this.store = store;
    this.revision = revision;
  }

  static Outcome run(MvccStore store, TxnRequest request, ReadAllowance allowance) {
    for (int attempt = 1; ; attempt++) {
      final long pinned = store.currentRevision();
      try {
        final TxnResponse response = new ReadTxn(store, pinned, allowance).evaluate(request);
        return new Outcome(response, null, pinned, List.of());
      } catch (RefusedException e) {
        final boolean isOvertaken =
            e.error() == EtcdError.COMPACTED && store.compactRevision() > pinned;
        if (!isOvertaken || attempt == OVERTAKEN_MAX) {
          return new Outcome(null, e.error(), pinned, List.of());
        }
      }
    }
  }

  private TxnResponse evaluate(TxnRequest request) {
    final TxnPlan plan = TxnPlan.of(request, this::page);
    response.setSucceeded(plan.succeeded());
    plan.forEach(this);
    return response.build();
  }

  private RangeResult page(RangeRequest request) {
    final RangeRequest pinned = request.toBuilder().setRevision(revision).build();
    return store.range(pinned, false, allowance.withoutBytes());
  }

  private RangeResult range(RangeRequest request) {
    if (request.getRevision() > revision) {
      throw new RefusedException(EtcdError.FUTURE_REV);
    }
    final RangeRequest pinned =
        request.getRevision() > 0 ? request : request.toBuilder().setRevision(revision).build();
    final RangeResult result = store.range(pinned, true, allowance);
    return new RangeResult(result.kvs(), result.count(), result.more(), revision);
  }

  @Override
  public void plain(RequestOp op) {
    switch (op.getRequestCase()) {
      case REQUEST_RANGE -> {
        store.checkRange(op.getRequestRange());
        response.addResponses(TxnRun.rangeResponse(range(op.getRequestRange())));
      }
      case REQUEST_NOT_SET -> throw new RefusedException(EtcdError.KEY_NOT_FOUND);
      case REQUEST_PUT, REQUEST_DELETE_RANGE, REQUEST_TXN ->
          throw new IllegalArgumentException("not a read-only transaction");
    }
  }

  @Override
  public void txn(TxnPlan plan) {
    throw new IllegalArgumentException("not a read-only transaction");
  }
}

package io.cornerstone.server.apply;

import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.ResponseOp;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.mvcc.RangeResult;
import java.util.List;

/**
 * Executes a validated plan. The response header of an operation contains only the revision, that
 * of a nested transaction is empty, and the outermost response has no header yet.
 *
 * <p>Once the response is dropped, as on every member but that of the caller, it only records the
 * kinds of the operations.
 */
final class TxnRun implements TxnPlan.Step {
  private static final ResponseOp ANY_RANGE =
      ResponseOp.newBuilder().setResponseRange(RangeResponse.getDefaultInstance()).build();
  private static final ResponseOp ANY_PUT =
      ResponseOp.newBuilder().setResponsePut(PutResponse.getDefaultInstance()).build();
  private static final ResponseOp ANY_DELETE =
      ResponseOp.newBuilder()
          .setResponseDeleteRange(DeleteRangeResponse.getDefaultInstance())
          .build();

  private final MvccStore.WriteTxn txn;
  private final TxnResponse.Builder response = TxnResponse.newBuilder();
  // The revision before the transaction until its first write, then the transaction's own.
  private long revision;

  private TxnRun(MvccStore.WriteTxn txn, long revision) {
    this.txn = txn;
    this.revision = revision;
  }

  static TxnResponse run(TxnPlan plan, MvccStore.WriteTxn txn) {
    return new TxnRun(txn, txn.revision() - 1).runLevel(plan).build();
  }

  private TxnResponse.Builder runLevel(TxnPlan plan) {
    response.setSucceeded(plan.succeeded());
    plan.forEach(this);
    return response;
  }

  @Override
  public void txn(TxnPlan plan) {
    final TxnRun inner = new TxnRun(txn, revision);
    final TxnResponse.Builder built =
        inner.runLevel(plan).setHeader(ResponseHeader.getDefaultInstance());
    revision = inner.revision;
    response.addResponses(ResponseOp.newBuilder().setResponseTxn(built));
  }

  @Override
  public void plain(RequestOp op) {
    switch (op.getRequestCase()) {
      case REQUEST_RANGE -> range(op.getRequestRange());
      case REQUEST_PUT -> put(op.getRequestPut());
      case REQUEST_DELETE_RANGE -> delete(op.getRequestDeleteRange());
      case REQUEST_TXN, REQUEST_NOT_SET ->
          throw new IllegalStateException("the operation was not validated");
    }
  }

  private void range(RangeRequest request) {
    response.addResponses(txn.isResponseDropped() ? ANY_RANGE : rangeResponse(txn.range(request)));
  }

  /** Builds the response to a range inside a transaction. */
  static ResponseOp rangeResponse(RangeResult result) {
    final RangeResponse range =
        RangeResponse.newBuilder()
            .setHeader(header(result.revision()))
            .addAllKvs(result.kvs())
            .setCount(result.count())
            .setMore(result.more())
            .build();
    return ResponseOp.newBuilder().setResponseRange(range).build();
  }

  private void put(PutRequest request) {
    revision = txn.revision();
    final PutResponse.Builder put = Puts.run(request, txn);
    response.addResponses(
        txn.isResponseDropped()
            ? ANY_PUT
            : ResponseOp.newBuilder().setResponsePut(put.setHeader(header(revision))).build());
  }

  private void delete(DeleteRangeRequest request) {
    final DeleteRangeResponse.Builder deleted = delete(request, txn);
    if (deleted.getDeleted() > 0) {
      revision = txn.revision();
    }
    response.addResponses(
        txn.isResponseDropped()
            ? ANY_DELETE
            : ResponseOp.newBuilder()
                .setResponseDeleteRange(deleted.setHeader(header(revision)))
                .build());
  }

  /** Deletes a range, standalone or inside a transaction. The response has no header. */
  static DeleteRangeResponse.Builder delete(DeleteRangeRequest request, MvccStore.WriteTxn txn) {
    if (!request.getPrevKv() || txn.isResponseDropped()) {
      final long deleted = txn.delete(request.getKey(), request.getRangeEnd());
      return DeleteRangeResponse.newBuilder().setDeleted(deleted);
    }
    final List<KeyValue> previous = txn.deleteRange(request.getKey(), request.getRangeEnd());
    return DeleteRangeResponse.newBuilder().setDeleted(previous.size()).addAllPrevKvs(previous);
  }

  private static ResponseHeader header(long revision) {
    return ResponseHeader.newBuilder().setRevision(revision).build();
  }
}

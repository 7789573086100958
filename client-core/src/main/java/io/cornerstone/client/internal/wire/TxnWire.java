package io.cornerstone.client.internal.wire;

import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.wire.Compare.CompareResult;
import io.cornerstone.protocol.wire.Compare.CompareTarget;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.ResponseOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import java.util.ArrayList;
import java.util.List;

/** Converts transactions. */
public final class TxnWire {
  private TxnWire() {}

  public static TxnRequest request(Op.Nested txn) {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    txn.compares().forEach(compare -> request.addCompare(compare(compare)));
    txn.then().forEach(op -> request.addSuccess(op(op)));
    txn.otherwise().forEach(op -> request.addFailure(op(op)));
    return request.build();
  }

  public static TxnResult result(TxnResponse response) {
    List<OpResult> results = new ArrayList<>(response.getResponsesCount());
    for (ResponseOp op : response.getResponsesList()) {
      results.add(opResult(op));
    }
    return new TxnResult(
        KvWire.header(response.getHeader()), response.getSucceeded(), List.copyOf(results));
  }

  /** Whether the transaction has no operation that writes. */
  public static boolean isReadOnly(Op.Nested txn) {
    return areReadOnly(txn.then()) && areReadOnly(txn.otherwise());
  }

  private static boolean areReadOnly(List<Op> ops) {
    for (Op op : ops) {
      if (!(op instanceof Op.Get || (op instanceof Op.Nested nested && isReadOnly(nested)))) {
        return false;
      }
    }
    return true;
  }

  private static RequestOp op(Op op) {
    RequestOp.Builder request = RequestOp.newBuilder();
    switch (op) {
      case Op.Get get -> request.setRequestRange(KvWire.range(get.range(), get.options()));
      case Op.Put put -> request.setRequestPut(KvWire.put(put.key(), put.value(), put.options()));
      case Op.Delete delete ->
          request.setRequestDeleteRange(KvWire.delete(delete.range(), delete.options()));
      case Op.Nested nested -> request.setRequestTxn(request(nested));
    }
    return request.build();
  }

  private static OpResult opResult(ResponseOp op) {
    return switch (op.getResponseCase()) {
      case RESPONSE_RANGE -> new OpResult.Get(KvWire.getResult(op.getResponseRange()));
      case RESPONSE_PUT -> new OpResult.Put(KvWire.putResult(op.getResponsePut()));
      case RESPONSE_DELETE_RANGE ->
          new OpResult.Delete(KvWire.deleteResult(op.getResponseDeleteRange()));
      case RESPONSE_TXN -> new OpResult.Nested(result(op.getResponseTxn()));
      case RESPONSE_NOT_SET -> throw new IllegalArgumentException("an operation has no result");
    };
  }

  private static io.cornerstone.protocol.wire.Compare compare(Compare compare) {
    return switch (compare) {
      case Compare.CreateRevision c ->
          target(c, CompareTarget.CREATE).setCreateRevision(c.revision()).build();
      case Compare.ModRevision c ->
          target(c, CompareTarget.MOD).setModRevision(c.revision()).build();
      case Compare.Version c -> target(c, CompareTarget.VERSION).setVersion(c.version()).build();
      case Compare.Value c ->
          target(c, CompareTarget.VALUE).setValue(ByteStrings.of(c.value())).build();
      case Compare.Lease c -> target(c, CompareTarget.LEASE).setLease(c.lease().value()).build();
      case Compare.Absolute(Compare inner) -> compare(inner);
    };
  }

  private static io.cornerstone.protocol.wire.Compare.Builder target(
      Compare compare, CompareTarget target) {
    return io.cornerstone.protocol.wire.Compare.newBuilder()
        .setKey(ByteStrings.of(compare.range().key()))
        .setRangeEnd(KvWire.end(compare.range()))
        .setResult(relation(compare.relation()))
        .setTarget(target);
  }

  private static CompareResult relation(Relation relation) {
    return switch (relation) {
      case EQUAL -> CompareResult.EQUAL;
      case GREATER -> CompareResult.GREATER;
      case LESS -> CompareResult.LESS;
      case NOT_EQUAL -> CompareResult.NOT_EQUAL;
    };
  }
}

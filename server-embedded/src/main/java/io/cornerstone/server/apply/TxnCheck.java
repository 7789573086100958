package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.mvcc.KeyRange;
import io.cornerstone.server.mvcc.KeyRanges;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.refusal.RefusedException;

/**
 * Validates all operations of a transaction before its first write, because writes cannot be rolled
 * back. If several operations are invalid, the client gets the error of the first one, as in etcd.
 */
final class TxnCheck implements TxnPlan.Step {
  private final MvccStore store;
  private final Lessor lessor;
  // The keys deleted by the operations before the current one.
  private final KeyRanges deleted = new KeyRanges();

  private TxnCheck(MvccStore store, Lessor lessor) {
    this.store = store;
    this.lessor = lessor;
  }

  static void check(TxnPlan plan, MvccStore store, Lessor lessor) {
    plan.forEach(new TxnCheck(store, lessor));
  }

  @Override
  public void txn(TxnPlan plan) {
    plan.forEach(this);
  }

  @Override
  public void plain(RequestOp op) {
    switch (op.getRequestCase()) {
      case REQUEST_RANGE -> store.checkRange(op.getRequestRange());
      case REQUEST_PUT -> checkPut(op.getRequestPut());
      case REQUEST_DELETE_RANGE -> noteDeletion(op.getRequestDeleteRange());
      case REQUEST_TXN -> throw new IllegalStateException("a nested transaction has its own plan");
      case REQUEST_NOT_SET -> throw new RefusedException(EtcdError.KEY_NOT_FOUND);
    }
  }

  private void checkPut(PutRequest put) {
    if (Puts.needsPrevious(put) && !willExist(put.getKey())) {
      throw new RefusedException(EtcdError.KEY_NOT_FOUND);
    }
    Puts.checkLease(put, lessor);
  }

  /**
   * Whether the key exists when the put runs. A transaction never puts a key twice, so only its
   * deletions matter. (etcd checks only the state before the transaction, and panics later.)
   */
  private boolean willExist(ByteString key) {
    return !deleted.contains(key.toByteArray()) && Puts.exists(key, store::range);
  }

  private void noteDeletion(DeleteRangeRequest delete) {
    deleted.add(KeyRange.of(delete.getKey(), delete.getRangeEnd()));
  }
}

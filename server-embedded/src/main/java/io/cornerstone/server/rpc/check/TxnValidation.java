package io.cornerstone.server.rpc.check;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.RequestOp.RequestCase;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.mvcc.KeyRange;
import io.cornerstone.server.mvcc.KeyRanges;
import io.cornerstone.server.refusal.RefusedException;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Validates a transaction before it is proposed: every operation, the number of operations, and
 * that no key is put twice or both put and deleted, since the result of two changes to one key in
 * one revision would be ambiguous.
 */
public final class TxnValidation {
  /** Range end that means all keys from the start key on. */
  private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

  private TxnValidation() {}

  public static void check(TxnRequest txn, int opsMax) {
    checkOps(txn, opsMax);
    Changes.of(txn.getSuccessList());
    Changes.of(txn.getFailureList());
  }

  /** A nested transaction may use the number of operations that its parent leaves. */
  private static void checkOps(TxnRequest txn, int opsMax) {
    int ops =
        Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
    KvValidation.refuseIf(ops > opsMax, EtcdError.TOO_MANY_OPS);
    for (Compare compare : txn.getCompareList()) {
      KvValidation.checkKey(compare.getKey());
    }
    for (RequestOp op : txn.getSuccessList()) {
      checkOp(op, opsMax - ops);
    }
    for (RequestOp op : txn.getFailureList()) {
      checkOp(op, opsMax - ops);
    }
  }

  private static void checkOp(RequestOp op, int opsMax) {
    switch (op.getRequestCase()) {
      case REQUEST_RANGE -> KvValidation.check(op.getRequestRange());
      case REQUEST_PUT -> KvValidation.check(op.getRequestPut());
      case REQUEST_DELETE_RANGE -> KvValidation.check(op.getRequestDeleteRange());
      case REQUEST_TXN -> checkOps(op.getRequestTxn(), opsMax);
      case REQUEST_NOT_SET -> throw new RefusedException(EtcdError.KEY_NOT_FOUND);
    }
  }

  /**
   * The keys that a branch puts and the ranges that it deletes, including nested transactions.
   *
   * <p>Reproduces two gaps in etcd's check. A nested put is compared with the deletes of its own
   * level, of the levels above, and of preceding nested transactions, but not with those of
   * subsequent nested transactions. And a delete without a range end never conflicts, since etcd
   * takes its end marker literally.
   *
   * <p>When two sets are merged, the smaller one is looked up in and added to the larger one. The
   * check is therefore almost linear in the size of the transaction, regardless of nesting.
   */
  private static final class Changes {
    private NavigableSet<byte[]> puts = new TreeSet<>(KeyRanges.KEY_ORDER);
    private KeyRanges deletes = new KeyRanges();

    static Changes of(List<RequestOp> branch) {
      Changes changes = new Changes();
      for (RequestOp op : branch) {
        if (op.getRequestCase() == RequestCase.REQUEST_DELETE_RANGE) {
          changes.addDelete(op.getRequestDeleteRange());
        }
      }
      for (RequestOp op : branch) {
        if (op.getRequestCase() == RequestCase.REQUEST_TXN) {
          changes.addNested(op.getRequestTxn());
        }
      }
      for (RequestOp op : branch) {
        if (op.getRequestCase() == RequestCase.REQUEST_PUT) {
          changes.addPut(op.getRequestPut().getKey().toByteArray());
        }
      }
      return changes;
    }

    private void addDelete(DeleteRangeRequest delete) {
      if (!delete.getRangeEnd().equals(NO_END)) {
        deletes.add(KeyRange.of(delete.getKey(), delete.getRangeEnd()));
      }
    }

    private void addNested(TxnRequest txn) {
      // Only one of the two branches is executed, so both may change the same key.
      Changes nested = of(txn.getSuccessList());
      nested.addAll(of(txn.getFailureList()));
      boolean isDuplicate = deletes.containsAny(nested.puts) || haveCommonKey(puts, nested.puts);
      KvValidation.refuseIf(isDuplicate, EtcdError.DUPLICATE_KEY);
      addAll(nested);
    }

    private void addPut(byte[] key) {
      boolean isDuplicate = !puts.add(key) || deletes.contains(key);
      KvValidation.refuseIf(isDuplicate, EtcdError.DUPLICATE_KEY);
    }

    /** Merges {@code other} into this object. {@code other} must not be used afterwards. */
    private void addAll(Changes other) {
      boolean isLarger = puts.size() >= other.puts.size();
      NavigableSet<byte[]> larger = isLarger ? puts : other.puts;
      larger.addAll(isLarger ? other.puts : puts);
      puts = larger;
      deletes = KeyRanges.union(deletes, other.deletes);
    }

    private static boolean haveCommonKey(NavigableSet<byte[]> one, NavigableSet<byte[]> other) {
      return one.size() <= other.size()
          ? one.stream().anyMatch(other::contains)
          : other.stream().anyMatch(one::contains);
    }
  }
}

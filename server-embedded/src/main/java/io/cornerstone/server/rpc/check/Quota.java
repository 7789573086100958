package io.cornerstone.server.rpc.check;

import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.member.MemberApi;
import java.util.List;

/**
 * Estimates how much requests add to the store, by etcd's formula, and compares it with the quota.
 */
public final class Quota {
  /** Estimated size of a lease in bytes. */
  public static final long LEASE_COST = 64;

  private static final long PUT_OVERHEAD = 256;

  private Quota() {}

  /** Returns whether the store has room for {@code cost} more bytes. */
  static boolean allows(MemberApi member, long cost) {
    return member.limits().fitsQuota(member.storeBytes(), cost);
  }

  public static long cost(PutRequest put) {
    return PUT_OVERHEAD + put.getKey().size() + put.getValue().size();
  }

  /** Returns the cost of the more expensive branch. Unlike in etcd, nested transactions count. */
  public static long cost(TxnRequest txn) {
    return Math.max(cost(txn.getSuccessList()), cost(txn.getFailureList()));
  }

  private static long cost(List<RequestOp> branch) {
    long sum = 0;
    for (RequestOp op : branch) {
      sum +=
          switch (op.getRequestCase()) {
            case REQUEST_PUT -> cost(op.getRequestPut());
            case REQUEST_TXN -> cost(op.getRequestTxn());
            default -> 0;
          };
    }
    return sum;
  }
}

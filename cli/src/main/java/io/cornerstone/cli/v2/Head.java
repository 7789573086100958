package io.cornerstone.cli.v2;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.v2.tree.Batch;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The state that orders the writes of all members, and the transaction that depends on it.
 *
 * <p>A transaction succeeds only if the index is unchanged. The leader applies changes first and
 * would win every race. Therefore a transaction that fails adds its member to a queue, and members
 * wait for those ahead of them. The queue only provides fairness; correctness does not depend on
 * it.
 *
 * @param indexRevision modRevision of the index; 0 before the first write
 * @param ownKey the key of this member in the queue
 * @param queue the keys of the waiting members, oldest first
 */
record Head(long indexRevision, String ownKey, List<String> queue) {
  /** Operations of a transaction that are not part of its batch. */
  static final int OWN_OPERATIONS = 2;

  /** Upper bound for the size of a transaction without its batch. */
  static final int OWN_BYTES = 1024;

  private static final int KEYS_MAX = 256;

  static Head read(StoreView view, long memberId) {
    List<KeyValue> keys = view.entries(Layout.HEAD, Layout.HEAD, KEYS_MAX);
    return new Head(
        view.modRevision(Layout.INDEX), // Keys of v3 clients may come before it in the list.
        Layout.WAITING + Long.toHexString(memberId),
        keys.stream()
            .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
            .map(kv -> kv.getKey().toStringUtf8())
            .filter(key -> key.startsWith(Layout.WAITING))
            .toList());
  }

  /** Returns the number of operations that a transaction can hold if it is nested once. */
  static int operationsMax(int txnOpsMax) {
    long half = txnOpsMax / 2;
    return (int) Math.min(Integer.MAX_VALUE, Math.max(txnOpsMax, half * half));
  }

  /** Returns the key of the member whose turn it is. */
  String first() {
    return queue.isEmpty() ? ownKey : queue.get(0);
  }

  boolean isOwnTurn() {
    return first().equals(ownKey);
  }

  boolean isQueued() {
    return queue.contains(ownKey);
  }

  /** Returns the transaction for a batch. It also drops a member that has missed its turn. */
  TxnRequest transaction(Batch batch, int txnOpsMax) {
    List<RequestOp> operations = new ArrayList<>();
    batch.deletedPrefixes().forEach(prefix -> operations.add(delete(prefix, Layout.end(prefix))));
    batch.deletes().forEach(key -> operations.add(delete(key, "")));
    batch.puts().forEach((key, value) -> operations.add(put(key, value)));
    if (isQueued()) {
      operations.add(delete(ownKey, ""));
    }
    if (!isOwnTurn()) {
      operations.add(delete(first(), ""));
    }
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(bytes(Layout.INDEX))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(indexRevision))
        .addAllSuccess(
            operations.size() <= txnOpsMax
                ? operations
                : nested(operations, Math.max(1, txnOpsMax / 2)))
        .addFailure(put(ownKey, new byte[0]))
        .build();
  }

  private static List<RequestOp> nested(List<RequestOp> operations, int size) {
    List<RequestOp> groups = new ArrayList<>();
    for (int from = 0; from < operations.size(); from += size) {
      List<RequestOp> group = operations.subList(from, Math.min(from + size, operations.size()));
      groups.add(
          RequestOp.newBuilder()
              .setRequestTxn(TxnRequest.newBuilder().addAllSuccess(group))
              .build());
    }
    return groups;
  }

  private static RequestOp put(String key, byte[] value) {
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder().setKey(bytes(key)).setValue(ByteString.copyFrom(value)))
        .build();
  }

  private static RequestOp delete(String key, String rangeEnd) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(
            DeleteRangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(rangeEnd)))
        .build();
  }

  private static ByteString bytes(String key) {
    return ByteString.copyFromUtf8(key);
  }
}

package io.cornerstone.testkit.simulation.internal.etcd;

import com.google.protobuf.CodedInputStream;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeRequest.SortTarget;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.ResponseOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The differences of reads. A read with ties goes to the member without its limit. */
final class Reads {
  private final Imitation imitation;

  Reads(Imitation imitation) {
    this.imitation = imitation;
  }

  Rewrite ofRange() {
    return new Rewrite() {
      private RangeRequest asked = RangeRequest.getDefaultInstance();

      @Override
      public byte[] request(byte[] message) throws IOException {
        asked = RangeRequest.parseFrom(message);
        return forMember(asked).toByteArray();
      }

      @Override
      public byte[] response(byte[] message) throws IOException {
        return forClient(asked, RangeResponse.parseFrom(message)).toByteArray();
      }
    };
  }

  Rewrite ofTxn() {
    return new Rewrite() {
      private TxnRequest asked = TxnRequest.getDefaultInstance();

      @Override
      public byte[] request(byte[] message) throws IOException {
        asked = TxnRequest.parseFrom(anyDepth(message));
        return forMember(asked).toByteArray();
      }

      @Override
      public byte[] response(byte[] message) throws IOException {
        return forClient(asked, TxnResponse.parseFrom(anyDepth(message))).toByteArray();
      }
    };
  }

  private static CodedInputStream anyDepth(byte[] message) {
    final CodedInputStream input = CodedInputStream.newInstance(message);
    input.setRecursionLimit(Integer.MAX_VALUE);
    return input;
  }

  private TxnRequest forMember(TxnRequest txn) {
    return txn.toBuilder()
        .clearSuccess()
        .addAllSuccess(txn.getSuccessList().stream().map(this::forMember).toList())
        .clearFailure()
        .addAllFailure(txn.getFailureList().stream().map(this::forMember).toList())
        .build();
  }

  private RequestOp forMember(RequestOp op) {
    if (op.hasRequestRange()) {
      return op.toBuilder().setRequestRange(forMember(op.getRequestRange())).build();
    }
    return op.hasRequestTxn()
        ? op.toBuilder().setRequestTxn(forMember(op.getRequestTxn())).build()
        : op;
  }

  private RangeRequest forMember(RangeRequest read) {
    return shufflesTies(read) ? read.toBuilder().clearLimit().build() : read;
  }

  private TxnResponse forClient(TxnRequest txn, TxnResponse response) {
    final List<RequestOp> ops =
        response.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
    final TxnResponse.Builder changed = response.toBuilder();
    for (int i = 0; i < response.getResponsesCount(); i++) {
      final ResponseOp.Builder result = changed.getResponsesBuilder(i);
      if (result.hasResponseRange()) {
        result.setResponseRange(forClient(ops.get(i).getRequestRange(), result.getResponseRange()));
      } else if (result.hasResponseTxn()) {
        result.setResponseTxn(forClient(ops.get(i).getRequestTxn(), result.getResponseTxn()));
      }
    }
    return changed.build();
  }

  private RangeResponse forClient(RangeRequest read, RangeResponse response) {
    List<KeyValue> kvs = new ArrayList<>(response.getKvsList());
    if (shufflesTies(read)) {
      shuffleTies(kvs, read.getSortTarget());
    }
    final boolean isCut = read.getLimit() > 0 && kvs.size() > read.getLimit();
    if (isCut) {
      kvs = kvs.subList(0, (int) read.getLimit());
    }
    if (imitation.shows(Difference.KEYS_ONLY_WITHOUT_LEASES)
        && read.getKeysOnly()
        && read.getSortTarget() != SortTarget.VALUE) {
      kvs.replaceAll(kv -> kv.toBuilder().clearLease().build());
    }
    return response.toBuilder()
        .clearKvs()
        .addAllKvs(kvs)
        .setMore(isCut || response.getMore())
        .build();
  }

  /** A keys-only response does not show which values are equal. */
  private boolean shufflesTies(RangeRequest read) {
    return imitation.shows(Difference.TIES_IN_ANY_ORDER)
        && read.getSortTarget() != SortTarget.KEY
        && !(read.getSortTarget() == SortTarget.VALUE && read.getKeysOnly());
  }

  private void shuffleTies(List<KeyValue> sorted, SortTarget target) {
    int first = 0; // Of the keys that are equal to the one at i.
    for (int i = 1; i < sorted.size(); i++) {
      if (sortKey(sorted.get(i), target).equals(sortKey(sorted.get(first), target))) {
        Collections.swap(sorted, i, imitation.random().nextInt(first, i + 1));
      } else {
        first = i;
      }
    }
  }

  private static Object sortKey(KeyValue kv, SortTarget target) {
    return switch (target) {
      case VERSION -> kv.getVersion();
      case CREATE -> kv.getCreateRevision();
      case MOD -> kv.getModRevision();
      default -> kv.getValue();
    };
  }
}

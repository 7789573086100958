package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Optional;

/** Validation and execution of puts, standalone or inside a transaction. */
final class Puts {
  private Puts() {}

  /** Whether the put keeps the value or lease of the previous version, which must then exist. */
  static boolean needsPrevious(PutRequest put) {
    return put.getIgnoreValue() || put.getIgnoreLease();
  }

  static boolean exists(ByteString key, RangeReader reader) {
    return reader.range(RangeRequest.newBuilder().setKey(key).setCountOnly(true).build()).count()
        > 0;
  }

  /** Rejects a put with an unknown lease. */
  static void checkLease(PutRequest put, Lessor lessor) {
    if (put.getLease() != 0 && !lessor.exists(put.getLease())) {
      throw new RefusedException(EtcdError.LEASE_NOT_FOUND);
    }
  }

  /** Writes a validated put. The response has no header. */
  static PutResponse.Builder run(PutRequest put, MvccStore.WriteTxn txn) {
    final PutResponse.Builder response = PutResponse.newBuilder();
    if (needsPrevious(put)) {
      final KeyValue previous = previous(put.getKey(), txn);
      txn.set(
          put.getKey(),
          put.getIgnoreValue() ? previous.getValue() : put.getValue(),
          put.getIgnoreLease() ? previous.getLease() : put.getLease());
      if (put.getPrevKv() && txn.reserve(previous)) {
        response.setPrevKv(previous);
      }
    } else if (put.getPrevKv()) {
      txn.put(put.getKey(), put.getValue(), put.getLease()).ifPresent(response::setPrevKv);
    } else {
      txn.set(put.getKey(), put.getValue(), put.getLease());
    }
    return response;
  }

  private static KeyValue previous(ByteString key, MvccStore.WriteTxn txn) {
    final Optional<KeyValue> previous = txn.latest(key);
    Invariant.check(
        previous.isPresent(), "ignore_value or ignore_lease without a previous version");
    return previous.orElseThrow();
  }
}

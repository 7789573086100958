package io.cornerstone.server.rpc.check;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeRequest.SortOrder;
import io.cornerstone.protocol.wire.RangeRequest.SortTarget;
import io.cornerstone.server.refusal.RefusedException;

/** Checks operations that can be validated without reading the store. */
public final class KvValidation {
  private KvValidation() {}

  public static void check(RangeRequest request) {
    checkKey(request.getKey());
    refuseIf(
        request.getSortOrder() == SortOrder.UNRECOGNIZED
            || request.getSortTarget() == SortTarget.UNRECOGNIZED,
        EtcdError.INVALID_SORT_OPTION);
  }

  public static void check(PutRequest request) {
    checkKey(request.getKey());
    refuseIf(request.getIgnoreValue() && !request.getValue().isEmpty(), EtcdError.VALUE_PROVIDED);
    refuseIf(request.getIgnoreLease() && request.getLease() != 0, EtcdError.LEASE_PROVIDED);
  }

  public static void check(DeleteRangeRequest request) {
    checkKey(request.getKey());
  }

  public static void checkKey(ByteString key) {
    refuseIf(key.isEmpty(), EtcdError.EMPTY_KEY);
  }

  public static void refuseIf(boolean wrong, EtcdError error) {
    if (wrong) {
      throw new RefusedException(error);
    }
  }
}

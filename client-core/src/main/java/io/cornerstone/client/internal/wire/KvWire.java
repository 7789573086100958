package io.cornerstone.client.internal.wire;

import com.google.protobuf.ByteString;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts headers, keys and values. */
public final class KvWire {
  private KvWire() {}

  public static RangeRequest range(KeyRange range, GetOptions options) {
    return RangeRequest.newBuilder()
        .setKey(ByteStrings.of(range.key()))
        .setRangeEnd(end(range))
        .setRevision(options.revision())
        .setLimit(options.limit())
        .setSortTarget(target(options.sortTarget()))
        .setSortOrder(order(options))
        .setMinModRevision(options.minModRevision())
        .setMaxModRevision(options.maxModRevision())
        .setMinCreateRevision(options.minCreateRevision())
        .setMaxCreateRevision(options.maxCreateRevision())
        .setSerializable(options.serializable())
        .setKeysOnly(options.keysOnly())
        .setCountOnly(options.countOnly())
        .build();
  }

  public static PutRequest put(Bytes key, Bytes value, PutOptions options) {
    return PutRequest.newBuilder()
        .setKey(ByteStrings.of(key))
        .setValue(ByteStrings.of(value))
        .setLease(options.lease().value())
        .setPrevKv(options.prevKv())
        .setIgnoreValue(options.ignoreValue())
        .setIgnoreLease(options.ignoreLease())
        .build();
  }

  public static DeleteRangeRequest delete(KeyRange range, DeleteOptions options) {
    return DeleteRangeRequest.newBuilder()
        .setKey(ByteStrings.of(range.key()))
        .setRangeEnd(end(range))
        .setPrevKv(options.prevKv())
        .build();
  }

  public static GetResult getResult(RangeResponse response) {
    return new GetResult(
        header(response.getHeader()),
        keyValues(response.getKvsList()),
        response.getMore(),
        response.getCount());
  }

  public static PutResult putResult(PutResponse response) {
    return new PutResult(
        header(response.getHeader()),
        response.hasPrevKv() ? Optional.of(keyValue(response.getPrevKv())) : Optional.empty());
  }

  public static DeleteResult deleteResult(DeleteRangeResponse response) {
    return new DeleteResult(
        header(response.getHeader()), response.getDeleted(), keyValues(response.getPrevKvsList()));
  }

  public static KeyValue keyValue(io.cornerstone.protocol.wire.KeyValue kv) {
    return new KeyValue(
        ByteStrings.from(kv.getKey()),
        ByteStrings.from(kv.getValue()),
        kv.getCreateRevision(),
        kv.getModRevision(),
        kv.getVersion(),
        leaseId(kv.getLease()));
  }

  public static LeaseId leaseId(long id) {
    return id == 0 ? LeaseId.NONE : new LeaseId(id);
  }

  public static Header header(ResponseHeader header) {
    return new Header(
        header.getClusterId(), header.getMemberId(), header.getRevision(), header.getRaftTerm());
  }

  static ByteString end(KeyRange range) {
    return ByteStrings.of(range.rangeEnd());
  }

  private static List<KeyValue> keyValues(List<io.cornerstone.protocol.wire.KeyValue> kvs) {
    if (kvs.isEmpty()) {
      return List.of();
    }
    if (kvs.size() == 1) {
      return List.of(keyValue(kvs.get(0)));
    }
    List<KeyValue> result = new ArrayList<>(kvs.size());
    for (io.cornerstone.protocol.wire.KeyValue kv : kvs) {
      result.add(keyValue(kv));
    }
    return List.copyOf(result);
  }

  private static RangeRequest.SortTarget target(GetOptions.SortTarget target) {
    return switch (target) {
      case KEY -> RangeRequest.SortTarget.KEY;
      case VERSION -> RangeRequest.SortTarget.VERSION;
      case CREATE_REVISION -> RangeRequest.SortTarget.CREATE;
      case MOD_REVISION -> RangeRequest.SortTarget.MOD;
      case VALUE -> RangeRequest.SortTarget.VALUE;
    };
  }

  /**
   * Keys ascend without an order too. etcd's proxy would drop that order, and a member's size error
   * would then name another size than that of our request. Other targets need the order, or a
   * server applies the limit before it sorts.
   */
  private static RangeRequest.SortOrder order(GetOptions options) {
    boolean isByKey = options.sortTarget() == GetOptions.SortTarget.KEY;
    return switch (options.sortOrder()) {
      case NONE, ASCENDING -> isByKey ? RangeRequest.SortOrder.NONE : RangeRequest.SortOrder.ASCEND;
      case DESCENDING -> RangeRequest.SortOrder.DESCEND;
    };
  }
}

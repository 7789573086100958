package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.Compare.CompareTarget;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.mvcc.RangeResult;
import java.util.Comparator;
import java.util.List;

/**
 * Evaluates the compares of transactions. A compare must hold for every key in its range. If there
 * is no key, it is evaluated against an empty key-value pair whose numbers are all 0, except that a
 * compare of a value is false. As in etcd, an operand that belongs to another target counts as 0 or
 * empty, an unknown target compares as equal, and an unknown relation is true.
 */
public final class Compares {
  private static final Comparator<ByteString> BYTES =
      ByteString.unsignedLexicographicalComparator();

  // A range is compared in pages, since it may not fit into memory.
  private static final int PAGE_KEYS = 256;
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  private Compares() {}

  static boolean allHold(List<Compare> compares, RangeReader reader) {
    for (Compare compare : compares) {
      if (!holds(compare, reader)) {
        return false;
      }
    }
    return true;
  }

  private static boolean holds(Compare compare, RangeReader reader) {
    final boolean needsValues = compare.getTarget() == CompareTarget.VALUE;
    final RangeRequest.Builder range =
        RangeRequest.newBuilder()
            .setKey(compare.getKey())
            .setRangeEnd(compare.getRangeEnd())
            .setKeysOnly(!needsValues)
            .setLimit(needsValues ? 1 : PAGE_KEYS);
    RangeResult page = reader.range(range.build());
    if (page.kvs().isEmpty()) {
      return !needsValues && holds(compare, KeyValue.getDefaultInstance());
    }
    while (true) {
      final List<KeyValue> kvs = page.kvs();
      for (KeyValue kv : kvs) {
        if (!holds(compare, kv)) {
          return false;
        }
      }
      if (!page.more()) {
        return true;
      }
      page = reader.range(range.setKey(kvs.getLast().getKey().concat(ZERO)).build());
    }
  }

  private static boolean holds(Compare compare, KeyValue kv) {
    final int order = order(compare, kv);
    return switch (compare.getResult()) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case UNRECOGNIZED -> true;
    };
  }

  private static int order(Compare compare, KeyValue kv) {
    return switch (compare.getTarget()) {
      case VERSION -> Long.compare(kv.getVersion(), compare.getVersion());
      case CREATE -> Long.compare(kv.getCreateRevision(), compare.getCreateRevision());
      case MOD -> Long.compare(kv.getModRevision(), compare.getModRevision());
      case VALUE -> BYTES.compare(kv.getValue(), compare.getValue());
      case LEASE -> Long.compare(kv.getLease(), compare.getLease());
      case UNRECOGNIZED -> 0;
    };
  }
}

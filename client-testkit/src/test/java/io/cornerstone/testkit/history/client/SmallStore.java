package io.cornerstone.testkit.history.client;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A correct store in memory. Conditions compare values and versions of single keys. */
final class SmallStore {
  private final TreeMap<Bytes, KeyValue> kvs = new TreeMap<>();
  private long revision = 1;

  /** A copy of the present state. */
  SmallStore copy() {
    SmallStore copy = new SmallStore();
    copy.kvs.putAll(kvs);
    copy.revision = revision;
    return copy;
  }

  Object run(Op operation) {
    Object result = apply(operation);
    if (Results.isChange(result)) {
      revision++;
    }
    return result;
  }

  private Object apply(Op operation) {
    if (operation instanceof Op.Get get) {
      List<KeyValue> found = find(get.range());
      return new GetResult(header(false), found, false, found.size());
    } else if (operation instanceof Op.Put put) {
      KeyValue old = kvs.get(put.key());
      long created = old == null ? revision + 1 : old.createRevision();
      long version = old == null ? 1 : old.version() + 1;
      KeyValue kv =
          new KeyValue(put.key(), put.value(), created, revision + 1, version, LeaseId.NONE);
      kvs.put(put.key(), kv);
      boolean isShown = put.options().prevKv();
      return new PutResult(header(true), isShown ? Optional.ofNullable(old) : Optional.empty());
    } else if (operation instanceof Op.Delete delete) {
      List<KeyValue> found = find(delete.range());
      found.forEach(kv -> kvs.remove(kv.key()));
      boolean isShown = delete.options().prevKv();
      return new DeleteResult(header(!found.isEmpty()), found.size(), isShown ? found : List.of());
    }
    return commit((Op.Nested) operation);
  }

  private TxnResult commit(Op.Nested txn) {
    boolean succeeded = txn.compares().stream().allMatch(this::holds);
    List<OpResult> results = new ArrayList<>();
    boolean isChange = false;
    for (Op part : succeeded ? txn.then() : txn.otherwise()) {
      Object result = apply(part);
      isChange |= Results.isChange(result);
      results.add(
          result instanceof GetResult get
              ? new OpResult.Get(get)
              : result instanceof PutResult put
                  ? new OpResult.Put(put)
                  : new OpResult.Delete((DeleteResult) result));
    }
    return new TxnResult(header(isChange), succeeded, results);
  }

  private boolean holds(Compare compare) {
    @Nullable KeyValue kv = kvs.get(compare.range().key());
    if (compare instanceof Compare.Value value) {
      return kv != null && kv.value().equals(value.value());
    }
    return (kv == null ? 0 : kv.version()) == ((Compare.Version) compare).version();
  }

  private List<KeyValue> find(KeyRange range) {
    return kvs.values().stream().filter(kv -> range.contains(kv.key())).toList();
  }

  private Header header(boolean isChange) {
    return new Header(1, 1, isChange ? revision + 1 : revision, 1);
  }
}

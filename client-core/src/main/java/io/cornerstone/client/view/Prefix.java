package io.cornerstone.client.view;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import java.util.List;
import java.util.Optional;

/**
 * Maps the keys of a namespace to those of the underlying key space, and back. Pure.
 *
 * <p>All keys get the same prefix, so their order does not change and a range maps to a range.
 * There are two special cases: a range without end must end with the prefix, and the empty key,
 * which the server refuses, must stay empty.
 */
record Prefix(Bytes prefix) {
  private static final Bytes ZERO = KeyRange.all().rangeEnd();

  /** Adds the prefix to a key. The empty key stays empty, so that the server refuses it. */
  Bytes add(Bytes key) {
    return requireNonNull(key, "key").isEmpty() ? key : prefix.concat(key);
  }

  /** Adds the prefix to a range. A range that begins with the empty key becomes the empty key. */
  KeyRange add(KeyRange range) {
    if (requireNonNull(range, "range").key().isEmpty()) {
      return KeyRange.single(Bytes.EMPTY);
    }
    return new KeyRange(add(range.key()), addEnd(range.rangeEnd()));
  }

  /** Adds the prefix to the range of a watch, where the empty key stands for the first key. */
  KeyRange addForWatch(KeyRange range) {
    return add(
        requireNonNull(range, "range").key().isEmpty()
            ? new KeyRange(ZERO, range.rangeEnd())
            : range);
  }

  private Bytes addEnd(Bytes rangeEnd) {
    if (rangeEnd.isEmpty()) {
      return rangeEnd;
    }
    return rangeEnd.equals(ZERO) ? KeyRange.prefix(prefix).rangeEnd() : prefix.concat(rangeEnd);
  }

  Compare add(Compare compare) {
    return switch (compare) {
      case Compare.Version c -> new Compare.Version(add(c.range()), c.relation(), c.version());
      case Compare.CreateRevision c ->
          new Compare.CreateRevision(add(c.range()), c.relation(), c.revision());
      case Compare.ModRevision c ->
          new Compare.ModRevision(add(c.range()), c.relation(), c.revision());
      case Compare.Value c -> new Compare.Value(add(c.range()), c.relation(), c.value());
      case Compare.Lease c -> new Compare.Lease(add(c.range()), c.relation(), c.lease());
      case Compare.Absolute _ -> compare;
    };
  }

  List<Compare> addToCompares(List<? extends Compare> compares) {
    return compares.stream().map(this::add).toList();
  }

  Op add(Op op) {
    return switch (op) {
      case Op.Get get -> new Op.Get(add(get.range()), get.options());
      case Op.Put put -> new Op.Put(add(put.key()), put.value(), put.options());
      case Op.Delete delete -> new Op.Delete(add(delete.range()), delete.options());
      case Op.Nested nested ->
          new Op.Nested(
              addToCompares(nested.compares()),
              addToOps(nested.then()),
              addToOps(nested.otherwise()));
    };
  }

  List<Op> addToOps(List<? extends Op> ops) {
    return ops.stream().map(this::add).toList();
  }

  /** Removes the prefix from a key. */
  Bytes strip(Bytes key) {
    if (!key.startsWith(prefix)) {
      throw new IllegalStateException("the server returned a key outside the prefix " + prefix);
    }
    return key.substring(prefix.size());
  }

  KeyValue strip(KeyValue kv) {
    return new KeyValue(
        strip(kv.key()),
        kv.value(),
        kv.createRevision(),
        kv.modRevision(),
        kv.version(),
        kv.lease());
  }

  GetResult strip(GetResult result) {
    return new GetResult(result.header(), strip(result.kvs()), result.more(), result.count());
  }

  PutResult strip(PutResult result) {
    return new PutResult(result.header(), strip(result.prevKv()));
  }

  DeleteResult strip(DeleteResult result) {
    return new DeleteResult(result.header(), result.deleted(), strip(result.prevKvs()));
  }

  TxnResult strip(TxnResult result) {
    List<OpResult> results = result.results().stream().map(this::strip).toList();
    return new TxnResult(result.header(), result.succeeded(), results);
  }

  private OpResult strip(OpResult result) {
    return switch (result) {
      case OpResult.Get(GetResult get) -> new OpResult.Get(strip(get));
      case OpResult.Put(PutResult put) -> new OpResult.Put(strip(put));
      case OpResult.Delete(DeleteResult delete) -> new OpResult.Delete(strip(delete));
      case OpResult.Nested(TxnResult nested) -> new OpResult.Nested(strip(nested));
    };
  }

  WatchEvent strip(WatchEvent event) {
    return switch (event) {
      case WatchEvent.Put put ->
          new WatchEvent.Put(strip(put.kv()), strip(put.prevKv()), put.isSynthetic());
      case WatchEvent.Delete delete ->
          new WatchEvent.Delete(
              strip(delete.key()),
              delete.modRevision(),
              strip(delete.prevKv()),
              delete.isSynthetic());
    };
  }

  WatchBatch strip(WatchBatch batch) {
    return new WatchBatch(batch.header(), batch.events().stream().map(this::strip).toList());
  }

  private List<KeyValue> strip(List<KeyValue> kvs) {
    return kvs.stream().map(this::strip).toList();
  }

  private Optional<KeyValue> strip(Optional<KeyValue> kv) {
    return kv.map(this::strip);
  }
}

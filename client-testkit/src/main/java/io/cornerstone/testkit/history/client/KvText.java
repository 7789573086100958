package io.cornerstone.testkit.history.client;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The client's operations and their results in words. */
final class KvText {
  private KvText() {}

  static String of(Op operation) {
    return switch (operation) {
      case Op.Get get -> "get " + of(get.range());
      case Op.Put put -> "put " + put.key() + " = " + put.value();
      case Op.Delete delete -> "delete " + of(delete.range());
      case Op.Nested txn -> txn(txn);
    };
  }

  private static String txn(Op.Nested txn) {
    String conditions =
        txn.compares().stream().map(KvText::of).collect(Collectors.joining(" and "));
    return (conditions.isEmpty() ? "txn: " : "if " + conditions + ": ")
        + list(txn.then())
        + (txn.otherwise().isEmpty() ? "" : ", else: " + list(txn.otherwise()));
  }

  private static String list(List<Op> operations) {
    return operations.isEmpty()
        ? "nothing"
        : operations.stream().map(KvText::of).collect(Collectors.joining(", "));
  }

  private static String of(KeyRange range) {
    if (range.isSingle()) {
      return range.key().toString();
    } else if (range.equals(KeyRange.all())) {
      return "all keys";
    } else if (range.equals(KeyRange.prefix(range.key()))) {
      return range.key() + "*";
    }
    return "[" + range.key() + ", " + range.rangeEnd() + ")";
  }

  private static String of(Compare compare) {
    String key = of(compare.range());
    String relation =
        switch (compare.relation()) {
          case EQUAL -> " = ";
          case GREATER -> " > ";
          case LESS -> " < ";
          case NOT_EQUAL -> " ≠ ";
        };
    return switch (compare) {
      case Compare.Value value -> key + relation + value.value();
      case Compare.Version version -> "version of " + key + relation + version.version();
      case Compare.CreateRevision created ->
          "createRevision of " + key + relation + created.revision();
      case Compare.ModRevision mod -> "modRevision of " + key + relation + mod.revision();
      case Compare.Lease lease -> "lease of " + key + relation + lease.lease();
      case Compare.Absolute(Compare inner) -> of(inner);
    };
  }

  static String result(Op operation, Object result) {
    String revision = "revision " + Results.revision(result);
    if (result instanceof GetResult get) {
      return found(operation, get) + ", read at " + revision;
    } else if (result instanceof DeleteResult delete) {
      return delete.deleted() + " deleted, " + revision;
    } else if (result instanceof TxnResult txn) {
      return (txn.succeeded() ? "succeeded, " : "conditions not met, ") + revision;
    }
    return revision;
  }

  private static String found(Op operation, GetResult result) {
    if (operation instanceof Op.Get get && get.range().isSingle()) {
      return result.first().map(KvText::version).orElse("missing");
    }
    return result.kvs().stream()
        .map(kv -> kv.key() + " = " + version(kv))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String version(KeyValue kv) {
    return kv.value() + " (revision " + kv.modRevision() + ")";
  }

  /** The content of a key as a sentence without its full stop. */
  static String content(Bytes key, @Nullable KeyValue kv) {
    return key + (kv == null ? " does not exist" : " is " + version(kv));
  }
}

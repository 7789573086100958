package io.cornerstone.testkit.history.client;

import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import org.jspecify.annotations.Nullable;

/** What all results of the client's operations have in common. */
final class Results {
  private Results() {}

  /** The revision of a result; 0 if the object is none. */
  static long revision(@Nullable Object result) {
    if (result instanceof GetResult get) {
      return get.revision();
    } else if (result instanceof PutResult put) {
      return put.revision();
    } else if (result instanceof DeleteResult delete) {
      return delete.revision();
    }
    return result instanceof TxnResult txn ? txn.revision() : 0;
  }

  /** Whether the operation has changed a key. */
  static boolean isChange(@Nullable Object result) {
    if (result instanceof TxnResult txn) {
      return txn.results().stream().anyMatch(part -> isChange(of(part)));
    }
    return result instanceof PutResult
        || (result instanceof DeleteResult delete && delete.deleted() > 0);
  }

  /** The result of an operation of a transaction. */
  static Object of(OpResult part) {
    return switch (part) {
      case OpResult.Get get -> get.result();
      case OpResult.Put put -> put.result();
      case OpResult.Delete delete -> delete.result();
      case OpResult.Nested nested -> nested.result();
    };
  }
}

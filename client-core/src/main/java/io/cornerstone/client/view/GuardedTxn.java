package io.cornerstone.client.view;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that goes through a {@link RevisionGuard}.
 *
 * @param readsOnly whether it has no operation that writes, and can be repeated
 * @param range the keys of its first get; null if it has none
 */
record GuardedTxn(Txn txn, RevisionGuard guard, boolean readsOnly, @Nullable KeyRange range)
    implements Txn {
  @Override
  public Txn when(List<? extends Compare> compares) {
    return new GuardedTxn(txn.when(requireNonNull(compares, "compares")), guard, readsOnly, range);
  }

  @Override
  public Txn then(List<? extends Op> ops) {
    return with(txn.then(requireNonNull(ops, "ops")), ops);
  }

  @Override
  public Txn otherwise(List<? extends Op> ops) {
    return with(txn.otherwise(requireNonNull(ops, "ops")), ops);
  }

  @Override
  public Txn withTimeout(Duration timeout) {
    return new GuardedTxn(txn.withTimeout(timeout), guard, readsOnly, range);
  }

  @Override
  public CompletableFuture<TxnResult> commit() {
    return readsOnly
        ? guard.read(txn::commit, TxnResult::revision, range)
        : guard.write(txn::commit, TxnResult::revision);
  }

  private Txn with(Txn longer, List<? extends Op> added) {
    KeyRange first = range != null ? range : ranges(added).findFirst().orElse(null);
    return new GuardedTxn(longer, guard, readsOnly && readOnly(added), first);
  }

  private static Stream<KeyRange> ranges(List<? extends Op> ops) {
    return ops.stream()
        .flatMap(op ->
            switch (op) {
              case Op.Get get -> Stream.of(get.range());
              case Op.Nested nested ->
                  Stream.concat(ranges(nested.then()), ranges(nested.otherwise()));
              case Op.Put _, Op.Delete _ -> Stream.empty();
            });
  }

  private static boolean readOnly(List<? extends Op> ops) {
    return ops.stream()
        .allMatch(op ->
            switch (op) {
              case Op.Get _ -> true;
              case Op.Nested nested -> readOnly(nested.then()) && readOnly(nested.otherwise());
              case Op.Put _, Op.Delete _ -> false;
            });
  }
}

package io.cornerstone.recipes;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes transactions answer as those of etcd 3.7: a keys-only read shows no leases. */
public final class HiddenLeases {
  private HiddenLeases() {}

  /** The client to hand to the code under test. */
  public static Client of(Client client) {
    return (Client)
        Proxy.newProxyInstance(
            Client.class.getClassLoader(),
            new Class<?>[] {Client.class},
            (proxy, method, arguments) -> {
              try {
                Object result = method.invoke(client, arguments);
                return result instanceof Txn txn ? new Hiding(txn, List.of(), List.of()) : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  /** The same page, as a keys-only read of etcd 3.7 returns it. */
  public static GetResult hide(GetResult page) {
    List<KeyValue> keys = page.kvs().stream().map(HiddenLeases::withoutLease).toList();
    return new GetResult(page.header(), keys, page.more(), page.count());
  }

  private static TxnResult hide(TxnResult answer, List<Op> then, List<Op> otherwise) {
    List<Op> ops = answer.succeeded() ? then : otherwise;
    return new TxnResult(
        answer.header(),
        answer.succeeded(),
        IntStream.range(0, ops.size()).mapToObj(i -> hide(answer, i, ops.get(i))).toList());
  }

  private static OpResult hide(TxnResult answer, int index, Op op) {
    if (op instanceof Op.Nested nested) {
      return new OpResult.Nested(hide(answer.nested(index), nested.then(), nested.otherwise()));
    }
    return op instanceof Op.Get get && get.options().keysOnly()
        ? new OpResult.Get(hide(answer.get(index)))
        : answer.results().get(index);
  }

  private static KeyValue withoutLease(KeyValue kv) {
    return new KeyValue(
        kv.key(), kv.value(), kv.createRevision(), kv.modRevision(), kv.version(), LeaseId.NONE);
  }

  private record Hiding(Txn txn, List<Op> ifTrue, List<Op> ifFalse) implements Txn {
    @Override
    public Txn when(List<? extends Compare> compares) {
      return new Hiding(txn.when(compares), ifTrue, ifFalse);
    }

    @Override
    public Txn then(List<? extends Op> ops) {
      return new Hiding(txn.then(ops), concat(ifTrue, ops), ifFalse);
    }

    @Override
    public Txn otherwise(List<? extends Op> ops) {
      return new Hiding(txn.otherwise(ops), ifTrue, concat(ifFalse, ops));
    }

    @Override
    public Txn withTimeout(Duration timeout) {
      return new Hiding(txn.withTimeout(timeout), ifTrue, ifFalse);
    }

    @Override
    public CompletableFuture<TxnResult> commit() {
      return txn.commit().thenApply(answer -> hide(answer, ifTrue, ifFalse));
    }

    private static List<Op> concat(List<Op> first, List<? extends Op> second) {
      return Stream.<Op>concat(first.stream(), second.stream()).toList();
    }
  }
}

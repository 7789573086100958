package io.cornerstone.recipes.queue;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;

/** Counts what the requests of simulated clients cost. */
final class Meter {
  long requests;

  /** Of the keys and values that transactions have returned. */
  long bytes;

  /** The keys in the ranges that transactions have read, whatever their limits. */
  long walked;

  void reset() {
    requests = 0;
    bytes = 0;
    walked = 0;
  }

  Client measure(Client client) {
    return wrap(Client.class, client);
  }

  private <T> T wrap(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = method.invoke(target, arguments);
              if (result instanceof CompletableFuture<?> answer) {
                requests++;
                return answer.whenComplete(
                    (value, failure) -> {
                      if (value instanceof TxnResult txn) {
                        count(txn);
                      }
                    });
              }
              Class<?> part = method.getReturnType();
              return part == Kv.class || part == Txn.class ? wrap(part, result) : result;
            }));
  }

  private void count(TxnResult txn) {
    for (int i = 0; i < txn.results().size(); i++) {
      if (txn.results().get(i) instanceof OpResult.Get get) {
        walked += get.result().count();
        get.result().kvs().forEach(kv -> bytes += kv.key().size() + kv.value().size());
      } else if (txn.results().get(i) instanceof OpResult.Nested) {
        count(txn.nested(i));
      }
    }
  }
}

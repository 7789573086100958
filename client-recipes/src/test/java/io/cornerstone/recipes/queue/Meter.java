package io.cornerstone.recipes.queue;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Counts what the requests of simulated clients cost. */
final class Meter {
  long requests;

  /** Of the keys and values that transactions have returned. */
  long bytes;

  /** The keys in the ranges that transactions have read, whatever their limits. */
  long walked;

  /** Of the keys and values that transactions were to write. */
  long sentBytes;

  /** The ranges that transactions have read or compared. */
  final List<KeyRange> ranges = new ArrayList<>();

  void reset() {
    ranges.clear();
    sentBytes = 0;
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
              if (arguments != null) {
                note(Arrays.asList(arguments));
              }
              Object result = method.invoke(target, arguments);
              if (result instanceof CompletableFuture<?> answer) {
                requests++;
                return answer.whenComplete((value, failure) -> {
                  if (value instanceof TxnResult txn) {
                    count(txn);
                  }
                });
              }
              Class<?> part = method.getReturnType();
              return part == Kv.class || part == Txn.class ? wrap(part, result) : result;
            }));
  }

  private void note(Object argument) {
    if (argument instanceof List<?> list) {
      list.forEach(this::note);
    } else if (argument instanceof Object[] array) {
      note(Arrays.asList(array));
    } else if (argument instanceof Op.Get get) {
      ranges.add(get.range());
    } else if (argument instanceof Op.Put put) {
      sentBytes += put.key().size() + put.value().size();
    } else if (argument instanceof Compare.Version compare) {
      ranges.add(compare.range());
    } else if (argument instanceof Op.Nested nested) {
      note(List.of(nested.compares(), nested.then(), nested.otherwise()));
    }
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

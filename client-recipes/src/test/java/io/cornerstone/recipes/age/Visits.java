package io.cornerstone.recipes.age;

import com.google.common.reflect.Reflection;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.testkit.simulation.World;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Counts the keys, live or deleted, in the ranges that the requests of clients read or compare. A
 * server that is never compacted visits all of them, whatever the limit of a read.
 */
final class Visits {
  private final NavigableSet<Bytes> everWritten = new TreeSet<>();
  private long count;

  /** Starts to follow the keys of an empty store. */
  Visits(World world, Client observer) {
    world.await(
        observer.watch().prefix("").listen(event -> everWritten.add(event.key())).created());
  }

  /** Returns the visits since the last call. */
  long take() {
    long taken = count;
    count = 0;
    return taken;
  }

  Client counting(Client client) {
    return Reflection.newProxy(
        Client.class,
        (proxy, method, arguments) -> {
          Object part = call(client, method, arguments);
          if (part instanceof Txn txn) {
            return counting(txn, new Op.Nested(List.of(), List.of(), List.of()));
          }
          return part instanceof Kv kv ? counting(kv) : part;
        });
  }

  private Kv counting(Kv kv) {
    return Reflection.newProxy(
        Kv.class,
        (proxy, method, arguments) -> {
          if (arguments != null && arguments[0] instanceof KeyRange range) {
            visit(range);
          } else if (Set.of("get", "put", "delete").contains(method.getName())) {
            count++;
          }
          Object result = call(kv, method, arguments);
          return result instanceof Kv other ? counting(other) : result;
        });
  }

  private Txn counting(Txn txn, Op.Nested content) {
    return Reflection.newProxy(
        Txn.class,
        (proxy, method, arguments) -> {
          Object result = call(txn, method, arguments);
          if (result instanceof CompletableFuture<?> answer) {
            return answer.thenApply(done -> {
              visit(content, (TxnResult) done);
              return done;
            });
          } else if (!(result instanceof Txn next)) {
            return result;
          } else if (Set.of("when", "then", "otherwise", "guardedBy").contains(method.getName())) {
            Method same = Op.Nested.class.getMethod(method.getName(), method.getParameterTypes());
            return counting(next, (Op.Nested) call(content, same, arguments));
          } else {
            return counting(next, content);
          }
        });
  }

  private void visit(Op.Nested content, TxnResult answer) {
    content.compares().forEach(compare -> visit(compare.range()));
    List<Op> ops = answer.succeeded() ? content.then() : content.otherwise();
    for (int i = 0; i < ops.size(); i++) {
      if (ops.get(i) instanceof Op.Get get) {
        visit(get.range());
      } else if (ops.get(i) instanceof Op.Delete delete) {
        visit(delete.range());
      } else if (ops.get(i) instanceof Op.Nested nested) {
        visit(nested, answer.nested(i));
      } else {
        count++;
      }
    }
  }

  private void visit(KeyRange range) {
    count++;
    for (Bytes key : everWritten.tailSet(range.key())) {
      if (!range.contains(key)) {
        break;
      }
      count++;
    }
  }

  private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}

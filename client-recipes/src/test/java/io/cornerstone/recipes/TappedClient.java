package io.cornerstone.recipes;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A client whose calls a test counts, holds back or fails. Calls are known by the name of their
 * method: {@code commit}, {@code delete}, {@code get}, {@code grantAndKeepAlive}, {@code revoke}.
 */
public final class TappedClient {
  private static final Set<Class<?>> PARTS = Set.of(Kv.class, Txn.class, Leases.class);

  /** The names of all calls so far, in order. */
  public final List<String> calls = new CopyOnWriteArrayList<>();

  /** How many keys the answers of transactions and reads have had. */
  public final AtomicLong keysReceived = new AtomicLong();

  private final Client client;
  private final Map<String, Queue<UnaryOperator<Supplier<CompletableFuture<Object>>>>> faults =
      new ConcurrentHashMap<>();

  private volatile boolean countsKeys;

  public TappedClient(Client client) {
    this.client = client;
  }

  /** The client to hand to the code under test. */
  public Client client() {
    return tap(Client.class, client);
  }

  /** The next call of this name fails and is not sent. Repeated calls add up. */
  public void failNext(String method, Throwable failure) {
    onNext(method, call -> () -> CompletableFuture.failedFuture(failure));
  }

  /** The next call of this name is sent, but its answer is lost: it fails instead. */
  public void loseNextAnswer(String method, Throwable failure) {
    onNext(
        method,
        call ->
            () ->
                call.get().thenCompose(answer -> CompletableFuture.<Object>failedFuture(failure)));
  }

  /** As {@link #loseNextAnswer}, for each of the next calls whose answer matches. */
  public void loseAnswers(String method, int count, Predicate<Object> isLost, Throwable failure) {
    for (int i = 0; i < count; i++) {
      onNext(
          method,
          call ->
              () ->
                  call.get()
                      .thenCompose(answer ->
                          isLost.test(answer)
                              ? CompletableFuture.failedFuture(failure)
                              : CompletableFuture.completedFuture(answer)));
    }
  }

  /** The next call of this name is sent once the returned future is completed. */
  public CompletableFuture<Void> holdNext(String method) {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    onNext(method, call -> () -> gate.thenCompose(open -> call.get()));
    return gate;
  }

  /** Each of the next calls of this name is sent when a scheduler runs the task that it gets. */
  public void delayEach(String method, int count, Consumer<Runnable> scheduler) {
    for (int i = 0; i < count; i++) {
      onNext(
          method,
          call ->
              () -> {
                CompletableFuture<Void> gate = new CompletableFuture<>();
                scheduler.accept(() -> gate.complete(null));
                return gate.thenCompose(open -> call.get());
              });
    }
  }

  /** The answer to the next call of this name arrives once the returned future is completed. */
  public CompletableFuture<Void> holdNextAnswer(String method) {
    return holdNextAnswer(method, new CompletableFuture<>());
  }

  /** As {@link #holdNextAnswer(String)}, and completes a future when the cluster has answered. */
  public CompletableFuture<Void> holdNextAnswer(String method, CompletableFuture<Void> answered) {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    onNext(
        method,
        call ->
            () ->
                call.get()
                    .whenComplete((answer, failure) -> answered.complete(null))
                    .thenCombine(gate, (answer, open) -> answer));
    return gate;
  }

  /** Runs an action on the calling thread before the next call of this name is sent. */
  public void beforeNext(String method, Runnable action) {
    onNext(
        method,
        call ->
            () -> {
              action.run();
              return call.get();
            });
  }

  /** Runs an action between the next answer of this name and its arrival. */
  public void beforeNextAnswer(String method, Runnable action) {
    onNext(
        method,
        call ->
            () ->
                call.get()
                    .thenApply(answer -> {
                      action.run();
                      return answer;
                    }));
  }

  /** Returns the answer to the next call of this name, which also arrives as usual. */
  public CompletableFuture<Object> nextAnswer(String method) {
    CompletableFuture<Object> seen = new CompletableFuture<>();
    onNext(method, call -> () -> call.get().whenComplete((answer, none) -> seen.complete(answer)));
    return seen;
  }

  /** The next call of this name fails at once, but is sent later, with the returned future. */
  public CompletableFuture<Void> delayNext(String method, Throwable failure) {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    onNext(
        method,
        call ->
            () -> {
              gate.thenCompose(open -> call.get());
              return CompletableFuture.failedFuture(failure);
            });
    return gate;
  }

  private void onNext(String method, UnaryOperator<Supplier<CompletableFuture<Object>>> fault) {
    faults.computeIfAbsent(method, name -> new ConcurrentLinkedQueue<>()).add(fault);
  }

  private <T> T tap(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> invoke(target, method, arguments)));
  }

  private Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
    if (method.getReturnType() == CompletableFuture.class) {
      return call(method.getName(), () -> answer(target, method, arguments));
    }
    Object result = invokeOn(target, method, arguments);
    return PARTS.contains(method.getReturnType()) ? tap(method.getReturnType(), result) : result;
  }

  private CompletableFuture<Object> call(String name, Supplier<CompletableFuture<Object>> sent) {
    calls.add(name);
    Queue<UnaryOperator<Supplier<CompletableFuture<Object>>>> waiting = faults.get(name);
    UnaryOperator<Supplier<CompletableFuture<Object>>> fault =
        waiting == null ? null : waiting.poll();
    CompletableFuture<Object> answer = fault == null ? sent.get() : fault.apply(sent).get();
    return countsKeys ? answer.whenComplete((result, failure) -> countKeys(result)) : answer;
  }

  /** Starts to count {@link #keysReceived}. */
  public TappedClient countingKeys() {
    countsKeys = true;
    return this;
  }

  private void countKeys(Object result) {
    if (result instanceof GetResult read) {
      keysReceived.addAndGet(read.kvs().size());
    } else if (result instanceof OpResult.Get get) {
      countKeys(get.result());
    } else if (result instanceof OpResult.Nested nested) {
      countKeys(nested.result());
    } else if (result instanceof TxnResult txn) {
      txn.results().forEach(this::countKeys);
    }
  }

  @SuppressWarnings("unchecked")
  private static CompletableFuture<Object> answer(Object target, Method method, Object[] args) {
    try {
      return (CompletableFuture<Object>) invokeOn(target, method, args);
    } catch (Throwable e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static Object invokeOn(Object target, Method method, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}

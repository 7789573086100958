package io.cornerstone.client.fake;

import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.watch.Watch;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.Executor;

/** A key space whose calls a test can intercept. */
public final class Tap implements Keyspace {
  private final Keyspace below;
  private final Hand hand;

  /**
   * Passes all calls of keys, transactions and watches to {@code hand}; leases are not intercepted.
   */
  public Tap(Keyspace below, Hand hand) {
    this.below = below;
    this.hand = hand;
  }

  /** Handles an intercepted call. */
  @FunctionalInterface
  public interface Hand {
    /** Returns the result of a call, usually that of {@code call.proceed()}. */
    Object on(Call call) throws ReflectiveOperationException;
  }

  /** An intercepted call. */
  public record Call(Object target, Method method, Object[] arguments) {
    /** Returns whether the call is of this method. */
    public boolean is(String name) {
      return method.getName().equals(name);
    }

    /** Makes the call with its current arguments. */
    public Object proceed() throws ReflectiveOperationException {
      return method.invoke(target, arguments);
    }
  }

  @Override
  public Kv kv() {
    return tapped(Kv.class, below.kv(), hand);
  }

  @Override
  public Txn txn() {
    return tapped(Txn.class, below.txn(), hand);
  }

  @Override
  public Watch watch() {
    return tapped(Watch.class, below.watch(), hand);
  }

  @Override
  public Leases leases() {
    return below.leases();
  }

  @Override
  public Executor callbackExecutor() {
    return below.callbackExecutor();
  }

  /** Returns an object that passes all calls of an interface to {@code hand}. */
  public static <T> T tapped(Class<T> type, T target, Hand hand) {
    Object proxy =
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              Object[] given = arguments == null ? new Object[0] : arguments;
              try {
                Object answer = hand.on(new Call(target, method, given));
                return method.getReturnType() == type
                    ? tapped(type, type.cast(answer), hand)
                    : answer;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
    return type.cast(proxy);
  }
}

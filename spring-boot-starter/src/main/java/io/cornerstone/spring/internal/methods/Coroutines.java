package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.context.WorkContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code suspend} methods. The Kotlin module implements it, so that the starter needs no
 * Kotlin. Continuations are passed as objects.
 */
public interface Coroutines {
  /** The application's thread-local state, which follows a coroutine. */
  interface Carrier {
    /** Applies the state to the calling thread, until it closes the result. */
    Registration enter();
  }

  /** A {@code suspend} method with all arguments except the last. */
  interface Call {
    @Nullable Object start(Object continuation) throws Throwable;
  }

  /** Runs a call on this thread until it has ended. An interrupt cancels it. */
  @Nullable Object await(Coordinator coordinator, Carrier carrier, Call call) throws Throwable;

  /** Returns a continuation whose coroutine is in this work on all its threads. */
  Object carrying(Object continuation, WorkContext work);

  /**
   * Returns the {@code Mono} that Spring's proxies expect of advice around a {@code suspend}
   * method.
   *
   * @param calls makes a call for each subscription
   */
  Object locked(Object continuation, Supplier<LockedCoroutine> calls);
}

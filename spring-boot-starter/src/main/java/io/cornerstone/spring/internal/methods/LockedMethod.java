package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.spring.LockTimeoutException;
import io.cornerstone.spring.UnderLock;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;

/** A method with {@link UnderLock}. */
final class LockedMethod {
  private final Method method;
  private final LockNames names;
  private final Duration timeout;
  private final Optional<Duration> holdTimeout;
  private final boolean skipsIfHeld;

  LockedMethod(Method method, UnderLock annotation, BeanFactory beans, Environment environment) {
    Methods.requireInterceptable(UnderLock.class, method);
    if (annotation.skipIfHeld()) {
      Methods.requireSkippable(UnderLock.class, method);
    }
    this.method = method;
    Attributes attributes = new Attributes(UnderLock.class, method, environment);
    this.names = new LockNames(method, annotation, beans, attributes);
    this.timeout = attributes.read(annotation.timeout(), Attributes::waitDuration);
    this.holdTimeout =
        attributes.read(
            annotation.holdTimeout(),
            text ->
                text.isBlank()
                    ? Optional.<Duration>empty()
                    : Optional.of(Attributes.positiveDuration(text)));
    this.skipsIfHeld = annotation.skipIfHeld();
  }

  List<String> names(MethodInvocation invocation) {
    return names.of(invocation);
  }

  Request request(Coordinator coordinator, List<String> names) {
    return new Request(coordinator, names);
  }

  /** One call of the method, and the locks that it asks for. */
  final class Request {
    private final Coordinator coordinator;
    private final List<String> names;

    private Request(Coordinator coordinator, List<String> names) {
      this.coordinator = coordinator;
      this.names = names;
    }

    List<String> names() {
      return names;
    }

    Client client() {
      return coordinator.client();
    }

    /** The method itself decides whether it joins a transaction, by its propagation. */
    CoordinatedAccess lock() {
      CoordinatedAccess locks = LockAccess.get().ignoringTransactions(coordinator.locks(names));
      return holdTimeout.map(locks::withHoldTimeout).orElse(locks);
    }

    Duration timeout() {
      return timeout;
    }

    boolean skipsIfHeld() {
      return skipsIfHeld;
    }

    /** Runs the body on this thread, under the lock. */
    @Nullable Object invoke(HeldCall call, CallerTransaction transaction, HeldCall.Body body)
        throws Throwable {
      CoordinatedHold.Work<RuntimeException> work =
          hold ->
              call.run(
                  client(),
                  hold,
                  () -> {
                    transaction.join(call, () -> LockAccess.get().keep(lock())::close);
                    return body.run();
                  });
      try {
        if (!skipsIfHeld) {
          lock().run(timeout, work);
        } else if (!lock().runIfFree(work)) {
          return Methods.skipped(method);
        }
      } catch (TimeoutException e) {
        throw new LockTimeoutException(e);
      } catch (InterruptedException e) {
        try {
          return outcomeAfterInterrupt(call, e);
        } catch (CancellationException undeclared) {
          if (undeclared.getCause() instanceof InterruptedException) {
            Thread.currentThread().interrupt();
          }
          throw undeclared;
        }
      } catch (RuntimeException e) {
        return call.outcome(e);
      }
      return call.outcome();
    }

    /** Returns what Spring's proxy awaits in place of the result of a suspend method. */
    Object invokeSuspending(MethodInvocation invocation, LockedCoroutine.Caller caller) {
      return SuspendMethods.coroutines(method)
          .locked(
              SuspendMethods.continuation(invocation),
              () -> new LockedCoroutine(this, invocation, caller));
    }

    @Nullable Object outcomeAfterInterrupt(HeldCall call, InterruptedException interrupt)
        throws Throwable {
      return call.outcomeAfterInterrupt(method, interrupt);
    }
  }
}

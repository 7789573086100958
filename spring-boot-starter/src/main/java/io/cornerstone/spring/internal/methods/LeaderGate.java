package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.HoldLostException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits calls while this instance leads one election. The leader task {@link #serve} holds the
 * gate open, and returns only after the last call, so the instance never resigns under one.
 */
final class LeaderGate {
  private final Object lock = new Object();
  private final Client client;
  private final LongSupplier nanos;

  @GuardedBy("lock")
  private final Set<Call> calls = new HashSet<>();

  @GuardedBy("lock")
  private @Nullable CoordinatedHold leadership;

  @GuardedBy("lock")
  private boolean isDraining;

  private static final class Call {
    final Thread thread = Thread.currentThread();
    final CoordinatedHold hold;
    boolean wasInterrupted; // Guarded by the gate's lock.

    Call(CoordinatedHold hold) {
      this.hold = hold;
    }
  }

  LeaderGate(Client client, LongSupplier nanos) {
    this.client = client;
    this.nanos = nanos;
  }

  boolean isLeader() {
    synchronized (lock) {
      return leadership != null && leadership.isHeld() && !isDraining;
    }
  }

  @Nullable Object invoke(Method method, CallerTransaction transaction, HeldCall.Body body)
      throws Throwable {
    Call admitted = enter();
    if (admitted == null) {
      return Methods.skipped(method);
    }
    HeldCall call = new HeldCall();
    try {
      admitted.hold.call(
          () -> {
            call.run(
                client,
                admitted.hold,
                () -> {
                  transaction.join(call, () -> retain(admitted));
                  return body.run();
                });
            return true;
          });
    } catch (HoldLostException e) {
      return call.outcome(e);
    } finally {
      leave(admitted);
    }
    return call.outcome();
  }

  /**
   * Counts the call once more, so that the instance does not resign before its transaction ends.
   */
  private Runnable retain(Call call) {
    Call rest = new Call(call.hold);
    synchronized (lock) {
      rest.wasInterrupted = call.wasInterrupted;
      calls.add(rest);
    }
    return () -> leave(rest);
  }

  /** While it drains, the gate admits only calls from within a running one. */
  private @Nullable Call enter() {
    synchronized (lock) {
      if (leadership == null || !leadership.isHeld()) {
        return null;
      }
      Call call = new Call(leadership);
      if (isDraining && calls.stream().noneMatch(other -> other.thread.equals(call.thread))) {
        return null;
      }
      calls.add(call);
      return call;
    }
  }

  private void leave(Call call) {
    synchronized (lock) {
      calls.remove(call);
      if (call.wasInterrupted
          && calls.stream().noneMatch(other -> other.thread.equals(call.thread))) {
        Thread.interrupted(); // It was meant for the call, not for the thread's next task.
      }
      lock.notifyAll();
    }
  }

  /** Admits calls until the thread is interrupted. */
  void serve(CoordinatedHold hold, Runnable onOpen) throws InterruptedException {
    synchronized (lock) {
      leadership = hold;
    }
    try {
      onOpen.run();
      new CountDownLatch(1).await();
    } finally {
      shut();
    }
  }

  private void shut() {
    synchronized (lock) {
      leadership = null;
      for (Call call : calls) {
        call.wasInterrupted = true;
        call.thread.interrupt();
      }
      while (!calls.isEmpty()) {
        try {
          lock.wait();
        } catch (InterruptedException expected) {
          // A second request to end, which has to wait for the calls as well.
        }
      }
    }
  }

  /** Admits no further calls, and waits for the running ones. */
  void drain(Duration grace) {
    long end = nanos.getAsLong() + grace.toNanos();
    synchronized (lock) {
      isDraining = true;
      try {
        while (!calls.isEmpty() && end - nanos.getAsLong() > 0) {
          TimeUnit.NANOSECONDS.timedWait(lock, end - nanos.getAsLong());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

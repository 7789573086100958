package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LeaderTask;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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

  LeaderGate(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Campaigns. Closing the result lets running calls finish within the grace, and resigns. */
  Registration campaign(Coordinator coordinator, String election, Duration grace) {
    synchronized (lock) {
      isDraining = false;
    }
    LeaderTask task = coordinator.lead(election, this::serve);
    return () -> {
      drain(grace);
      task.close();
    };
  }

  @Nullable Object invoke(Method method, ThreadHold.Body body) throws Throwable {
    Call call = enter();
    if (call == null) {
      return Methods.skipped(method);
    }
    try {
      List<@Nullable Object> result = new ArrayList<>(1);
      call.hold.call(() -> result.add(ThreadHold.proceed(call.hold, body)));
      return result.get(0);
    } catch (ThreadHold.MethodFailure e) {
      throw e.unwrap();
    } catch (HoldLostException e) {
      throw ThreadHold.withOwnCause(e);
    } finally {
      leave(call);
    }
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

  private void serve(CoordinatedHold hold) throws InterruptedException {
    synchronized (lock) {
      leadership = hold;
    }
    try {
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

  private void drain(Duration grace) {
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

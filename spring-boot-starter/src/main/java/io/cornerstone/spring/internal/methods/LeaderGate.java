package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.work.RunningWork;
import io.cornerstone.recipes.internal.work.RunningWork.Activity;
import java.lang.reflect.Method;
import java.time.Duration;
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
  private final Client client;
  private final LongSupplier nanos;

  /** The gate has its own, because its interrupt must not stop a job or a handler that calls it. */
  private final RunningWork work;

  @GuardedBy("this")
  private final Set<Call> calls = new HashSet<>();

  @GuardedBy("this")
  private @Nullable CoordinatedHold leadership;

  @GuardedBy("this")
  private boolean isDraining;

  private static final class Call {
    final Thread thread = Thread.currentThread();
    final CoordinatedHold hold;
    final Activity activity;

    Call(CoordinatedHold hold, Activity activity) {
      this.hold = hold;
      this.activity = activity;
    }
  }

  LeaderGate(Client client, LongSupplier nanos) {
    this.client = client;
    this.nanos = nanos;
    this.work = new RunningWork(client);
  }

  synchronized boolean isLeader() {
    return leadership != null && leadership.isHeld() && !isDraining;
  }

  @Nullable Object invoke(
      String election, Method method, CallerTransaction transaction, HeldCall.Body body)
      throws Throwable {
    Call admitted = enter(election);
    if (admitted == null) {
      return Methods.skipped(method);
    }
    HeldCall call = new HeldCall(List.of(election));

    try (Registration _ = admitted.activity.enter()) {
      admitted.hold.call(() -> {
        var _ = admitted.activity.beginRun();
        call.run(
            client,
            admitted.hold,
            () -> {
              transaction.join(call, () -> retain(election, admitted));
              return body.run();
            });
        return true;
      });
    } catch (HoldLostException lost) {
      return call.outcome(lost);
    } finally {
      leave(admitted);
    }
    return call.isStopped()
        ? call.outcomeAfterInterrupt(
            method, new InterruptedException("the coordinator has stopped the work"))
        : call.outcome();
  }

  /**
   * Counts the call once more, so that the instance does not resign before its transaction ends.
   */
  private Runnable retain(String election, Call call) {
    Call rest = new Call(call.hold, work.begin(election));
    synchronized (this) {
      calls.add(rest);
    }
    return () -> leave(rest);
  }

  /** While it drains, the gate admits only calls from within a running one. */
  private synchronized @Nullable Call enter(String election) {
    if (leadership == null || !leadership.isHeld()) {
      return null;
    }
    Thread caller = Thread.currentThread();
    if (isDraining && calls.stream().noneMatch(other -> other.thread.equals(caller))) {
      return null;
    }
    Call call = new Call(leadership, work.begin(election));
    calls.add(call);
    return call;
  }

  private synchronized void leave(Call call) {
    calls.remove(call);
    call.activity.end();
    call.activity.clearInterrupt(); // It was meant for the call, not for the thread's next task.
    notifyAll();
  }

  /** Admits calls until the thread is interrupted. */
  void serve(CoordinatedHold hold, Runnable onOpen) throws InterruptedException {
    synchronized (this) {
      leadership = hold;
    }
    try {
      onOpen.run();
      new CountDownLatch(1).await();
    } finally {
      shut();
    }
  }

  private synchronized void shut() {
    leadership = null;
    work.interruptAll();
    while (!calls.isEmpty()) {
      try {
        wait();
      } catch (InterruptedException expected) {
        // A second request to end, which has to wait for the calls as well.
      }
    }
  }

  /** Admits no further calls, and waits for the running ones. */
  synchronized void drain(Duration grace) {
    long end = nanos.getAsLong() + TimeLimits.nanos(grace);
    try {
      isDraining = true;
      while (!calls.isEmpty() && end - nanos.getAsLong() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - nanos.getAsLong());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

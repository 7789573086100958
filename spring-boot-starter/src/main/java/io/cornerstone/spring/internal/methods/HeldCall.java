package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of an annotated method under a hold, and its outcome. The calls of a thread form a
 * stack. Only the thread that runs the call uses it.
 *
 * <p>A caller repeats a call after {@link HoldLostException}. So once a transaction has committed
 * within the call, the method's own outcome counts, whatever happens to the hold afterwards.
 */
public final class HeldCall {
  private static final Logger LOG = LoggerFactory.getLogger(HeldCall.class);
  private static final ThreadLocal<HeldCall> INNERMOST = new ThreadLocal<>();

  private @Nullable HeldCall outer;
  private @Nullable Hold hold;
  private @Nullable Object result;
  private @Nullable Throwable failure;
  private boolean hasCommitted;
  private boolean isReportedLost;

  /** A method, with the guards that are still to come. */
  interface Body {
    @Nullable Object run() throws Throwable;
  }

  /** The lock or leadership of the innermost call on this thread. */
  public static CoordinatedHold currentHold() {
    for (HeldCall call : running()) {
      if (call.hold instanceof CoordinatedHold coordinated) {
        return coordinated;
      }
    }
    throw new IllegalStateException(
        "this thread is in no method with @UnderLock or @LeaderOnly; a call on this, instead of on the bean, ignores these annotations");
  }

  /** The calls that this thread is in, innermost first. */
  static List<HeldCall> running() {
    List<HeldCall> calls = new ArrayList<>();
    for (HeldCall call = INNERMOST.get(); call != null; call = call.outer) {
      calls.add(call);
    }
    return calls;
  }

  /** Runs the method with the hold in reach, and records what it returns or throws. */
  void run(Hold hold, Body body) {
    this.hold = hold;
    outer = INNERMOST.get();
    INNERMOST.set(this);
    try {
      result = body.run();
    } catch (Throwable e) {
      failure = e;
    } finally {
      if (outer == null) {
        INNERMOST.remove();
      } else {
        INNERMOST.set(outer);
      }
    }
  }

  /** Throws unless a transaction of this call may commit. */
  void requireHeld() {
    Hold own = requireNonNull(hold);
    if (isReportedLost || !own.isHeld()) {
      throw new HoldLostException(
          "the transaction is rolled back, because its hold has ended: " + own.key());
    }
  }

  /** Notes that the call has had an effect, or may have had one. */
  void markCommitted() {
    hasCommitted = true;
  }

  /** Returns or throws what the method did. */
  @Nullable Object outcome() throws Throwable {
    if (failure == null) {
      return result;
    }
    if (hasCommitted && failure instanceof HoldLostException) {
      throw new IllegalStateException(
          "a hold was lost after a transaction of this call had committed, so the call is partly done",
          failure);
    }
    throw failure;
  }

  /** As {@link #outcome()}, when the lock or the leadership has thrown around the method. */
  @Nullable Object outcome(Exception ofHold) throws Throwable {
    if (hasCommitted) {
      LOG.warn("a call has committed, and then its hold ended badly: {}", ofHold.toString());
      return outcome();
    }
    if (ofHold instanceof HoldLostException) {
      isReportedLost = true;
      throw failure == null ? ofHold : ofHold.initCause(failure);
    }
    if (failure != null) {
      failure.addSuppressed(ofHold);
      throw failure;
    }
    throw ofHold;
  }
}

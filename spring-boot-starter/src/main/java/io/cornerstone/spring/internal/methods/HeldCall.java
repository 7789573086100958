package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.spring.internal.transactions.OpenTransactions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/**
 * One call of an annotated method under a hold, and its outcome. The calls of a thread form a
 * stack, whose top is in the {@link WorkContext}.
 *
 * <p>A caller repeats a call after {@link HoldLostException}. So once a transaction has committed
 * within the call, the method's own outcome counts, whatever happens to the hold afterwards.
 */
public final class HeldCall {
  private static final Log LOG = Log.of(HeldCall.class);

  /** The methods by which a holder ends a hold or a delivery. */
  private static final Set<String> ENDINGS =
      Set.of("release", "close", "ack", "nack", "postpone", "fail");

  /** Whether this call has the lock or the leadership with a name. */
  private final Predicate<String> holds;

  private @Nullable HeldCall outer;
  private @Nullable Hold hold;
  private @Nullable Object result;
  private @Nullable Throwable failure;
  private volatile boolean hasCommitted;
  private volatile boolean isReportedLost;
  private boolean hasWorkElsewhere;
  private volatile boolean isGivenUp;
  private volatile @Nullable Execution execution;

  /** A method, with the guards that are still to come. */
  interface Body {
    @Nullable Object run() throws Throwable;
  }

  /** A call under a hold that is neither a lock nor a leadership. */
  HeldCall() {
    this(List.of());
  }

  /** A call under the locks or the leadership with these names. */
  HeldCall(List<String> names) {
    this(names::contains);
  }

  private HeldCall(Predicate<String> holds) {
    this.holds = holds;
  }

  /** A call under a hold that stands for any lock and leadership. */
  static HeldCall standIn() {
    return new HeldCall(name -> true);
  }

  /** The hold of the innermost call on this thread that has this lock or leadership. */
  public static CoordinatedHold currentHold(String name) {
    for (HeldCall call : running()) {
      if (call.holds.test(name) && call.hold instanceof CoordinatedHold coordinated) {
        if (!coordinated.isHeld()) {
          throw new HoldLostException(
              "the hold on " + name + " has ended, or is no longer certain");
        }
        return coordinated;
      }
    }
    throw new IllegalStateException(
        "this thread is in no method with @UnderLock or @LeaderOnly for the name %s; a call on this, instead of on the bean, ignores these annotations; a job or partition has its hold in its parameter, and a unit test can use CurrentHold.set"
            .formatted(Printable.of(name)));
  }

  /** The lock or leadership of the innermost call on this thread. */
  public static CoordinatedHold currentHold() {
    for (HeldCall call : running()) {
      if (call.hold instanceof CoordinatedHold coordinated) {
        return coordinated;
      }
    }
    throw new IllegalStateException(
        "this thread is in no method with @UnderLock or @LeaderOnly, and in no run of a job or partition; a call on this, instead of on the bean, ignores these annotations; a unit test can use CurrentHold.set");
  }

  /** The calls that this thread is in, innermost first. */
  static List<HeldCall> running() {
    List<HeldCall> calls = new ArrayList<>();
    for (HeldCall call = innermost(); call != null; call = call.outer) {
      calls.add(call);
    }
    return calls;
  }

  /**
   * Returns a view of a hold for the method. It notes when the method ends the hold by itself,
   * which the hold does not tell from an uncertain session.
   */
  <T extends Hold> T watch(Class<T> type, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("equals")) {
            return proxy == arguments[0];
          }
          // An acknowledged item never comes again, so a later transaction commits even after a
          // stop. In an open transaction, the acknowledgement is refused and ends nothing.
          if (ENDINGS.contains(method.getName())
              && target.isHeld()
              && (method.getName().equals("ack") ? !isInOpenTransaction() : !isStopped())) {
            isGivenUp = true;
          }
          return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static boolean isInOpenTransaction() {
    return GuardAdvisor.HAS_TRANSACTIONS && OpenTransactions.isOpen();
  }

  /** As {@link #run(Hold, Body)}, for a lock or a leadership. */
  void run(Client client, Hold hold, Body body) {
    run(CoordinatedHold.of(client, watch(Hold.class, hold)), body);
  }

  /** Runs the method with the hold in reach, and records what it returns or throws. */
  void run(Hold hold, Body body) {
    try (Registration _ = begin(hold, innermost()).enter()) {
      result = body.run();
    } catch (Throwable e) {
      failure = e;
    }
  }

  /** Makes a hold the current one of this thread. A late or second close has no effect. */
  public static Registration setCurrent(CoordinatedHold hold) {
    Thread owner = Thread.currentThread();
    HeldCall call = standIn();
    Registration entered = call.begin(hold, innermost()).enter();
    return () -> {
      if (!Thread.currentThread().equals(owner)) {
        throw new IllegalStateException("close this on the thread that called CurrentHold.set");
      }
      if (running().contains(call)) {
        entered.close();
      }
    };
  }

  static @Nullable HeldCall innermost() {
    return WorkContext.current().innermost(HeldCall.class);
  }

  /**
   * Begins this call within another one. Returns the context of this thread with the call in it.
   */
  WorkContext begin(Hold hold, @Nullable HeldCall caller) {
    this.hold = hold;
    execution = Execution.current();
    outer = caller;
    return WorkContext.current().with(this);
  }

  void end(@Nullable Object returned, @Nullable Throwable thrown) {
    result = returned;
    failure = thrown;
  }

  boolean isStopped() {
    Execution run = execution;
    return run != null && run.isStopped();
  }

  /**
   * Throws unless a transaction of this call may commit; see {@link Execution#requireMayCommit}.
   */
  void requireMayCommit(boolean isCleanUp) {
    Hold own = requireNonNull(hold);
    Execution run = execution;
    // The transaction of a caller outlasts the method, and so the watchdog of the hold.
    if (isReportedLost || (!own.isHeld() && !isGivenUp)) {
      throw new HoldLostException(
          "the transaction is rolled back, because its hold has ended: " + own.key());
    } else if (run != null && !isGivenUp) {
      run.requireMayCommit(isCleanUp, own.key());
    }
  }

  /** Notes that the call has had an effect, or may have had one. */
  void markCommitted() {
    hasCommitted = true;
  }

  /** Notes that the call has work on other threads, whose commits are not seen here. */
  void markWorkElsewhere() {
    hasWorkElsewhere = true;
  }

  /** Returns or throws what the method did. */
  @Nullable Object outcome() throws Throwable {
    if (failure == null) {
      return result;
    }
    if ((hasCommitted || hasWorkElsewhere) && failure instanceof HoldLostException) {
      throw partlyDone(failure);
    }
    throw failure;
  }

  /** As {@link #outcome()}, when the lock or the leadership has thrown around the method. */
  @Nullable Object outcome(Exception ofHold) throws Throwable {
    if (hasWorkElsewhere && ofHold instanceof HoldLostException) {
      throw partlyDone(failure == null ? ofHold : ofHold.initCause(failure));
    }
    if (hasCommitted) {
      LOG.warn("a call has committed, and then its hold ended badly: {}", ofHold.toString());
      return outcome();
    }
    if (ofHold instanceof HoldLostException) {
      isReportedLost = true;
      throw failure == null ? ofHold : ofHold.initCause(failure);
    }
    if (ofHold instanceof HoldTimeoutException && !(failure instanceof HoldLostException)) {
      throw failure == null ? ofHold : ofHold.initCause(failure);
    }
    if (failure != null) {
      failure.addSuppressed(ofHold);
      throw failure;
    }
    throw ofHold;
  }

  /** As {@link #outcome(Exception)}, but throws no checked exception that a method lacks. */
  @Nullable Object outcomeAfterInterrupt(Method method, InterruptedException interrupt)
      throws Throwable {
    try {
      return outcome(interrupt);
    } catch (InterruptedException e) {
      if (ReflectionUtils.declaresException(method, InterruptedException.class)) {
        throw e;
      }
      throw new CancellationException(method.getName() + " was interrupted").initCause(e);
    }
  }

  private static IllegalStateException partlyDone(Throwable loss) {
    return new IllegalStateException(
        "a hold was lost, and the call may be partly done; check its effects before repeating it",
        loss);
  }
}

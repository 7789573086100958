package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.client.internal.stm.BodyStages;
import io.cornerstone.client.internal.stm.Mailbox;
import io.cornerstone.client.internal.stm.StmAccess;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.WaiterFuture;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.Nullable;

/**
 * One run of the body of a call, in which other calls can be nested.
 *
 * <p>It has a {@link WriteBuffer} of its own in each transaction around it, also in those of other
 * clients. So if this body fails or runs again, the writes of all calls inside it are dropped.
 */
final class OpenBody implements StmAccess.Body {
  /** These types run callbacks on a thread that may be in the middle of a body. */
  private static final List<Class<?>> DISPATCHERS =
      List.of(Environment.class, Mailbox.class, WaiterFuture.class);

  private static final ThreadLocal<@Nullable Entry> INNERMOST = new ThreadLocal<>();

  private record Entry(OpenBody body, Class<?> caller) {}

  private final Map<Executor, Attempt> attempts = new LinkedHashMap<>(); // One for each client.
  private final Executor client;
  private final Object mergeLock; // Shared by all bodies inside an outermost one.
  private volatile boolean hasEnded;

  private OpenBody(@Nullable OpenBody outer, Executor client) {
    this.client = client;
    this.mergeLock = outer == null ? new Object() : outer.mergeLock;
    if (outer != null) {
      outer.attempts.forEach((owner, attempt) -> attempts.put(owner, attempt.nested()));
    }
  }

  /** A body that works in the outer transaction of this client. */
  static OpenBody joining(OpenBody outer, Executor client) {
    return new OpenBody(outer, client);
  }

  /** A body with a transaction of its own, which hides an outer one of the same client. */
  static OpenBody owning(@Nullable OpenBody outer, Attempt own) {
    OpenBody body = new OpenBody(outer, own.terms().client());
    body.attempts.put(body.client, own);
    return body;
  }

  /**
   * Returns the body that has called the current code; null if there is none.
   *
   * <p>The thread alone does not tell. A body that joins a future on a {@code ForkJoinPool} can run
   * an unrelated task, and a direct executor runs callbacks at any point. If such code joined the
   * transaction, its call would return, and a conflict of the body would then drop its writes. The
   * stack shows whether a dispatcher lies between the body and this call.
   */
  static @Nullable OpenBody ofCaller() {
    Entry entry = INNERMOST.get();
    if (entry == null) {
      return null;
    }
    boolean isDispatched =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames ->
                frames
                    .map(StackWalker.StackFrame::getDeclaringClass)
                    .takeWhile(type -> !entry.caller.isAssignableFrom(type))
                    .anyMatch(OpenBody::isDispatcher));
    return isDispatched ? null : entry.body;
  }

  private static boolean isDispatcher(Class<?> type) {
    return isTaskOfJdk(type)
        || DISPATCHERS.stream().anyMatch(dispatcher -> dispatcher.isAssignableFrom(type));
  }

  /**
   * Every task of a pool passes a frame of such a class. A frame of the user's subclass shows
   * nothing, since the code of the body itself may be written there.
   */
  private static boolean isTaskOfJdk(Class<?> type) {
    return ForkJoinTask.class.isAssignableFrom(type)
        && type.getModule().equals(ForkJoinTask.class.getModule());
  }

  /** The attempt that the body itself uses. */
  Attempt attempt() {
    return requireNonNull(attempts.get(client));
  }

  @Nullable Attempt attemptOf(Executor owner) {
    return attempts.get(owner);
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** A suspending body has no stages to check: it ends with its child coroutines. */
  @Override
  public Transaction transaction() {
    return new AsyncTransaction(attempt(), new BodyStages(attempt().mailbox(), () -> {}));
  }

  @Override
  public Registration enter(Class<?> caller) {
    Entry before = INNERMOST.get();
    INNERMOST.set(new Entry(this, caller));
    return () -> INNERMOST.set(before);
  }

  @Override
  public void end() {
    hasEnded = true;
    attempts.values().forEach(attempt -> attempt.writes().close());
  }

  @Override
  public boolean isStale() {
    return attempts.values().stream().anyMatch(attempt -> attempt.writes().isStale());
  }

  @Override
  public boolean merge() {
    synchronized (mergeLock) {
      if (isStale()) {
        return false;
      }
      attempts.values().forEach(attempt -> attempt.writes().merge());
      return true;
    }
  }
}

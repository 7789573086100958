package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.context.LogContext;
import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;

/**
 * A copy of the application's thread-local state, for a method that runs on another thread: the
 * MDC, the user of Spring Security, and all that is registered with Micrometer's context
 * propagation, which includes the trace. Each library has a class of its own, which is loaded only
 * if the library is there.
 *
 * <p>Threads are pooled. So entering also clears what the copy lacks, and leaving removes what the
 * work has set.
 */
public final class CallerContext implements Coroutines.Carrier {
  private static final boolean HAS_PROPAGATION =
      has("io.micrometer.context.ContextSnapshotFactory");
  private static final boolean HAS_SECURITY =
      has("org.springframework.security.core.context.SecurityContextHolder");

  private static final Coroutines.Carrier NOTHING = () -> () -> {};

  private final List<Coroutines.Carrier> parts;

  private CallerContext(Coroutines.Carrier... parts) {
    this.parts = List.of(parts);
  }

  private static boolean has(String className) {
    return ClassUtils.isPresent(className, CallerContext.class.getClassLoader());
  }

  /**
   * @param reactorContext of a subscriber, whose values replace those of the thread
   */
  static CallerContext ofThisThread(Object... reactorContext) {
    Coroutines.Carrier propagated = HAS_PROPAGATION ? Propagated.capture(reactorContext) : NOTHING;
    Coroutines.Carrier ofSubscriber = reactorContext.length == 0 ? NOTHING : propagated;
    return new CallerContext(
        LogContext.ofThisThread()::enter,
        propagated,
        HAS_SECURITY ? User.capture(ofSubscriber) : NOTHING);
  }

  /** Leaves the MDC alone, which the coordinator restores after it has logged a failure. */
  static CallerContext ofThisWorker() {
    return new CallerContext(
        HAS_PROPAGATION ? Propagated.capture() : NOTHING,
        HAS_SECURITY ? User.capture(NOTHING) : NOTHING);
  }

  /**
   * The state of work that has no caller. It keeps the MDC, which names the work, and a user that
   * the whole JVM shares.
   */
  public static CallerContext ofNoCaller() {
    return new CallerContext(
        HAS_PROPAGATION ? Propagated.none() : NOTHING,
        LogContext.ofThisThread()::enter, // The MDC can be registered with Micrometer too.
        HAS_SECURITY ? User.capture(NOTHING) : NOTHING);
  }

  @Override
  public Registration enter() {
    Deque<Registration> entered = new ArrayDeque<>();
    Registration leave = () -> entered.forEach(Registration::close);
    try {
      parts.forEach(part -> entered.push(part.enter()));
    } catch (RuntimeException | Error e) {
      leave.close();
      throw e;
    }
    return leave;
  }

  private static final class Propagated {
    private static final ContextSnapshotFactory SNAPSHOTS =
        ContextSnapshotFactory.builder().clearMissing(true).build();
    private static final ContextSnapshot EMPTY = SNAPSHOTS.captureFrom();

    static Coroutines.Carrier none() {
      return () -> EMPTY.setThreadLocals()::close;
    }

    static Coroutines.Carrier capture(Object... reactorContext) {
      ContextSnapshot snapshot = SNAPSHOTS.captureAll(reactorContext);
      return () -> snapshot.setThreadLocals()::close;
    }
  }

  /**
   * A {@link SecurityContext} is mutable, and Micrometer would share the caller's. So this comes
   * last, and gives each thread a new one with the user at the time of the call.
   */
  private static final class User {
    /**
     * @param ofSubscriber can have another user than the thread
     */
    static Coroutines.Carrier capture(Coroutines.Carrier ofSubscriber) {
      Authentication user;
      try (Registration _ = ofSubscriber.enter()) {
        user = SecurityContextHolder.getContext().getAuthentication();
      }
      clearIfEmpty();
      return () -> {
        SecurityContext before = SecurityContextHolder.getContext();
        SecurityContext copy = SecurityContextHolder.createEmptyContext();
        copy.setAuthentication(user);
        SecurityContextHolder.setContext(copy);
        clearIfEmpty();
        return () -> {
          SecurityContextHolder.setContext(before);
          clearIfEmpty();
        };
      };
    }

    /** Each read creates a context. Later threads could inherit that one, and share their users. */
    private static void clearIfEmpty() {
      if (SecurityContextHolder.getContext().getAuthentication() == null) {
        SecurityContextHolder.clearContext();
      }
    }
  }
}

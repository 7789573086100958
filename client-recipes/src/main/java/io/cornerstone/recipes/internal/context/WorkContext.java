package io.cornerstone.recipes.internal.context;

import static java.util.Objects.requireNonNullElse;

import io.cornerstone.client.Registration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Says which work a thread is in: a list of parts, from the innermost to the outermost. A part is
 * any object that some work wants to find again, such as an {@link Execution}, the watchdog of a
 * hold, or the call of an annotated method.
 *
 * <p>A context is immutable, so work that moves to another thread takes its context along and
 * enters it there.
 */
public final class WorkContext {
  private static final ThreadLocal<WorkContext> CURRENT = new ThreadLocal<>();
  private static final BooleanSupplier NEVER = () -> false;

  /** The context of a thread that is in no work. */
  public static final WorkContext EMPTY = new WorkContext(new Object(), NEVER, null);

  private final Object part;
  private final BooleanSupplier hasEnded;
  private final @Nullable WorkContext outer;

  private WorkContext(Object part, BooleanSupplier hasEnded, @Nullable WorkContext outer) {
    this.part = part;
    this.hasEnded = hasEnded;
    this.outer = outer;
  }

  public static WorkContext current() {
    return requireNonNullElse(CURRENT.get(), EMPTY);
  }

  /** Returns this context with a new innermost part. */
  public WorkContext with(Object innermost) {
    return with(innermost, NEVER);
  }

  /** As {@link #with(Object)}, for a part that can end while a thread still has the context. */
  public WorkContext with(Object innermost, BooleanSupplier hasEnded) {
    return new WorkContext(innermost, hasEnded, this);
  }

  /** Makes this the context of the calling thread, until that thread closes the result. */
  public Registration enter() {
    WorkContext before = CURRENT.get();
    CURRENT.set(this);
    return before == null ? CURRENT::remove : () -> CURRENT.set(before);
  }

  /** The parts of a type that have not ended, innermost first. */
  public <T> List<T> all(Class<T> type) {
    List<T> found = new ArrayList<>();
    for (WorkContext each = this; each != null; each = each.outer) {
      if (type.isInstance(each.part) && !each.hasEnded.getAsBoolean()) {
        found.add(type.cast(each.part));
      }
    }
    return found;
  }

  /** The first of {@link #all}, or null. */
  public <T> @Nullable T innermost(Class<T> type) {
    List<T> found = all(type);
    return found.isEmpty() ? null : found.get(0);
  }
}

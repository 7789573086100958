package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.HoldLostException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hold of the innermost annotated method on each thread. */
public final class ThreadHold {
  private static final ThreadLocal<CoordinatedHold> CURRENT = new ThreadLocal<>();

  /** Carries any failure of a method through calls that throw checked exceptions of their own. */
  static final class MethodFailure extends Exception {
    private static final long serialVersionUID = 1;

    private MethodFailure(Throwable cause) {
      super(cause);
    }

    Throwable unwrap() {
      Throwable cause = requireNonNull(getCause());
      Stream.of(getSuppressed()).forEach(cause::addSuppressed);
      return cause;
    }
  }

  /** A method, with the guards that are still to come. */
  interface Body {
    @Nullable Object run() throws Throwable;
  }

  private ThreadHold() {}

  public static CoordinatedHold get() {
    CoordinatedHold hold = CURRENT.get();
    if (hold == null) {
      throw new IllegalStateException(
          "this thread is in no method with @UnderLock or @LeaderOnly; a call on this, instead of on the bean, ignores these annotations");
    }
    return hold;
  }

  /** Gives a loss the method's own exception as its cause. A cause cannot be replaced in place. */
  static HoldLostException withOwnCause(HoldLostException lost) {
    if (!(lost.getCause() instanceof MethodFailure failure)) {
      return lost;
    }
    HoldLostException copy = new HoldLostException(requireNonNull(lost.getMessage()));
    copy.initCause(failure.unwrap());
    copy.setStackTrace(lost.getStackTrace());
    Stream.of(lost.getSuppressed()).forEach(copy::addSuppressed);
    return copy;
  }

  /** Runs the method with the hold in reach. */
  static @Nullable Object proceed(CoordinatedHold hold, Body body) throws MethodFailure {
    CoordinatedHold outer = CURRENT.get();
    CURRENT.set(hold);
    try {
      return body.run();
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable checked) {
      throw new MethodFailure(checked);
    } finally {
      if (outer == null) {
        CURRENT.remove();
      } else {
        CURRENT.set(outer);
      }
    }
  }
}

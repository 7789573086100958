package io.cornerstone.client.internal.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.Transaction;
import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * Lets the suspending calls of the Kotlin module nest by the rules of {@link Stm#call}. {@link Stm}
 * registers the implementation when it is initialized.
 */
public abstract class StmAccess {
  private static volatile @Nullable StmAccess instance;

  /** One call, and its place among the bodies around it. */
  public interface Call {
    /** Whether the call is part of an outer transaction. Otherwise it must run one of its own. */
    boolean joins();

    /** Begins a run of the body in the outer transaction. Throws if all attempts are used. */
    Body beginInOuter();

    /** Begins a run of the body in the call's own transaction, which {@link Stm#run} has made. */
    Body begin(Transaction own);

    /** Reports that the call's own transaction has been committed. */
    void committed();
  }

  /** One run of a body. */
  public interface Body {
    /** The transaction that a suspending body uses. */
    Transaction transaction();

    /**
     * Nests the calls of this thread in the body until the result is closed.
     *
     * @param caller the type whose method calls the code of the body
     */
    Registration enter(Class<?> caller);

    /** Refuses further reads and writes. */
    void end();

    /** Whether a sibling has changed what this joined body has read, so that it must run again. */
    boolean isStale();

    /** Passes the writes to the outer bodies, unless this one is stale. Returns whether it has. */
    boolean merge();
  }

  /** Called once, by {@link Stm}. */
  public static void register(StmAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link Stm} has not been used yet. */
  public static StmAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(Stm.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("Stm is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /**
   * Begins a call inside a body; for null, inside the body that the calling thread runs, if any.
   */
  public abstract Call beginCall(Stm stm, @Nullable Body outer);
}

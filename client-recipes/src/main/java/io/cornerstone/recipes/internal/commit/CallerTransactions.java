package io.cornerstone.recipes.internal.commit;

import io.cornerstone.internal.text.Printable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ties the writes and locks of a coordinator to the database transactions of their callers. It is
 * an attachment of the coordinator's sessions; the Spring Boot starter supplies the transactions.
 */
public final class CallerTransactions {
  private volatile @Nullable Framework framework;

  /** Knows the transaction of the calling thread. */
  public interface Framework {
    /** Whether there is an actual transaction that can write, and is not committing yet. */
    boolean isOpen();

    /** Empty unless the transaction is open, and locks are to last until its end. */
    Optional<LockScope> lockScope();

    /** Sends the write after the commit, or at once if there is no transaction. */
    void sendAfterCommit(DeferredWrite write);

    /** Told of each write that does not wait for the commit. Does not block. */
    void onImmediateWrite(Recipe recipe, String name);
  }

  /** The recipes whose writes start work elsewhere. */
  public enum Recipe {
    QUEUE("queue", "putAfterCommit"),
    TOPIC("topic", "publishAfterCommit"),
    TIMERS("timers", "setAfterCommit or cancelAfterCommit");

    private final String noun;
    private final String deferredMethods;

    Recipe(String noun, String deferredMethods) {
      this.noun = noun;
      this.deferredMethods = deferredMethods;
    }

    public String title(String name) {
      return "the " + noun + " " + name;
    }

    public String deferredMethods() {
      return deferredMethods;
    }
  }

  public void bind(Framework framework) {
    this.framework = framework;
  }

  /** See {@link Framework#isOpen}. False if this coordinator cannot see transactions. */
  public boolean isOpen() {
    Framework bound = framework;
    return bound != null && bound.isOpen();
  }

  public Optional<LockScope> lockScope() {
    Framework bound = framework;
    return bound == null ? Optional.empty() : bound.lockScope();
  }

  public void sendAfterCommit(DeferredWrite write) {
    Framework bound = framework;
    if (bound == null) {
      throw new IllegalStateException(
          "this coordinator cannot see transactions; make it a bean of an application with"
              + " cornerstone-spring-boot-starter, or write to "
              + Printable.of(write.target())
              + " yourself after the commit");
    }
    bound.sendAfterCommit(write);
  }

  public void onImmediateWrite(Recipe recipe, String name) {
    Framework bound = framework;
    if (bound != null) {
      bound.onImmediateWrite(recipe, name);
    }
  }
}

package io.cornerstone.spring.internal.transactions;

import io.cornerstone.recipes.internal.commit.LockScope;
import io.cornerstone.spring.LockTimeoutException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The locks of {@code run}, {@code call} and {@code runIfFree} that one transaction keeps. Spring
 * suspends and resumes them with it.
 */
final class TransactionLocks implements CommitGuard.Subject {
  /** Stands for the open transaction of whichever thread uses it. */
  static final LockScope SCOPE = new Scope();

  /** The default of {@link io.cornerstone.spring.UnderLock#timeout}. */
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(10);

  /**
   * Only the transaction's thread uses it, until Spring hands the end of the transaction to JTA.
   */
  private final Map<Object, LockScope.Kept> locks = new LinkedHashMap<>();

  private TransactionLocks() {}

  private static TransactionLocks ofThisTransaction() {
    for (TransactionSynchronization each :
        TransactionSynchronizationManager.getSynchronizations()) {
      if (each instanceof CommitGuard guard && guard.subject() instanceof TransactionLocks known) {
        return known;
      }
    }
    TransactionLocks first = new TransactionLocks();
    CommitGuard.register(first);
    return first;
  }

  @Override
  public void requireMayCommit() {
    locks.values().forEach(LockScope.Kept::requireHeld);
  }

  /** The calls have returned, and have cleared their interrupts. */
  @Override
  public boolean isStopped() {
    return false;
  }

  @Override
  public void onEnd(boolean mayHaveCommitted) {
    locks.values().forEach(LockScope.Kept::release);
    locks.clear();
  }

  /** After the {@link PendingWrites}, and before the listeners, which need no lock any longer. */
  @Override
  public int order() {
    return Ordered.HIGHEST_PRECEDENCE + 1;
  }

  private static final class Scope implements LockScope {
    @Override
    public Duration waitLimit() {
      return WAIT_LIMIT;
    }

    @Override
    public RuntimeException late(TimeoutException timeout) {
      return new LockTimeoutException(timeout);
    }

    @Override
    public void keep(Object identity, Supplier<Kept> keep) {
      ofThisTransaction().locks.computeIfAbsent(identity, absent -> keep.get());
    }
  }
}

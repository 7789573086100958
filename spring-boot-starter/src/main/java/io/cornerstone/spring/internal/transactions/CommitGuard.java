package io.cornerstone.spring.internal.transactions;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Refuses the commit of one transaction after its work has been stopped or has lost a hold. */
public final class CommitGuard implements TransactionSynchronization {
  private final Subject subject;
  private boolean hasTakenInterrupt;
  private volatile boolean hasAllowedCommit;

  /** The work under a hold that takes part in the transaction. */
  public interface Subject {
    /** Throws unless the transaction may commit. */
    void requireMayCommit();

    /** Whether a stop of the work has interrupted its thread. */
    boolean isStopped();

    /** Reports the end of the transaction. JTA can do that on another thread. */
    void onEnd(boolean mayHaveCommitted);

    /** The place among the callbacks of the transaction. */
    default int order() {
      return LOWEST_PRECEDENCE;
    }
  }

  private CommitGuard(Subject subject) {
    this.subject = subject;
  }

  /** Guards the transaction of this thread, which must have a synchronization. */
  public static void register(Subject subject) {
    TransactionSynchronizationManager.registerSynchronization(new CommitGuard(subject));
  }

  Subject subject() {
    return subject;
  }

  @Override
  public int getOrder() {
    return subject.order();
  }

  @Override
  public void beforeCommit(boolean readOnly) {
    hasAllowedCommit = false; // The second check can refuse what the first has allowed.
    subject.requireMayCommit();
    hasAllowedCommit = true;
  }

  /** On a virtual thread, the interrupt of the stop would close the socket of the rollback. */
  @Override
  public void beforeCompletion() {
    hasTakenInterrupt = subject.isStopped() && Thread.interrupted();
  }

  @Override
  public void afterCompletion(int status) {
    if (hasTakenInterrupt) {
      Thread.currentThread().interrupt();
    }
    // A rollback that has failed is unknown to Spring too, but has committed nothing.
    subject.onEnd(status == STATUS_COMMITTED || (status == STATUS_UNKNOWN && hasAllowedCommit));
  }
}

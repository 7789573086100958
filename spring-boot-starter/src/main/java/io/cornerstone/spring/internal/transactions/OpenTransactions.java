package io.cornerstone.spring.internal.transactions;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Tells whether a thread's transaction is open: actual, writable and not committing yet.
 *
 * <p>Spring still shows a transaction as active in {@code afterCommit}, and to a transactional
 * method that a listener calls after the commit. Only its manager reports that it is ending.
 */
public final class OpenTransactions {
  /** The transactions that a thread has begun, innermost last. Unset while there is none. */
  private static final ThreadLocal<@Nullable List<Begun>> BEGUN = new ThreadLocal<>();

  private static final class Begun {
    final TransactionExecution transaction;
    boolean isEnding;

    Begun(TransactionExecution transaction) {
      this.transaction = transaction;
    }
  }

  private OpenTransactions() {}

  /** Whether the transaction of the calling thread is open. */
  public static boolean isOpen() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.isActualTransactionActive()
        && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
        && !isEnding();
  }

  private static boolean isEnding() {
    for (Begun each : begun().reversed()) {
      if (!each.transaction.isCompleted()) { // Another listener can keep the end from ours.
        return each.isEnding;
      }
    }
    return StackWalker.getInstance().walk(frames -> frames.anyMatch(OpenTransactions::followsEnd));
  }

  /** A manager that is no bean reports nothing, so only the stack shows the end. */
  private static boolean followsEnd(StackWalker.StackFrame frame) {
    return frame.getClassName().equals(TransactionSynchronizationUtils.class.getName())
        && (frame.getMethodName().equals("invokeAfterCommit")
            || frame.getMethodName().equals("invokeAfterCompletion"));
  }

  private static List<Begun> begun() {
    List<Begun> known = BEGUN.get();
    return known == null ? new ArrayList<>() : known;
  }

  /** Follows the transactions of one manager. A savepoint is no transaction of its own. */
  static final class Listener implements TransactionExecutionListener {
    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null && transaction.isNewTransaction() && !transaction.isNested()) {
        List<Begun> all = begun();
        all.add(new Begun(transaction));
        BEGUN.set(all);
      }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
      noteEnding(transaction);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
      noteEnding(transaction);
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
      forget(transaction);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
      forget(transaction);
    }

    private static void noteEnding(TransactionExecution transaction) {
      for (Begun each : begun()) {
        each.isEnding |= each.transaction.equals(transaction);
      }
    }

    private static void forget(TransactionExecution transaction) {
      List<Begun> all = begun();
      all.removeIf(each -> each.transaction.equals(transaction) || each.transaction.isCompleted());
      if (all.isEmpty()) {
        BEGUN.remove();
      }
    }
  }
}

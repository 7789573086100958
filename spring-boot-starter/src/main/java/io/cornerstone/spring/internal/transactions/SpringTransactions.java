package io.cornerstone.spring.internal.transactions;

import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.commit.CallerTransactions;
import io.cornerstone.recipes.internal.commit.DeferredWrite;
import io.cornerstone.recipes.internal.commit.LockScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transactions of an application, as its coordinators see them. Needs spring-tx. */
final class SpringTransactions implements CallerTransactions.Framework {
  private final EarlyWriteWarnings warnings = new EarlyWriteWarnings();
  private volatile boolean hasReactiveManager;
  private volatile boolean keepsLocks;

  void setKeepsLocks(boolean keepsLocks) {
    this.keepsLocks = keepsLocks;
  }

  void adoptIfManager(Object bean) {
    if (bean instanceof ReactiveTransactionManager) {
      hasReactiveManager = true;
    } else if (bean instanceof ConfigurableTransactionManager manager) {
      List<TransactionExecutionListener> listeners =
          new ArrayList<>(manager.getTransactionExecutionListeners());
      listeners.add(new PendingWrites.CommitListener());
      listeners.add(new OpenTransactions.Listener());
      manager.setTransactionExecutionListeners(listeners);
    }
  }

  @Override
  public boolean isOpen() {
    return OpenTransactions.isOpen();
  }

  @Override
  public Optional<LockScope> lockScope() {
    return keepsLocks && isOpen() ? Optional.of(TransactionLocks.SCOPE) : Optional.empty();
  }

  @Override
  public void sendAfterCommit(DeferredWrite write) {
    if (takesCallbacks()) {
      PendingWrites.ofThisTransaction().add(write);
    } else if (TransactionSynchronizationManager.isActualTransactionActive()) {
      write.sendOrBuffer();
    } else if (isOpenWithoutSynchronization()) {
      throw new IllegalStateException(
          "the transaction of this thread does not report its commit, as is the default for JMS,"
              + " RabbitMQ, Kafka and Pulsar; call setTransactionSynchronization("
              + "SYNCHRONIZATION_ALWAYS) on its transaction manager, or write to "
              + Printable.of(write.target())
              + " with a plain call after the transaction");
    } else if (hasReactiveManager) {
      throw new IllegalStateException(
          "this thread has no transaction, and a reactive one would be invisible here; write to "
              + Printable.of(write.target())
              + " with a plain call, after the transactional publisher or function has completed");
    } else {
      write.sendNow();
    }
  }

  @Override
  public void onImmediateWrite(CallerTransactions.Recipe recipe, String name) {
    if (takesCallbacks() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      warnings.note(recipe, name);
    }
  }

  /** False in {@code afterCompletion}, where the listeners of the phase AFTER_COMMIT run. */
  private static boolean takesCallbacks() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.isActualTransactionActive();
  }

  /**
   * Such a transaction shows only in the resource that its manager has bound to the thread. A scope
   * of {@code SUPPORTS} marks its resources in the same way, but has a synchronization or a name.
   */
  private static boolean isOpenWithoutSynchronization() {
    return !TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.getCurrentTransactionName() == null
        && TransactionSynchronizationManager.getResourceMap().values().stream()
            .anyMatch(bound ->
                bound instanceof ResourceHolderSupport holder
                    && holder.isSynchronizedWithTransaction());
  }
}

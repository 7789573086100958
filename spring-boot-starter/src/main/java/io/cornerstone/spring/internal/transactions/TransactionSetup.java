package io.cornerstone.spring.internal.transactions;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.commit.CallerTransactions;
import io.cornerstone.recipes.internal.commit.CommitSender;
import io.cornerstone.recipes.internal.commit.DeferredWrite;
import io.cornerstone.recipes.internal.commit.LockScope;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import io.cornerstone.spring.internal.CornerstoneProperties;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/** Lets each coordinator bean see Spring's transactions, also one of the application. */
public final class TransactionSetup implements BeanPostProcessor, PriorityOrdered {
  /** Null without spring-tx. */
  private final @Nullable SpringTransactions transactions =
      ClassUtils.isPresent(
              "org.springframework.transaction.ConfigurableTransactionManager",
              TransactionSetup.class.getClassLoader())
          ? new SpringTransactions()
          : null;

  private final Supplier<CornerstoneProperties> properties;

  /**
   * @param properties is asked late, since a post-processor must not create other beans
   */
  public TransactionSetup(Supplier<CornerstoneProperties> properties) {
    this.properties = properties;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof Coordinator coordinator) {
      SessionKeeper sessions = coordinator.sessions();
      if (sessions != null) { // A mock has none.
        SessionAccess.get()
            .attachment(sessions, CommitSender.class, () -> new CommitSender(sessions.client()))
            .setBufferSize(properties.get().afterCommitBuffer());
        if (transactions != null) {
          transactions.setKeepsLocks(properties.get().holdUntilCommit());
        }
        SessionAccess.get()
            .attachment(sessions, CallerTransactions.class, CallerTransactions::new)
            .bind(transactions == null ? new NoTransactions() : transactions);
      }
    } else if (transactions != null) {
      transactions.adoptIfManager(bean);
    }
    return bean;
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  private static final class NoTransactions implements CallerTransactions.Framework {
    @Override
    public boolean isOpen() {
      return false;
    }

    @Override
    public Optional<LockScope> lockScope() {
      return Optional.empty();
    }

    @Override
    public void sendAfterCommit(DeferredWrite write) {
      write.sendNow();
    }

    @Override
    public void onImmediateWrite(CallerTransactions.Recipe recipe, String name) {}
  }
}

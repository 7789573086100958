package io.cornerstone.spring.internal.methods;

import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.spring.internal.transactions.CommitGuard;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Ties Spring's transactions to the holds of annotated methods. Needs spring-tx. */
final class Transactions {
  private static final Set<Integer> NOT_JOINING =
      Set.of(
          TransactionDefinition.PROPAGATION_REQUIRES_NEW,
          TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
          TransactionDefinition.PROPAGATION_NEVER);

  private Transactions() {}

  static CallerTransaction ofCaller(Method method, Class<?> targetClass) {
    TransactionAttribute own =
        new AnnotationTransactionAttributeSource(false)
            .getTransactionAttribute(method, targetClass);
    return own != null && NOT_JOINING.contains(own.getPropagationBehavior())
        ? CallerTransaction.NONE
        : Transactions::join;
  }

  /** With a blocking manager, Spring commits before the body of a suspend method begins. */
  static void requireReactive(Method method, Class<?> targetClass, ListableBeanFactory beans) {
    TransactionAttribute own =
        new AnnotationTransactionAttributeSource(false)
            .getTransactionAttribute(method, targetClass);
    if (own == null) {
      return;
    }
    String manager = own.getQualifier();
    if (manager != null && beans.containsBean(manager)
        ? beans.isTypeMatch(manager, PlatformTransactionManager.class)
        : !hasReactiveManager(beans)
            && beans.getBeanNamesForType(PlatformTransactionManager.class, true, false).length
                > 0) {
      throw new SetupException(
          "The suspend method %s would run outside its transaction, because JDBC and JPA bind a transaction to a thread."
              .formatted(ClassUtils.getQualifiedMethodName(method)),
          "Move @Transactional to a method without suspend in another bean, and call that one. Or remove suspend.");
    }
  }

  static boolean hasReactiveManager(ListableBeanFactory beans) {
    return beans.getBeanNamesForType(ReactiveTransactionManager.class, true, false).length > 0;
  }

  private static void join(HeldCall call, Supplier<Runnable> retain) {
    if (TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.isActualTransactionActive()) {
      CommitGuard.register(new Guarded(call, false, retain.get()));
    }
  }

  /** Whether the subscriber of a publisher is in a reactive transaction. */
  static boolean isReactiveActive(Function<Class<?>, Optional<Object>> subscriberContext) {
    return subscriberContext.apply(TransactionContext.class).orElse(null)
            instanceof TransactionContext context
        && context.isActualTransactionActive();
  }

  /** One call of an annotated method in one transaction. */
  private record Guarded(HeldCall call, boolean isCleanUp, Runnable atEnd)
      implements CommitGuard.Subject {
    @Override
    public void requireMayCommit() {
      call.requireMayCommit(isCleanUp);
    }

    @Override
    public boolean isStopped() {
      return call.isStopped();
    }

    @Override
    public void onEnd(boolean mayHaveCommitted) {
      if (mayHaveCommitted) {
        call.markCommitted();
      }
      atEnd.run();
    }
  }

  /** Guards the transactions that begin within annotated methods. Others it leaves alone. */
  private static final class Listener implements TransactionExecutionListener {
    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null && isOutermost(transaction) && !transaction.isReadOnly()) {
        List<HeldCall> calls = HeldCall.running();
        Collections.reverse(calls); // The outermost call that was stopped knows the reason.
        for (HeldCall call : calls) {
          CommitGuard.register(new Guarded(call, call.isStopped(), () -> {}));
        }
      }
    }

    /** Checks again, since the application's own callbacks before the commit can take long. */
    @Override
    public void beforeCommit(TransactionExecution transaction) {
      if (isOutermost(transaction)) {
        for (var each : TransactionSynchronizationManager.getSynchronizations()) {
          if (each instanceof CommitGuard guard) {
            guard.beforeCommit(false);
          }
        }
      }
    }

    private static boolean isOutermost(TransactionExecution transaction) {
      return transaction.isNewTransaction()
          && !transaction.isNested()
          && TransactionSynchronizationManager.isSynchronizationActive();
    }
  }

  /** Boot adds listener beans only to the transaction managers that it creates itself. */
  static final class ListenerInstaller implements BeanPostProcessor, PriorityOrdered {
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
      if (bean instanceof PlatformTransactionManager
          && bean instanceof ConfigurableTransactionManager manager) {
        List<TransactionExecutionListener> listeners =
            new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.add(new Listener());
        manager.setTransactionExecutionListeners(listeners);
      }
      return bean;
    }

    @Override
    public int getOrder() {
      return LOWEST_PRECEDENCE;
    }
  }
}

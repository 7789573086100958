package io.cornerstone.spring.internal.transactions;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.commit.CallerTransactions.Recipe;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns once for each queue, topic and set of timers that gets a write inside a transaction.
 *
 * <p>A transaction still looks active in {@code afterCommit}, where a write is correct. So the
 * warning waits for the end of the transaction, and comes only if the write preceded that end.
 */
final class EarlyWriteWarnings {
  private static final Log LOG = Log.of(EarlyWriteWarnings.class);

  /** Names can be made from data. Further ones get no warning. */
  private static final int TARGETS_MAX = 1_000;

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /** Needs an open transaction on this thread. */
  void note(Recipe recipe, String name) {
    String target = recipe.title(name);
    if (warned.size() < TARGETS_MAX && !warned.contains(target)) {
      TransactionSynchronizationManager.registerSynchronization(
          new Warning(warned, target, recipe.deferredMethods()));
    }
  }

  /** Spring keeps only one of equal synchronizations. */
  private record Warning(Set<String> warned, String target, String remedy)
      implements TransactionSynchronization {
    @Override
    public void afterCommit() {
      warn();
    }

    @Override
    public void afterCompletion(int status) {
      if (status != STATUS_COMMITTED) {
        warn();
      }
    }

    private void warn() {
      if (warned.add(target)) {
        LOG.warn(
            "{} got a write inside the transaction {}. Other instances see it before the commit,"
                + " and a rollback does not undo it. Use {}. This is logged once.",
            target,
            Objects.requireNonNullElse(
                TransactionSynchronizationManager.getCurrentTransactionName(), "(no name)"),
            remedy);
      }
    }

    /** Without the set, whose hash code changes. */
    @Override
    public int hashCode() {
      return target.hashCode();
    }
  }
}

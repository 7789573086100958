package io.cornerstone.spring.internal.transactions;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.AfterCommitException;
import io.cornerstone.recipes.internal.commit.DeferredWrite;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The writes that wait for the commit of one transaction. Spring suspends and resumes them with it.
 *
 * <p>Neither of Spring's callbacks is enough alone. {@code afterCommit} can throw to the caller,
 * but that skips the later callbacks, such as evictions from a cache. It also comes before the real
 * commit of an outer JTA transaction. {@code afterCompletion} is exact, but cannot throw. So the
 * {@link CommitListener} adds a last {@code afterCommit} to each real commit, which sends the
 * writes. {@code afterCompletion} sends what is left, and can only log a failure.
 */
final class PendingWrites implements TransactionSynchronization {
  private static final Log LOG = Log.of(PendingWrites.class);
  private static final boolean HAS_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.JdbcTransactionObjectSupport",
          PendingWrites.class.getClassLoader());

  private final List<DeferredWrite> writes = new ArrayList<>();

  /** The number of writes before each savepoint. One that is older than this object had none. */
  private final Map<Object, Integer> savepoints = new IdentityHashMap<>();

  private boolean isCommitReported;

  private PendingWrites() {}

  static PendingWrites ofThisTransaction() {
    return find()
        .orElseGet(() -> {
          PendingWrites first = new PendingWrites();
          TransactionSynchronizationManager.registerSynchronization(first);
          return first;
        });
  }

  private static Optional<PendingWrites> find() {
    return TransactionSynchronizationManager.getSynchronizations().stream()
        .filter(PendingWrites.class::isInstance)
        .map(PendingWrites.class::cast)
        .findFirst();
  }

  void add(DeferredWrite write) {
    writes.add(write);
  }

  /** Before the release of the transaction's locks, so that their holders write in order. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void savepoint(Object savepoint) {
    savepoints.put(savepoint, writes.size());
  }

  @Override
  public void savepointRollback(Object savepoint) {
    int kept = Math.min(writes.size(), savepoints.getOrDefault(savepoint, 0));
    writes.subList(kept, writes.size()).clear();
  }

  @Override
  public void afterCommit() {
    isCommitReported = true;
  }

  /**
   * A transactional method that an after-commit listener calls joins the transaction that has
   * ended. Spring reports a commit for it, and then an unknown status.
   */
  @Override
  public void afterCompletion(int status) {
    if (status == STATUS_COMMITTED || (status == STATUS_UNKNOWN && isCommitReported)) {
      try {
        send();
      } catch (AfterCommitException e) {
        LOG.error(e.getMessage(), e);
      }
    } else if (status == STATUS_UNKNOWN && !writes.isEmpty()) {
      LOG.error(
          "the outcome of a transaction is unknown; not sent: {}", DeferredWrite.describe(writes));
    }
  }

  private void send() {
    List<DeferredWrite> due = List.copyOf(writes);
    writes.clear();
    DeferredWrite.sendAll(due);
  }

  /** Spring calls it after all callbacks that precede the commit, but before JPA's last flush. */
  static final class CommitListener implements TransactionExecutionListener {
    @Override
    public void beforeCommit(TransactionExecution transaction) {
      if (transaction.isNewTransaction()
          && !transaction.isNested()
          && TransactionSynchronizationManager.isSynchronizationActive()) {
        if (HAS_JDBC && find().filter(pending -> !pending.writes.isEmpty()).isPresent()) {
          AbortCheck.requireNotAborted(transaction);
        }
        TransactionSynchronizationManager.registerSynchronization(new Sender());
      }
    }
  }

  private static final class Sender implements TransactionSynchronization {
    @Override
    public void afterCommit() {
      find().ifPresent(PendingWrites::send);
    }
  }
}

package io.cornerstone.recipes.queue.internal.delivery;

import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.ephemeral.RefusedDeletion;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Chooses the {@link GiveBack} for each way in which one delivery can end without an
 * acknowledgement.
 *
 * @param deliveries the number of that delivery, from 1
 */
record GiveBacks(QueueSpec<?> spec, Session session, int deliveries) {
  private static final String TIMED_OUT = "the visibility timeout has passed";
  private static final String STOPPED =
      TIMED_OUT + " or is near: a handler is interrupted up to a second before it";

  /** Whether this failure makes the item a dead letter. */
  boolean isFinal(Throwable cause) {
    return spec.attempts().isLast(deliveries, cause);
  }

  GiveBack after(Duration delay) {
    return new GiveBack(spec.isExhausted(deliveries), spec.dueMillis(delay), null);
  }

  GiveBack afterVisibilityTimeout() {
    return new GiveBack(spec.isExhausted(deliveries), 0, failure(TIMED_OUT));
  }

  /**
   * @param isOverdue whether the visibility timeout has stopped the work
   */
  GiveBack afterFailure(Throwable cause, boolean isOverdue) {
    Duration backoff = spec.backoff(deliveries, Environment.of(session.client()).random());
    String error = cause instanceof HoldLostException && isOverdue ? STOPPED : textOf(cause);
    return new GiveBack(isFinal(cause), spec.dueMillis(backoff), failure(error));
  }

  /**
   * Finishes a delivery whose return the cluster has refused. No worker tries again, so the
   * deletion of its key is repeated here. Nobody could take the item while that key exists.
   */
  void refused(Delivery<?> delivery, Throwable refusal, CompletableFuture<Void> finished) {
    if (finished.complete(null) && !Failures.isClientClosed(refusal)) {
      Txn deletion =
          session.client().txn().when(delivery.compares()).then(Op.delete(delivery.key()));
      RefusedDeletion.repeat(session, delivery.key(), deletion::commit);
    }
  }

  /** In an outage each item fails many times, so only a dead letter gets the whole text. */
  private String textOf(Throwable cause) {
    return isFinal(cause) ? Failures.describe(cause) : Failures.summarize(cause);
  }

  private StoredFailure failure(String error) {
    String worker = Describer.of(session).instanceName();
    return new StoredFailure(error, spec.clock().instant(), worker, deliveries);
  }
}

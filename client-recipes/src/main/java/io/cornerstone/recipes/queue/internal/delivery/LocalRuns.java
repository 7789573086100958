package io.cornerstone.recipes.queue.internal.delivery;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The items and timers that the handlers of one session keeper are running. Thread-safe.
 *
 * <p>When a session ends, the cluster frees its items as if their process had died. A process that
 * has survived knows better. It leaves such an item to others until its own handler has ended, and
 * then reports that end, so that the item does not become one of the {@code Suspects}.
 *
 * <p>An item that is free while the session of its run goes on was given up, and can be taken
 * again.
 */
public final class LocalRuns {
  @GuardedBy("this")
  private final ListMultimap<Bytes, Run> runs = ArrayListMultimap.create();

  private static final class Run {
    final Session session;
    final Set<Runnable> waiting = new LinkedHashSet<>(); // It no longer changes after the removal.

    Run(Session session) {
      this.session = session;
    }
  }

  public static LocalRuns of(SessionKeeper sessions) {
    return SessionAccess.get().attachment(sessions, LocalRuns.class, LocalRuns::new);
  }

  /** Each due time of a timer has an item of its own, so a timer goes by its key. */
  private static Bytes nameOf(QueueKeys layout, String id) {
    return layout.ready(layout.isOfTimers() ? TimerKeys.keyOf(id).orElse(id) : id);
  }

  /** Notes that a handler runs an item, until the result is closed. */
  synchronized Registration begin(QueueKeys layout, TakenItem<?> item) {
    // An earlier run of this session was given up, or the item would not have been free.
    runs.get(nameOf(layout, item.itemId()))
        .removeIf(run -> run.session == item.session() && run.waiting.isEmpty());
    return add(layout, item);
  }

  private synchronized Registration add(QueueKeys layout, TakenItem<?> item) {
    Bytes name = nameOf(layout, item.itemId());
    Run run = new Run(item.session());
    runs.put(name, run);
    return () -> {
      if (remove(name, run)) {
        run.waiting.forEach(Runnable::run);
      }
    };
  }

  private synchronized boolean remove(Bytes name, Run run) {
    return runs.remove(name, run);
  }

  /**
   * Whether a session must leave a free item in the queue, because of a run from an earlier
   * session.
   *
   * @param onEnd runs once when that run has ended, if the result is true
   */
  public synchronized boolean mustWait(
      QueueKeys layout, String id, Session session, Runnable onEnd) {
    for (Run run : runs.get(nameOf(layout, id))) {
      if (run.session != session) {
        run.waiting.add(onEnd);
        return true;
      }
    }
    return false;
  }

  /**
   * Reports the end of a delivery that was lost, as soon as the cluster answers. That has no effect
   * if another worker has taken the item first.
   */
  void reportLateEnd(QueueSpec<?> spec, TakenItem<?> item) {
    if (spec.isExhausted(item.deliveries())) {
      return; // Its burial needs the unreported end to explain the dead letter.
    }
    Bytes entry = spec.layout().ready(item.itemId());
    Txn txn =
        item.client()
            .txn()
            .when(
                Compare.modRevision(entry, Relation.EQUAL, item.fencingToken()),
                Compare.value(entry, Relation.EQUAL, item.countBefore().claimed().encode()))
            .then(
                Op.put(entry, DeliveryCount.reported(item.deliveries()).encode()),
                new Op.Nested(item.compares(), List.of(Op.delete(item.key())), List.of()));
    Registration reporting = add(spec.layout(), item);
    var _ =
        Retry.outcome(
                item.client(),
                txn::commit,
                failure -> !(item.session().state() instanceof LeaseState.Lost))
            .thenRun(reporting::close);
  }
}

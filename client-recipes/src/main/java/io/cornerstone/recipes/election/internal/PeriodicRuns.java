package io.cornerstone.recipes.election.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.Execution.Reason;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.work.Task;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The task of a leader that starts a job once per period. It uses no wall clock.
 *
 * <p>The leader measures periods on its monotonic clock. Before each run it attaches the key {@code
 * <name>/due} to a lease that lasts for the period, so a successor learns the rest of the period
 * from the cluster. A new leader of the cluster restarts all leases. Therefore, during a long
 * period, the lease is replaced by one for the remaining time, and revoked.
 *
 * <p>If a run is cut off while this instance still leads, it revokes the lease before it resigns.
 * The successor then finds no key, and repeats the run at once.
 */
public final class PeriodicRuns implements LeaderWork.Code {
  private static final Log LOG = Log.of(PeriodicRuns.class);

  /** Leases count in whole seconds, rounded down. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  private static final Duration MARK_INTERVAL = Duration.ofMinutes(10);

  private final Context context;
  private final Client client;
  private final String name;
  private final Bytes key;
  private final Duration period;
  private final CoordinatedHold.Work<Exception> job;

  /** The last mark of this instance. Only the thread of the loop uses it. */
  private @Nullable Mark last;

  private record Mark(LeaseId lease, Deadline due) {}

  public PeriodicRuns(
      Context context, String name, Duration period, CoordinatedHold.Work<Exception> job) {
    this.context = context;
    this.client = context.client();
    this.name = name;
    this.key = Bytes.of(name + "/" + KeyParts.DUE);
    this.period = Duration.ofNanos(TimeLimits.nanos(period)); // A lease can last this long.
    this.job = job;
  }

  @Override
  public void run(LeaderLoop.Term term) throws Exception {
    Hold leadership = term.hold();
    Deadline due = Deadline.after(restOfPeriod(), client);
    while (awaitDue(term, leadership, due)) {
      markRun(leadership);
      due = Deadline.after(period, client);
      if (!runJob(leadership)) {
        return;
      }
    }
  }

  /** Returns false if the term must end first. */
  private boolean awaitDue(LeaderLoop.Term term, Hold leadership, Deadline due)
      throws InterruptedException {
    while (due.leftNanos() > MARK_INTERVAL.toNanos()) {
      mark(leadership, Duration.ofNanos(due.leftNanos()), MARGIN);
      if (!term.sleep(MARK_INTERVAL)) {
        return false;
      }
    }
    return term.sleep(Duration.ofNanos(due.leftNanos()));
  }

  /** Returns whether the run has succeeded. If not, another instance may do better. */
  private boolean runJob(Hold leadership) {
    Execution loop = requireNonNull(Execution.current());
    LeaseId lease = requireNonNull(last).lease();
    Task task = context.runner().task(new WorkId(WorkId.Kind.PERIODIC_JOB, name, 1));
    task.recordShutdownWith(() -> {
      if (isRepeated(loop)) {
        var _ = markDue(leadership, lease);
      }
    });
    WorkEnd end = task.runHere(() -> job.run(CoordinatedHold.of(client, leadership)));
    switch (end) {
      case WorkEnd.Returned(), WorkEnd.Postponed _ -> {}
      case WorkEnd.Failed(var failure, var context, _) ->
          context.run(
              () -> LOG.error("the periodic job {} failed; this instance resigns", name, failure));
      case WorkEnd.CutOff cutOff when isRepeated(loop) -> {
        LOG.warn(
            "a run of the periodic job {} was cut off, and is left to the next leader",
            name,
            cutOff.fault().orElse(null));
        Blocking.awaitEnd(client, markDue(leadership, lease));
      }
      case WorkEnd.CutOff cutOff ->
          LOG.warn(
              "a run of the periodic job {} was cut off, and is not repeated before its next period;"
                  + " use Coordinator.schedule for a job whose runs must not be lost",
              name,
              cutOff.fault().orElse(null));
    }
    return end instanceof WorkEnd.Returned;
  }

  /**
   * Whether a run that is cut off becomes due again. An interrupt that the application has sent is
   * not enough: a job that always interrupts itself would run every second.
   */
  private boolean isRepeated(Execution loop) {
    return !loop.has(Reason.HOLD_LOST)
        && (loop.isStopped() || context.lifecycle().hasBegunClosing());
  }

  /** Needs no guard, since the mark of any later run has another lease. */
  private CompletableFuture<?> markDue(Hold leadership, LeaseId lease) {
    return Retry.outcome(
        client, () -> client.leases().revoke(lease), failure -> !leadership.isHeld());
  }

  private Duration restOfPeriod() throws InterruptedException {
    Optional<KeyValue> mark = Blocking.get(client, client.kv().get(key)).first();
    if (mark.isEmpty() || mark.get().lease().isNone()) {
      return Duration.ZERO;
    }
    Optional<Duration> left =
        Blocking.get(client, client.leases().timeToLive(mark.get().lease())).remaining();
    if (left.isEmpty()) { // It has just expired, or the member lags: the key decides.
      return Blocking.get(client, client.kv().get(key)).first().isEmpty() ? Duration.ZERO : period;
    }
    Duration rest = left.get().plus(MARGIN);
    return rest.compareTo(period) < 0 ? rest : period;
  }

  /**
   * The lease counts from its grant, but the period from the end of this call. So a mark that took
   * longer than its margin is repeated, with a wider margin, which a slow cluster can meet.
   */
  private void markRun(Hold leadership) throws InterruptedException {
    for (Duration margin = MARGIN; ; margin = margin.multipliedBy(2)) {
      Deadline inTime = Deadline.after(margin, client);
      mark(leadership, period, margin);
      if (inTime.leftNanos() > 0) {
        return;
      }
    }
  }

  private void mark(Hold leadership, Duration rest, Duration margin) throws InterruptedException {
    LeaseId lease = Blocking.get(client, client.leases().grant(rest.plus(margin))).id();
    Txn put =
        client
            .txn()
            .guardedBy(leadership)
            .then(Op.put(key, Bytes.EMPTY, PutOptions.DEFAULT.withLease(lease)));
    if (!Blocking.get(
            client, Retry.untilAnswered(client, put::commit, failure -> !leadership.isHeld()))
        .succeeded()) {
      throw new HoldLostException("the leadership was lost before a run: " + leadership.key());
    }
    Mark replaced = last;
    last = new Mark(lease, Deadline.after(rest, client));
    if (replaced != null && replaced.due().leftNanos() > 0) {
      var _ = client.leases().revoke(replaced.lease()); // If this fails, the lease expires.
    }
  }
}

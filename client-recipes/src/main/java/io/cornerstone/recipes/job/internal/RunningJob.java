package io.cornerstone.recipes.job.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.Task;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.LiveKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a job that this instance has claimed. It runs the work under the hold, records the
 * outcome, and releases the hold. Its own steps own the phase.
 *
 * <pre>
 * WORKING    the work ends, or never will                     RECORDING
 *            the timeout passes                               RECORDING
 *            the work runs a close timeout beyond its hold    RECORDING
 *            the work outlasts the closing of the coordinator RECORDING
 *            one of these, after the work called complete     (recorded)
 *            an operator stops the run, which records that    (recorded)
 * RECORDING  the write has ended                              (recorded)
 * STUCK      the work returns, or never will                  RELEASING
 *            the hold is given up or lost                     RELEASING
 * RELEASING  the release has ended                            RELEASED
 * </pre>
 *
 * <p>(recorded) is STUCK if the work still runs and has its hold, and otherwise RELEASING.
 *
 * <p>The outcome is written if the job's state is still that of the claim. It does not need the
 * hold, so work that has ended during an outage is not repeated unless another instance is faster.
 */
final class RunningJob implements JobRun {
  private static final Log LOG = Log.of(RunningJob.class);
  private static final String LOST = "the instance has lost its session or its hold on the job";
  private static final String SHUT_DOWN = "the instance was shut down, or has closed the job";

  private final Context context;
  private final Client client;
  private final JobKeys keys;
  private final JobOptions options;
  private final RunHold hold;
  private final Change claim;
  private final Tasks tasks;
  private final Task task;
  private final SerialExecutor steps;
  private final CompletableFuture<Void> returned = new ParkingFuture<>();
  private final CompletableFuture<Void> recorded = new ParkingFuture<>();
  private final CompletableFuture<Void> released = new ParkingFuture<>();

  /** Each phase has at most one timer, which ends with the phase. */
  private final Slot timer = new Slot();

  /** The work sets this when its own transaction has recorded the success. */
  private volatile boolean isComplete;

  private Phase phase = Phase.WORKING;
  private @Nullable Change ending;
  private boolean hadReturnedAtLastCheck;

  private enum Phase {
    WORKING,
    RECORDING,
    STUCK,
    RELEASING,
    RELEASED
  }

  /**
   * @param logContext is the MDC for the log line about this outcome
   */
  private record Result(
      Outcome outcome,
      String detail,
      @Nullable Throwable failure,
      LogContext logContext,
      boolean isShutdown) {
    Result(Outcome outcome, String detail) {
      this(outcome, detail, null, LogContext.ofThisThread(), false);
    }

    static Result ofShutdown(String detail) {
      return new Result(Outcome.CUT_OFF, detail, null, LogContext.ofThisThread(), true);
    }

    Change applyTo(Change claim, JobOptions options, Instant now) {
      return isShutdown
          ? claim.endByShutdown(detail, options, now)
          : claim.end(outcome, detail, options, now);
    }
  }

  RunningJob(
      Scheduler.Shared shared, JobKeys keys, JobOptions options, RunHold hold, JobState claimed) {
    this.context = shared.context();
    this.client = context.client();
    this.keys = keys;
    this.options = options;
    this.hold = hold;
    this.claim = Change.from(claimed);
    this.tasks = shared.tasks();
    this.steps = SerialExecutor.withoutHandOff(Environment.of(client));
    WorkId id = new WorkId(WorkId.Kind.JOB, keys.name(), claim.attempt().number());
    this.task = tasks.create(id, options.timeout());
  }

  void start(Work work) {
    steps.execute(this::watchForOverrun);
    steps.whenDone(hold.lost(), this::onHoldLost);
    var _ = task.timedOut().thenAccept(this::onTimeout);
    var _ = tasks.start(task, hold, () -> work.run(this)).thenAccept(this::onEnded);
  }

  /** Leaves the attempt to another instance, or to a later session. It does not count. */
  void withdraw() {
    returned.complete(null);
    steps.execute(() -> {
      if (phase == Phase.WORKING) {
        record(claim.withdraw(JobClock.now(client)));
      }
    });
  }

  CompletableFuture<Void> released() {
    return released;
  }

  /** Completes when the work has left its thread. That can be long after the release. */
  CompletableFuture<Void> returned() {
    return returned;
  }

  boolean isOnThisThread() {
    return task.isOfCaller();
  }

  /**
   * Reports that the job is being closed.
   *
   * @param grace after which the work is interrupted; it is empty if this call starts no grace
   */
  void onJobClosing(Optional<Duration> grace) {
    task.onRecipeClosing();
    grace.ifPresent(
        time -> steps.whenDone(returned, Environment.of(client).after(time, task::stop)::close));
    if (task.isThreadGone()) { // It has called System.exit, and will never return.
      steps.execute(() -> {
        if (phase == Phase.STUCK) {
          release(ParkingFuture.completedFuture(null));
        } else {
          end(new Result(Outcome.CUT_OFF, "the job has ended its process"));
        }
      });
    }
  }

  /**
   * Records the shutdown for work that ignores the interrupt of a closing coordinator. Another
   * instance would otherwise take it for a crash. The run keeps its hold until the session expires.
   */
  CompletableFuture<Void> recordShutdown() {
    if (!task.wasInterrupted() || !hold.excludesOthers()) {
      return ParkingFuture.completedFuture(null);
    }
    task.markCutOff();
    steps.execute(() -> end(Result.ofShutdown(SHUT_DOWN)));
    return recorded;
  }

  /**
   * Whether the keys show that an operator has stopped this run. If the operator has also given the
   * run up by now, its hold is gone, and only the state of the job shows the stop.
   */
  boolean isStoppedIn(LiveKeys live) {
    if (live.runToken() == fencingToken()) {
      return live.isStopRequested();
    }
    return hold.hasSession()
        && live.state().equals(Optional.of(claim.stop(JobClock.now(client)).state()));
  }

  /** Interrupts the work after {@link JobStore#stop}, which has recorded the outcome already. */
  void stop() {
    steps.execute(() -> {
      if (phase == Phase.WORKING) {
        LOG.warn("the job {} was stopped on request for {}", keys.name(), scheduledAt());
        hold.beginEnding();
        task.markCutOff();
        // A step can run on the thread of the work, where a stop would have no effect.
        Environment.of(client).execute(task::stop);
        onRecorded();
      }
    });
  }

  /**
   * The scheduler calls this every few seconds. An error such as {@link OutOfMemoryError} can break
   * off the ending of a run at any point, and its hold would then block the job. So this method
   * repeats an ending that takes too long. That has no effect if the first one has got through.
   */
  void supervise() {
    steps.execute(() -> {
      boolean awaitsCluster = phase == Phase.RECORDING && !hold.excludesOthers();
      if (hadReturnedAtLastCheck && phase != Phase.RELEASED && !awaitsCluster) {
        String detail = "an error such as OutOfMemoryError has hidden the outcome of the run";
        record(
            ending != null
                ? ending
                : claim.end(Outcome.FAILED, detail, options, JobClock.now(client)));
      }
      hadReturnedAtLastCheck = returned.isDone();
    });
  }

  private void enter(Phase next) {
    phase = next;
    timer.put(() -> {});
  }

  private void watchForOverrun() {
    Instant now = JobClock.now(client);
    Optional<Instant> next = claim.state().position().next().filter(now::isBefore);
    if (phase == Phase.WORKING && next.isPresent()) {
      timer.put(steps.schedule(Duration.between(now, next.get()), () -> logOverrun(next.get())));
    }
  }

  private void logOverrun(Instant next) {
    LOG.warn(
        "the job {} still runs for {}, and its next time {} has come; that has to wait",
        keys.name(),
        scheduledAt(),
        next);
  }

  /** The interrupt follows this call, and must not wait for the log line of the step. */
  private void onTimeout(TimeoutException late) {
    hold.beginEnding();
    Environment.of(client).execute(() -> steps.execute(() -> end(timedOut(late))));
  }

  private static Result timedOut(Throwable late) {
    return new Result(Outcome.TIMED_OUT, String.valueOf(late.getMessage()));
  }

  /**
   * The watchdog of the hold has interrupted the work. If the work ignores that, the run is
   * recorded as cut off, and other instances can repeat it.
   */
  private void onHoldLost() {
    if (phase == Phase.WORKING) {
      timer.put(steps.schedule(context.lifecycle().closeTimeout(), this::abandon));
    } else if (phase == Phase.STUCK) {
      onRecorded();
    }
  }

  private void abandon() {
    task.markCutOff();
    end(new Result(Outcome.CUT_OFF, LOST));
  }

  /** Runs on the thread of the work, because the text of an exception is code of the user. */
  private void onEnded(WorkEnd end) {
    returned.complete(null);
    if (end instanceof WorkEnd.CutOff cutOff && !cutOff.hasBegun()) {
      withdraw();
    } else {
      Result result = resultOf(end);
      steps.execute(() -> end(result));
    }
  }

  private static Result resultOf(WorkEnd end) {
    return switch (end) {
      case WorkEnd.Returned(), WorkEnd.Postponed _ -> new Result(Outcome.SUCCEEDED, "");
      case WorkEnd.Failed(var failure, var context, boolean isTimeout) ->
          isTimeout
              ? timedOut(failure)
              : new Result(Outcome.FAILED, Failures.describe(failure), failure, context, false);
      case WorkEnd.CutOff cutOff -> {
        String detail = detailOf(cutOff);
        yield cutOff.isShutdown() ? Result.ofShutdown(detail) : new Result(Outcome.CUT_OFF, detail);
      }
    };
  }

  private static String detailOf(WorkEnd.CutOff end) {
    return switch (end.cause()) {
      case NOT_BEGUN, HOLD_LOST -> LOST;
      case INTERRUPTED -> SHUT_DOWN;
      case THREW_AT_SHUTDOWN ->
          "failed during a shutdown: " + Failures.describe(end.thrown().orElseThrow());
    };
  }

  /** Only the first result of a run counts. */
  private void end(Result result) {
    if (phase != Phase.WORKING) {
      return;
    }
    Optional<Change> change =
        isComplete
            ? Optional.empty()
            : Optional.of(result.applyTo(claim, options, JobClock.now(client)));
    if (result.outcome() != Outcome.SUCCEEDED) {
      steps.deliver(() -> result.logContext().run(() -> log(result, change)));
    }
    change.ifPresentOrElse(this::record, this::onRecorded);
  }

  private void log(Result result, Optional<Change> change) {
    String name = keys.name();
    String detail = result.detail();
    boolean runsAgain = change.flatMap(written -> written.state().attempt()).isPresent();
    if (change.isEmpty()) {
      LOG.warn("the job {} is complete, but then ended with: {}", name, detail, result.failure());
    } else if (result.outcome() == Outcome.CUT_OFF) {
      String sequel =
          runsAgain ? "is repeated" : "has no repeats left (see JobOptions.withRepeats)";
      LOG.warn("the job {} was cut off for {}, and {}: {}", name, scheduledAt(), sequel, detail);
    } else {
      String sequel = runsAgain ? "is retried" : "has no retries left (see JobOptions.withRetries)";
      LOG.error(
          "the job {} failed for {}, and {}: {}",
          name,
          scheduledAt(),
          sequel,
          detail,
          result.failure());
    }
  }

  private void record(Change change) {
    ending = change;
    Txn txn = recording(change);
    CompletableFuture<TxnResult> write =
        Retry.untilAnswered(
            client,
            txn::commit,
            failure -> context.lifecycle().isGraceOver() && !hold.excludesOthers());
    steps.whenDone(write, result -> onWritten(), this::onNotWritten);
    enter(Phase.RECORDING); // This comes last, so that supervise sees an error above.
  }

  private void onNotWritten(Throwable failure) {
    LOG.warn(
        "the outcome of the job {} for {} was not recorded, so it counts as cut off: {}",
        keys.name(),
        scheduledAt(),
        failure.getMessage());
    onWritten();
  }

  private void onWritten() {
    if (phase == Phase.RECORDING) {
      onRecorded();
    }
  }

  private Txn recording(Change change) {
    return client
        .txn()
        .when(
            Compare.modRevision(keys.state(), Relation.EQUAL, fencingToken()),
            Compare.value(keys.state(), Relation.EQUAL, claim.state().encode()))
        .then(change.writes(keys));
  }

  private void onRecorded() {
    steps.deliver(() -> recorded.complete(null));
    if (returned.isDone() || task.isThreadGone()) {
      release(ParkingFuture.completedFuture(null));
    } else if (hold.loss().isPresent()) {
      LOG.warn(
          "the stuck run of the job {} for {} was given up, or has lost its session; another"
              + " instance can start the next run beside it",
          keys.name(),
          scheduledAt());
      release(ParkingFuture.completedFuture(null));
    } else {
      enter(Phase.STUCK);
      options.giveUpAfter().ifPresent(time -> timer.put(steps.schedule(time, this::giveUp)));
      steps.whenDone(returned, this::onLateReturn);
    }
  }

  /** Deletes the hold as an operator would. A release would wait for the work once more. */
  private void giveUp() {
    JobStore store = new JobStore(client, keys);
    var _ =
        Retry.untilAnswered(
            client,
            () -> store.giveUp(claim.state().lines(), hold.key(), hold),
            failure -> !hold.excludesOthers());
  }

  /** The line in the history was written while the work still ran, so its end time is corrected. */
  private void onLateReturn() {
    if (phase == Phase.STUCK) {
      release(
          isComplete
              ? ParkingFuture.completedFuture(null)
              : new JobStore(client, keys).moveEnd(claim.state().lines(), hold));
    }
  }

  private void release(CompletableFuture<?> lastWrite) {
    enter(Phase.RELEASING);
    // On the thread of the work, the release would let that work run on without its hold.
    var _ =
        lastWrite.whenCompleteAsync((done, failure) -> releaseHold(), client.callbackExecutor());
  }

  private void releaseHold() {
    if (!returned.isDone() && !hold.excludesOthers()) {
      steps.execute(this::onReleased); // The release would only wait for the work.
    }
    steps.whenDone(
        hold.releaseAfterRun(),
        outcome -> onReleased(),
        refusal -> {
          LOG.warn("the job {} stays blocked until its key can be deleted", keys.name(), refusal);
          onReleased();
        });
  }

  private void onReleased() {
    enter(Phase.RELEASED);
    steps.deliver(() -> released.complete(null));
  }

  @Override
  public Instant scheduledAt() {
    return claim.attempt().scheduledAt();
  }

  @Override
  public int attempt() {
    return claim.attempt().number();
  }

  @Override
  public boolean isManual() {
    return claim.attempt().isManual();
  }

  @Override
  public CoordinatedHold hold() {
    return CoordinatedHold.of(client, hold);
  }

  @Override
  public void complete(Op... ops) throws InterruptedException {
    if (context.transactions().isOpen()) {
      throw new IllegalStateException(
          "complete() would record a success before the transaction has committed; call it after the transaction, or just return");
    }
    if (isComplete) {
      throw new IllegalStateException(
          "this run of the job " + Printable.of(keys.name()) + " is complete already");
    }
    // The work may have stopped half-way, also if only a lock inside the run has stopped it.
    if (task.wasInterrupted() || Execution.isStoppedHere() || !hold.isHeld()) {
      throw new HoldLostException(
          "nothing was written, because this run of the job " + keys.name() + " was told to stop");
    }
    Change success = claim.end(Outcome.SUCCEEDED, "", options, JobClock.now(client));
    HistoryLine line = success.lines().get(0);
    Txn txn =
        recording(success).guardedBy(hold).then(ops).otherwise(Op.get(keys.line(line.number())));
    var sent = context.get(Retry.outcome(client, txn::commit, failure -> !hold.isHeld()));
    TxnResult result = context.get(sent.toFuture());
    Bytes own = line.encode(); // An earlier request of unknown outcome may have written it.
    if (result.succeeded() || result.get(0).kvs().stream().anyMatch(kv -> kv.value().equals(own))) {
      isComplete = true;
      task.markComplete();
    } else if (sent.doubt() != null) {
      throw sent.doubt();
    } else {
      throw new HoldLostException(
          "nothing was written, because this run no longer has the job " + keys.name());
    }
  }

  @Override
  public String toString() {
    return keys.name() + " for " + scheduledAt() + ", attempt " + attempt();
  }
}

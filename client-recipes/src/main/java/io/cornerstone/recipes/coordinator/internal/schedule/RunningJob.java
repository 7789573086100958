package io.cornerstone.recipes.coordinator.internal.schedule;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.coordinator.internal.Context;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.Task;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt of a job that this instance has claimed: it runs the work under the hold, records the
 * outcome, and releases the hold when the work has returned. The work, its timeout and a stop race
 * to decide the outcome, and the first counts. After the last two, the run is stuck until its work
 * returns or its hold is gone.
 *
 * <p>The outcome is written if the job's state is still that of the claim. It does not need the
 * hold, so work that has ended during an outage is not repeated unless another instance is faster.
 */
final class RunningJob implements JobRun {
  private static final Logger LOG = LoggerFactory.getLogger(RunningJob.class);

  private final Context context;
  private final Client client;
  private final JobKeys keys;
  private final JobOptions options;
  private final RunHold hold;
  private final Change claim;
  private final Tasks tasks;
  private final Task task;
  private final Slot stopTimer = new Slot();
  private final Slot overrun = new Slot();
  private final Slot giveUpTimer = new Slot();
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private final AtomicBoolean isInterrupted = new AtomicBoolean();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final CompletableFuture<Void> returned = new CompletableFuture<>();

  /** Completes when the work has returned or never will, or the hold is gone. */
  private final CompletableFuture<Void> releasable = new CompletableFuture<>();

  private volatile boolean isComplete;
  private volatile boolean isRecording; // The release follows by itself.
  private volatile @Nullable Change ending;

  // Only steps use these.
  private boolean isJobClosing;
  private boolean isOverdue;

  RunningJob(
      Scheduler.Shared shared, JobKeys keys, JobOptions options, RunHold hold, JobState claimed) {
    this.context = shared.context();
    this.client = context.client();
    this.keys = keys;
    this.options = options;
    this.hold = hold;
    this.claim = Change.from(claimed);
    this.tasks = shared.tasks();
    WorkId id = new WorkId(WorkId.Kind.JOB, keys.name(), claim.attempt().number());
    this.task = tasks.create(id, options.timeout());
  }

  void start(Work work) {
    var unusedTimeout = task.timedOut().thenAccept(this::timeOut);
    startOverrunTimer();
    var unused =
        tasks
            .start(task, hold, () -> work.run(this))
            .thenAccept(
                end -> {
                  onReturned();
                  ended(end);
                });
  }

  /** Leaves the attempt to another instance, or to a later session. */
  void withdraw() {
    onReturned();
    if (hasEnded.compareAndSet(false, true)) {
      recordAndRelease(claim.withdraw(JobClock.now(client)));
    }
  }

  private void onReturned() {
    returned.complete(null);
    releasable.complete(null);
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

  /** The job is being closed. Work that has called {@code System.exit} never returns. */
  void onJobClosing(Optional<Duration> grace) {
    task.onRecipeClosing();
    if (task.isThreadGone()) {
      releasable.complete(null);
      end(Outcome.CUT_OFF, "the job has ended its process", null);
    } else if (!isJobClosing) {
      grace.ifPresent(time -> stopTimer.put(Environment.of(client).after(time, task::stop)));
    }
    isJobClosing = true;
  }

  /** If the run was also given up before the keys have arrived, only the state shows the stop. */
  boolean isStoppedIn(LiveKeys live) {
    if (live.runToken() == fencingToken()) {
      return live.isStopRequested();
    }
    return hold.hasSession()
        && live.state().equals(Optional.of(claim.stop(JobClock.now(client)).state()));
  }

  /** {@link JobStore#stop} has recorded the outcome already. Idempotent. */
  void stop() {
    if (hasEnded.compareAndSet(false, true)) {
      LOG.warn("the job {} was stopped on request for {}", keys.name(), scheduledAt());
      release();
    }
    interrupt();
  }

  private void interrupt() {
    if (isInterrupted.compareAndSet(false, true)) {
      hold.beginEnding();
      task.stop();
      options
          .giveUpAfter()
          .ifPresent(time -> giveUpTimer.put(Environment.of(client).after(time, this::giveUp)));
      var unused = hold.lost().thenRun(this::onHoldGone);
    }
  }

  /** Deletes the hold as an operator would. A release would wait for the work once more. */
  private void giveUp() {
    JobStore store = new JobStore(client, keys);
    var unused =
        Retry.untilAnswered(
            client,
            () -> store.giveUp(claim.state().lines(), hold.key(), hold),
            failure -> !hold.excludesOthers());
  }

  private void onHoldGone() {
    if (releasable.complete(null)) {
      LOG.warn(
          "the stuck run of the job {} for {} was given up, or has lost its session; the next run"
              + " can start beside it",
          keys.name(),
          scheduledAt());
    }
  }

  /**
   * Called every few seconds. An error such as {@link OutOfMemoryError} can break off the ending of
   * a run at any point, and its hold would then block the job. So the ending is done again; that
   * has no effect where the first one has got through.
   */
  void supervise() {
    if (isOverdue && (hold.excludesOthers() || !isRecording)) {
      Change known = ending;
      String detail = "an error such as OutOfMemoryError has hidden the outcome of the run";
      recordAndRelease(
          known != null ? known : claim.end(Outcome.FAILED, detail, options, JobClock.now(client)));
    }
    isOverdue = returned.isDone();
  }

  private void startOverrunTimer() {
    Environment environment = Environment.of(client);
    Instant now = JobClock.now(client);
    claim
        .state()
        .position()
        .next()
        .filter(now::isBefore)
        .ifPresent(
            next ->
                overrun.put(
                    environment.after(Duration.between(now, next), () -> logOverrun(next))));
  }

  private void timeOut(TimeoutException late) {
    end(Outcome.TIMED_OUT, String.valueOf(late.getMessage()), null);
    interrupt();
  }

  private void logOverrun(Instant next) {
    LOG.warn(
        "the job {} still runs for {}, and its next time {} has come; that has to wait",
        keys.name(),
        scheduledAt(),
        next);
  }

  private void ended(WorkEnd end) {
    if (end instanceof WorkEnd.Failed failed) {
      Throwable failure = failed.failure();
      failed.context().run(() -> end(Outcome.FAILED, Failures.describe(failure), failure));
    } else if (!(end instanceof WorkEnd.CutOff cutOff)) {
      end(Outcome.SUCCEEDED, "", null);
    } else if (cutOff.cause() == WorkEnd.Cause.NOT_BEGUN) {
      withdraw();
    } else {
      end(Outcome.CUT_OFF, detailOf(cutOff), null);
    }
  }

  private static String detailOf(WorkEnd.CutOff end) {
    return switch (end.cause()) {
      case NOT_BEGUN, HOLD_LOST -> "the instance has lost its session or its hold on the job";
      case INTERRUPTED -> "the instance was shut down, or has closed the job";
      case THREW_AT_SHUTDOWN ->
          "failed during a shutdown: " + Failures.describe(end.thrown().orElseThrow());
    };
  }

  private void end(Outcome outcome, String detail, @Nullable Throwable failure) {
    if (!hasEnded.compareAndSet(false, true)) {
      return;
    }
    if (isComplete) {
      if (outcome != Outcome.SUCCEEDED) {
        LOG.warn("the job {} is complete, but then ended with: {}", keys.name(), detail, failure);
      }
      release();
      return;
    }
    Change change = claim.end(outcome, detail, options, JobClock.now(client));
    recordAndRelease(change);
    boolean runsAgain = change.state().attempt().isPresent();
    if (outcome == Outcome.CUT_OFF) {
      String sequel =
          runsAgain ? "is repeated" : "has no repeats left (see JobOptions.withRepeats)";
      LOG.warn(
          "the job {} was cut off for {}, and {}: {}", keys.name(), scheduledAt(), sequel, detail);
    } else if (outcome != Outcome.SUCCEEDED) {
      String sequel = runsAgain ? "is retried" : "has no retries left (see JobOptions.withRetries)";
      LOG.error(
          "the job {} failed for {}, and {}: {}",
          keys.name(),
          scheduledAt(),
          sequel,
          detail,
          failure);
    }
  }

  private void recordAndRelease(Change change) {
    ending = change;
    overrun.close();
    Txn txn = recording(change);
    var unused =
        Retry.untilAnswered(
                client,
                txn::commit,
                failure -> context.lifecycle().isGraceOver() && !hold.excludesOthers())
            .whenCompleteAsync(
                (result, failure) -> {
                  if (failure != null) {
                    LOG.warn(
                        "the outcome of the job {} for {} was not recorded, so it counts as cut"
                            + " off: {}",
                        keys.name(),
                        scheduledAt(),
                        Failures.unwrap(failure).getMessage());
                  }
                  release();
                },
                client.callbackExecutor());
    isRecording = true;
  }

  private Txn recording(Change change) {
    return client
        .txn()
        .when(
            Compare.modRevision(keys.state(), Relation.EQUAL, fencingToken()),
            Compare.value(keys.state(), Relation.EQUAL, claim.state().encode()))
        .then(change.writes(keys));
  }

  /** Waits for work that still runs, however long it takes. */
  private void release() {
    overrun.close();
    boolean isStuck = !releasable.isDone();
    var unused =
        releasable
            .thenCompose(
                now -> isStuck && returned.isDone() && !isComplete ? recordLateEnd() : releasable)
            .whenCompleteAsync((done, failure) -> releaseNow(), client.callbackExecutor());
  }

  /** The line of a timeout or a stop was written while the work still ran. */
  private CompletableFuture<Void> recordLateEnd() {
    return new JobStore(client, keys).moveEnd(claim.state().lines(), hold);
  }

  private void releaseNow() {
    stopTimer.close();
    giveUpTimer.close();
    if (!returned.isDone() && !hold.excludesOthers()) {
      released.complete(null); // The release would only wait for the work.
    }
    var unused =
        hold.releaseAfterRun()
            .whenComplete(
                (outcome, refusal) -> {
                  if (refusal != null) {
                    LOG.warn(
                        "the job {} stays blocked until the session ends", keys.name(), refusal);
                  }
                  released.complete(null);
                });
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
    if (isComplete) {
      throw new IllegalStateException(
          "this run of the job " + keys.name() + " is complete already");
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

package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.JobStore;
import io.cornerstone.recipes.job.internal.Scheduler;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A {@linkplain Coordinator#schedule scheduled job}. Its calls concern all instances, except {@link
 * #close}. Thread-safe.
 *
 * <pre>{@code
 * Schedule nightly = Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin"));
 * CoordinatedJob job = coordinator.schedule("clean-up", nightly, run -> cleanUp());
 * job.runNow(); // One more run, on any instance.
 * }</pre>
 */
public final class CoordinatedJob implements AutoCloseable {
  private final Context context;
  private final Scheduler scheduler;
  private final String name;
  private final Registration scheduled;

  CoordinatedJob(Context context, Scheduler scheduler, String name, Registration scheduled) {
    this.context = context;
    this.scheduler = scheduler;
    this.name = name;
    this.scheduled = scheduled;
  }

  /**
   * Asks for one additional run, also of a paused job, and returns without waiting for it. It
   * starts after the current run. Requests that wait together cause one run. If the job waits for a
   * retry, or the current run ends in need of one, that retry starts instead.
   *
   * @throws IllegalStateException if no instance has ever scheduled the job
   */
  public void runNow() throws InterruptedException {
    requireJob(store().runNow());
  }

  /**
   * Starts no further due times until {@link #resume}, also after restarts. The current run
   * continues.
   *
   * @throws IllegalStateException if no instance has ever scheduled the job
   */
  public void pause() throws InterruptedException {
    requireJob(store().pause());
  }

  /**
   * Ends a pause. The times that have passed meanwhile count as {@linkplain JobOptions#withCatchUp
   * missed}, so by default the latest of them runs now.
   *
   * @throws IllegalStateException if no instance has ever scheduled the job
   */
  public void resume() throws InterruptedException {
    requireJob(store().resume());
  }

  /**
   * Interrupts the current run on its instance, and returns without waiting for its end. The run is
   * recorded as {@link JobRecord.Outcome#CUT_OFF}, and is neither repeated nor retried. Later due
   * times run as usual.
   *
   * @return false if no run is in progress
   */
  @CanIgnoreReturnValue
  public boolean stop() throws InterruptedException {
    JobStore store = store();
    return context.get(store.stop(currentRun(store)));
  }

  /**
   * Takes the job from a run that is {@linkplain JobStatus#isStuck stuck}. The next run can then
   * start beside its work, whose guarded writes fail. While no run has the job, this gives up the
   * runs that still work after the loss of their session, so that their instances start the job
   * again.
   *
   * @return false if there is no such run
   */
  @CanIgnoreReturnValue
  public boolean giveUp() throws InterruptedException {
    JobStore store = store();
    return context.get(store.giveUp(currentRun(store)));
  }

  private long currentRun(JobStore store) throws InterruptedException {
    return context.get(store.view()).map(JobView::runToken).orElse(0L);
  }

  /** Reads the state of the job; empty if no instance has ever scheduled it. */
  public Optional<JobStatus> status() throws InterruptedException {
    return context.get(store().view()).map(JobStatus.class::cast);
  }

  /** Reads the last 20 lines of the history, newest first. A run gets its line when it ends. */
  public List<JobRecord> history() throws InterruptedException {
    return List.copyOf(context.get(store().history()));
  }

  /**
   * Deletes the state and the history of a job that is no longer used. Does nothing if there is no
   * such job.
   *
   * @throws IllegalStateException if an instance still has the job
   */
  public void delete() throws InterruptedException {
    if (!context.get(store().delete())) {
      throw new IllegalStateException(
          "the job "
              + Printable.of(name)
              + " is still scheduled or running; close it on all instances first");
    }
  }

  /**
   * Takes the job from this instance; others continue to run it. The current run is interrupted
   * after half of the close timeout of the coordinator, and then repeated elsewhere. Waits for its
   * end, at most for that timeout. Called by the run itself, it neither interrupts nor waits. Does
   * nothing for an object from {@link Coordinator#job}.
   */
  @Override
  public void close() {
    scheduled.close();
  }

  private JobStore store() throws InterruptedException {
    scheduler.awaitStored(name);
    return new JobStore(context.client(), JobKeys.named(name));
  }

  private void requireJob(CompletableFuture<Boolean> exists) throws InterruptedException {
    if (!context.get(exists)) {
      throw new IllegalStateException(
          Printable.of(
              scheduler.keepsStored(name)
                  ? "the cluster has no keys of the job %s; this instance is registering the job again, so repeat the call"
                      .formatted(name)
                  : "no instance has scheduled a job with the name " + name));
    }
  }
}

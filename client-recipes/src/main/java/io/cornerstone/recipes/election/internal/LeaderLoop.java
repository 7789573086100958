package io.cornerstone.recipes.election.internal;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Holders;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.internal.work.WorkEnd;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link LeaderWork} whenever this instance leads. Each term has its own {@link Candidate},
 * which is closed only when the work has ended: a successor must not work beside it.
 *
 * <pre>
 * CAMPAIGNING  elected                               LEADING
 *              stopped, or the closing has begun     RESIGNING
 * LEADING      the work has ended, or never will     RESIGNING
 * RESIGNING    the candidate is closed               PAUSING; if stopped: ENDED
 * PAUSING      the pause is over                     CAMPAIGNING
 *              stopped                               ENDED
 * </pre>
 */
public final class LeaderLoop implements Registration {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(8);

  private final Context context;
  private final String name;
  private final NameUse use;
  private final LeaderWork work;
  private final Tasks tasks;
  private final SerialExecutor steps;

  private final Slot claim = new Slot();
  private final Slot closing = new Slot();
  private final Slot timer = new Slot();
  private final CompletableFuture<Void> stopped = new ParkingFuture<>();
  private final CompletableFuture<Void> ended = new ParkingFuture<>();

  /**
   * Wakes the threads that wait for the leadership. At each change it is completed and replaced.
   */
  private final AtomicReference<CompletableFuture<Void>> news =
      new AtomicReference<>(new ParkingFuture<>());

  private State state = State.PAUSING;
  private Duration pause = PAUSE;
  private boolean hasLastTermFailed;
  private volatile @Nullable Term term; // The current or the last one. Only steps write it.

  private volatile Registration part = () -> {};

  private enum State {
    CAMPAIGNING,
    LEADING,
    RESIGNING,
    PAUSING,
    ENDED
  }

  private LeaderLoop(Context context, String name, NameUse use, LeaderWork work, Tasks tasks) {
    Environment environment = Environment.of(context.client());
    this.context = context;
    this.name = Arguments.requireName(name);
    this.use = use;
    this.work = work;
    this.tasks = tasks;
    this.steps = new SerialExecutor(environment);
  }

  /** Starts to campaign. */
  public static LeaderLoop start(
      Context context, String name, NameUse use, LeaderWork work, Tasks tasks) {
    LeaderLoop loop = new LeaderLoop(context, name, use, work, tasks);
    loop.claim.put(context.names().claim(name, use));
    loop.part = context.lifecycle().addTerms(loop::stop, loop.tasks::includesCaller);
    loop.steps.execute(loop::campaign);
    loop.closing.put(context.lifecycle().whenClosing(() -> loop.steps.execute(loop::withdraw)));
    return loop;
  }

  public boolean isLeader() {
    Term current = term;
    return current != null && current.isLasting();
  }

  /** Waits until the work of a term has begun, and that term is not about to end. */
  public void awaitLeadership(Duration timeout) throws InterruptedException, TimeoutException {
    Deadline deadline = context.deadline(timeout);
    while (true) {
      CompletableFuture<Void> next = requireNonNull(news.get());
      Term current = term;
      if (current != null && current.isLasting() && (current.hasBegun || tasks.includesCaller())) {
        return;
      } else if (isOver()) {
        throw new IllegalStateException(
            "this instance no longer campaigns for " + Printable.of(name));
      } else if (!deadline.await(next)) {
        throw new TimeoutException(
            Printable.of(
                "this instance has not begun to lead %s within %s: %s"
                    .formatted(
                        name,
                        Durations.text(timeout),
                        isLeader()
                            ? "it is elected, but onElected has not returned"
                            : Holders.describe(context, List.of(name), use))));
      }
    }
  }

  private void wakeWaiters() {
    requireNonNull(news.getAndSet(new ParkingFuture<>())).complete(null);
  }

  /**
   * Ends the current term if this instance leads, and waits as {@link Term#awaitResignation} does.
   */
  public void resign() {
    Term current = term;
    if (current != null && current.leadership != null) {
      current.awaitResignation();
    }
  }

  /** Stops for good, and waits for the resignation unless the task itself calls this. */
  @Override
  public void close() {
    part.close();
  }

  private CompletableFuture<?> stop() {
    stopped.complete(null);
    claim.close();
    Term current = term;
    if (current != null) {
      current.askToEnd();
    }
    wakeWaiters();
    steps.execute(() -> {
      if (state == State.PAUSING) {
        end();
      } else if (term != null) {
        term.stop();
      }
    });
    return ended.copy();
  }

  private boolean isOver() {
    return stopped.isDone() || context.lifecycle().hasBegunClosing();
  }

  private void campaign() {
    if (isOver()) {
      end();
      return;
    }
    state = State.CAMPAIGNING;
    Term next = new Term();
    term = next;
    next.candidate =
        Candidate.start(
            new Election(context.client(), name),
            context.sessions(),
            Bytes.of(context.instanceName()),
            next);
    timer.put(steps.schedule(PAUSE, () -> context.names().checkOthers(name, use)));
  }

  /** An instance that would not start the work must not win the election. A leader goes on. */
  private void withdraw() {
    if (state == State.CAMPAIGNING) {
      requireNonNull(term).closeCandidate();
    }
  }

  /** The pause doubles while terms fail one after the other, each soon after its start. */
  private void adjustPause(boolean hasFailed, boolean wasShort) {
    pause =
        hasFailed && wasShort && hasLastTermFailed
            ? Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX))
            : PAUSE;
    hasLastTermFailed = hasFailed;
  }

  private void pause() {
    if (stopped.isDone()) {
      end();
    } else {
      state = State.PAUSING;
      timer.put(steps.schedule(pause, this::campaign));
    }
  }

  private void end() {
    state = State.ENDED;
    timer.close();
    closing.close();
    wakeWaiters();
    steps.deliver(() -> ended.complete(null));
  }

  /** One candidacy, and the run of the work if it wins. */
  public final class Term implements Candidate.Listener {
    private @Nullable Candidate candidate;
    private volatile @Nullable Leadership leadership;
    private volatile boolean hasBegun;

    private final CompletableFuture<Void> mustEnd = new ParkingFuture<>();
    private final CompletableFuture<Void> resigned = new ParkingFuture<>();
    private final LeaderWork.Execution execution = work.prepare(tasks, name, this);

    private Term() {}

    /** The leadership. Only the work may ask for it. */
    public Hold hold() {
      return requireNonNull(leadership);
    }

    /** Whether this instance leads, and nobody has asked it to stop. */
    boolean isLasting() {
      Leadership won = leadership;
      return won != null && won.isHeld() && !mustEnd.isDone() && !execution.isToldToEnd();
    }

    boolean isLoopOver() {
      return isOver();
    }

    /** Reports that the work is under way. */
    void markBegun() {
      hasBegun = true;
      wakeWaiters();
    }

    /** Reports that the work is stopping. Returns false if that was known already. */
    @CanIgnoreReturnValue
    boolean markEnding() {
      return mustEnd.complete(null);
    }

    /** Sleeps, and returns whether the term goes on. */
    boolean sleep(Duration time) throws InterruptedException {
      Deadline.after(time, context.client()).await(mustEnd);
      return !isOver() && !mustEnd.isDone();
    }

    /** Stops the work, and completes when the cluster has ended this leadership. */
    public CompletableFuture<ReleaseOutcome> resignAsync() {
      askToEnd();
      execution.stopCaller();
      return resigned.thenComposeAsync(
          done -> hold().release(), context.client().callbackExecutor());
    }

    /**
     * Resigns, and waits for that at most for the close timeout. The work itself does not wait. An
     * interrupt ends the wait and stays set, since {@code onRevoked} may be waiting for this
     * thread.
     */
    public void awaitResignation() {
      var _ = resignAsync();
      try {
        if (!tasks.includesCaller()) {
          Deadline.after(context.lifecycle().closeTimeout(), context.client()).await(resigned);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private void askToEnd() {
      markEnding();
      execution.stop();
    }

    @Override
    public void onElected(Leadership won) {
      steps.execute(() -> {
        if (term == this && state == State.CAMPAIGNING) {
          state = State.LEADING;
          leadership = won;
          timer.put(() -> {});
          steps.deliver(this::work);
        }
      });
    }

    private void work() {
      Deadline trial = Deadline.after(PAUSE_MAX, context.client());
      steps.whenDone(
          execution.start(),
          end -> {
            adjustPause(end instanceof WorkEnd.Failed, trial.leftNanos() > 0);
            closeCandidate();
          },
          failure -> closeCandidate());
    }

    /** Closes the candidate, which must not campaign again while the work may still run. */
    @Override
    public void onEnded(Leadership over) {
      steps.execute(() -> requireNonNull(candidate).closeAsync());
    }

    @Override
    public void onReleaseRequested(Leadership held, ReleaseRequest request) {
      markEnding();
      execution.interrupt();
    }

    private void stop() {
      if (state == State.CAMPAIGNING || execution.isThreadGone()) {
        closeCandidate();
      }
    }

    private void closeCandidate() {
      if (term == this && (state == State.CAMPAIGNING || state == State.LEADING)) {
        state = State.RESIGNING;
        steps.whenDone(
            requireNonNull(candidate).closeAsync(),
            () -> {
              resigned.complete(null);
              pause();
            });
      }
    }
  }
}

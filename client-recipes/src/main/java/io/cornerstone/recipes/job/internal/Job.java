package io.cornerstone.recipes.job.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.job.internal.Planner.Plan;
import io.cornerstone.recipes.job.internal.Planner.Wait;
import io.cornerstone.recipes.job.internal.Planner.Write;
import io.cornerstone.recipes.job.internal.layout.Declaration;
import io.cornerstone.recipes.job.internal.layout.Instances.Instance;
import io.cornerstone.recipes.job.internal.layout.JobCopy;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.LiveKeys;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One job on one instance. It follows the keys of the job, and writes what the {@link Planner}
 * decides. The steps of the scheduler own its state.
 *
 * <p>A claim changes the job's state and creates the key of a hold in one transaction. The instance
 * sends a claim only if its copy of the keys shows no hold. The claim succeeds only if the state is
 * still that of the copy. Each claim changes the state, so no other hold can have begun meanwhile.
 *
 * <p>An instance acts only if it has the schedule of the latest {@link Declaration}. So one
 * schedule is in effect during a deployment, and the old schedule applies again if the new
 * instances stop.
 *
 * <pre>
 * IDLE       a run is due, and another instance is preferred   DEFERRING
 *            a run is due                                      QUEUED
 *            only the state must change                        BUSY
 * DEFERRING  the delay is over                                 QUEUED
 * QUEUED     the limit of runs has room                        BUSY
 * DEFERRING, QUEUED   the run is no longer due                 IDLE
 * BUSY       the write has ended, and its run if it has one    IDLE
 * </pre>
 */
final class Job {
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(10);

  /**
   * An instance stops running a job when this many of its runs hang. One such run must not stop the
   * job, but many must not use up the threads.
   */
  private static final int HANGING_MAX = 2;

  private static final int SPELLINGS_MAX = 16;

  private static final Plan NOTHING = new Wait(Optional.empty());

  private enum State {
    IDLE,
    DEFERRING,
    QUEUED,
    BUSY
  }

  private final Scheduler.Shared shared;
  private final SerialExecutor steps;
  private final Client client;
  private final JobKeys keys;
  private final Planner planner;

  /**
   * Caches whether the schedule text of another instance means our schedule. Parsing those texts
   * for each plan would be slow.
   */
  private final Map<String, Boolean> spellings = new HashMap<>();

  private final JobRun.Work work;
  private final Declaration declaration;
  private final TrustedTimes times;
  private final JobLog log;
  private final Slot alarm = new Slot();
  private final Slot delay = new Slot();
  private final CompletableFuture<Void> stored = new ParkingFuture<>();
  private final CompletableFuture<Void> stopped = new ParkingFuture<>();

  private State state = State.IDLE;
  private LiveKeys live;

  /** This is true from the start of a write until the watch reports a change. */
  private boolean isLiveOutdated;

  /**
   * Counts the runs that were given up or have lost their hold, and whose work has not returned.
   */
  private int hanging;

  /** The stop sets this future. It completes when the declaration is removed. */
  private @Nullable CompletableFuture<Void> undeclared;

  private volatile @Nullable RunningJob run;

  Job(Scheduler.Shared shared, JobKeys keys, Planner planner, JobRun.Work work) {
    this.shared = shared;
    this.steps = shared.steps();
    this.client = shared.context().client();
    this.keys = keys;
    this.planner = planner;
    this.work = work;
    this.live = new JobCopy(keys).read();
    this.declaration =
        new Declaration(
            shared.application(),
            planner.instance(),
            planner.schedule().toString(),
            JobClock.now(client),
            0,
            0,
            false);
    this.log = new JobLog(keys.name(), shared.application());
    this.times = new TrustedTimes(keys.name(), planner, declaration.since());
  }

  Declaration declaration() {
    return declaration;
  }

  /** Completes when the job has a state, or is stopped. Any thread may call this. */
  CompletableFuture<Void> stored() {
    return stored;
  }

  /** Completes after {@link #stop}, when no run is left. Any thread may call this. */
  CompletableFuture<Void> stopped() {
    return stopped.copy();
  }

  boolean runsOnThisThread() {
    RunningJob current = run;
    return current != null && current.isOnThisThread();
  }

  /** Reports how late the job is. A job on demand never is, so it reports zero. */
  void reportTo(RecipeObserver observer) {
    boolean isOnDemand = planner.schedule().equals(Schedule.onDemand());
    Instant now = JobClock.now(client);
    observer.jobMeasured(keys.name(), isOnDemand ? Duration.ZERO : times.sinceSuccess(live, now));
    observer.jobDelayMeasured(keys.name(), isOnDemand ? Duration.ZERO : times.overdue(live, now));
  }

  void supervise() {
    RunningJob current = run;
    if (current != null) {
      current.supervise();
    }
  }

  void update(LiveKeys next) {
    log.onChange(live, next);
    times.onChange(live, next, JobClock.now(client));
    live = next;
    isLiveOutdated = false;
    if (next.stateKey().isPresent() && !stored.isDone()) {
      steps.deliver(() -> stored.complete(null));
    }
    passOnStop();
    advance();
  }

  private void passOnStop() {
    RunningJob current = run;
    if (current != null && current.isStoppedIn(live)) {
      current.stop();
    }
  }

  /**
   * Stops the job, so that it starts no further run. The call can be repeated.
   *
   * @param removal completes when the declaration is removed. Only the first call has it
   * @param grace is the time after which the current run is interrupted. It is empty if that run
   *     itself closes the job
   */
  void stop(Optional<CompletableFuture<Void>> removal, Optional<Duration> grace) {
    boolean isFirst = undeclared == null;
    if (isFirst) {
      undeclared = removal.orElseGet(() -> ParkingFuture.completedFuture(null));
      steps.deliver(() -> stored.complete(null));
    }
    RunningJob current = run;
    if (current != null) {
      current.onJobClosing(isFirst ? grace : Optional.empty());
    }
    advance();
  }

  void advance() {
    if (undeclared == null) {
      RunHold awaited =
          shared
              .awaited()
              .computeIfPresent(keys.name(), (name, hold) -> hold.isGivenUpIn(live) ? null : hold);
      long token = awaited != null && awaited.hasSessionEnded() ? awaited.fencingToken() : 0;
      shared.declarations().setAwaitedRun(keys.name(), token);
    }
    if (undeclared != null && state != State.BUSY) {
      alarm.close();
      delay.close();
      var _ = undeclared.thenRunAsync(() -> stopped.complete(null), client.callbackExecutor());
      return;
    }
    if (state == State.BUSY || state == State.QUEUED) {
      return;
    }
    Plan plan = plan();
    if (plan instanceof Write write && write.change().isRunning()) {
      if (state == State.IDLE) {
        defer(write.change());
      }
      return;
    }
    state = State.IDLE;
    delay.put(() -> {});
    switch (plan) {
      case Write write -> send(write);
      case Wait(var until) ->
          alarm.put(until.map(time -> shared.alarms().at(time, this::advance)).orElse(() -> {}));
    }
  }

  private Plan plan() {
    if (undeclared != null
        || shared.tasks().isClosing()
        || isLiveOutdated
        || live.runningOn().isPresent()
        || session().isEmpty()
        || hasProblem()) {
      return NOTHING;
    }
    Instant now = JobClock.now(client);
    if (live.state().isEmpty()) {
      return new Write(Change.from(JobState.first(times.firstPosition())), false);
    }
    JobState known = live.state().get();
    return planner.plan(
        new Planner.Situation(
            known,
            times.position(known, now),
            live.isPaused(),
            live.request().isPresent(),
            times.availability(live, now),
            now));
  }

  /**
   * Returns the current session, but only once the keys show its declaration. That proves that our
   * copy of the keys is recent enough to act on.
   */
  private Optional<Session> session() {
    return shared
        .context()
        .sessions()
        .current()
        .filter(own ->
            live.instances().withSession(own.leaseId()).filter(this::hasOwnSchedule).isPresent());
  }

  private boolean hasOwnSchedule(Instance instance) {
    String other = instance.declared().schedule();
    if (spellings.size() >= SPELLINGS_MAX) {
      spellings.clear();
    }
    return other.equals(declaration.schedule())
        || spellings.computeIfAbsent(
            other, text -> ScheduleText.isSame(text, declaration.schedule()));
  }

  private boolean hasProblem() {
    Instance latest = live.instances().stream().findFirst().orElseThrow();
    String problem = "";
    if (live.stateKey().isPresent() && live.state().isEmpty()) {
      problem =
          "its key %s is damaged or from a later version; upgrade, or delete the key"
              .formatted(keys.state().utf8());
    } else if (shared.awaited().containsKey(keys.name())) {
      problem =
          "an earlier run has lost its session and still works; if it never returns, give it up,"
              + " and see CurrentWork.onStop and JobOptions.withGiveUpAfter";
    } else if (hanging >= HANGING_MAX) {
      problem = hanging + " earlier runs ignore their interrupts, and have not returned";
    } else if (!hasOwnSchedule(latest)) {
      problem =
          "an instance that started later has the schedule %s instead of %s"
              .formatted(
                  ScheduleText.display(latest.declared().schedule()),
                  ScheduleText.display(declaration.schedule()));
    }
    log.onProblem(problem);
    return !problem.isEmpty();
  }

  /**
   * Waits for this instance's turn to claim a run. The repeat of a cut-off run prefers the instance
   * that started last, because a rolling deployment will not stop that one.
   */
  private void defer(Change claim) {
    List<LeaseId> latestFirst =
        live.instances().stream().filter(this::hasOwnSchedule).map(Instance::lease).toList();
    List<LeaseId> order =
        claim.attempt().cutOffs() > 0 ? latestFirst : Preference.byHash(keys.name(), latestFirst);
    int rank = session().map(own -> order.indexOf(own.leaseId())).orElse(0);
    if (rank == 0) {
      enqueue();
    } else {
      state = State.DEFERRING;
      Duration interval = planner.interval(claim.attempt().startedAt());
      delay.put(steps.schedule(Preference.delay(rank, interval), this::enqueue));
    }
  }

  private void enqueue() {
    state = State.QUEUED;
    steps.whenDone(shared.limit().enter(), this::onRoom);
  }

  private void onRoom() {
    Optional<Session> session = session();
    if (session.isPresent() && plan() instanceof Write write && write.change().isRunning()) {
      claim(session.get(), write);
    } else {
      endTurn();
    }
  }

  private void send(Write write) {
    state = State.BUSY;
    isLiveOutdated = true;
    Optional<Session> session = session();
    Txn txn = client.txn().when(live.unchanged(keys)).then(write.change().writes(keys));
    steps.whenDone(
        Retry.untilAnswered(
            client, txn::commit, failure -> session.filter(Session::isAlive).isEmpty()),
        result -> {
          if (result.succeeded()) {
            log.onWritten(write.change());
          }
          becomeIdle();
        },
        failure -> {
          pauseAfter(failure);
          becomeIdle();
        });
  }

  private void claim(Session session, Write write) {
    state = State.BUSY;
    isLiveOutdated = true;
    List<Op> writes = new ArrayList<>(write.change().writes(keys));
    if (write.takesRequest()) {
      writes.add(Op.delete(keys.requested()));
    }
    ContenderKey key = new ContenderKey(session, keys.running(), Bytes.of(planner.instance()));
    steps.whenDone(
        key.enterWith(live.unchanged(keys), writes, failure -> session.state().isFinal()),
        token -> {
          if (token.isPresent()) {
            start(new RunHold(key, token.get()), write.change());
          } else {
            steps.whenDone(key.abandon(), this::endTurn);
          }
        },
        failure -> {
          pauseAfter(failure);
          steps.whenDone(key.abandon(), this::endTurn);
        });
  }

  private void start(RunHold hold, Change claim) {
    log.onWritten(claim);
    RunningJob started = new RunningJob(shared, keys, planner.options(), hold, claim.state());
    run = started;
    shared.runs().add(started);
    shared.awaited().put(keys.name(), hold);
    steps.whenDone(started.returned(), () -> stopAwaiting(hold));
    passOnStop(); // The watch can be faster than the answer to the claim.
    boolean isWanted = undeclared == null;
    steps.deliver(isWanted ? () -> started.start(work) : started::withdraw);
    steps.whenDone(started.released(), () -> onReleased(started, hold));
  }

  /** A run counts against the limit of running jobs until its work has returned. */
  private void onReleased(RunningJob released, RunHold hold) {
    run = null;
    shared.runs().remove(released);
    if (released.returned().isDone()) {
      endTurn();
      return;
    }
    hanging++;
    Optional<Registration> patience =
        planner.options().giveUpAfter().map(time -> steps.schedule(time, () -> stopAwaiting(hold)));
    becomeIdle();
    steps.whenDone(
        released.returned(),
        () -> {
          hanging--;
          shared.limit().leave();
          patience.ifPresent(Registration::close);
          advance();
        });
  }

  private void stopAwaiting(RunHold hold) {
    if (shared.awaited().remove(keys.name(), hold)) {
      shared.advance().accept(keys.name());
    }
  }

  /**
   * Plans again after a pause. A write that has failed may have had no effect, and the watch then
   * reports nothing that would wake the job.
   */
  private void pauseAfter(Throwable failure) {
    if (session().filter(Session::isAlive).isPresent() && !Failures.isClientClosed(failure)) {
      shared.onRefused().accept(failure);
    }
    steps.schedule(
        Backoff.about(PAUSE_AFTER_REFUSAL, client),
        () -> {
          isLiveOutdated = false;
          advance();
        });
  }

  private void endTurn() {
    shared.limit().leave();
    becomeIdle();
  }

  private void becomeIdle() {
    state = State.IDLE;
    advance();
  }
}

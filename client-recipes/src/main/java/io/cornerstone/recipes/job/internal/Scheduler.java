package io.cornerstone.recipes.job.internal;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Lifecycle.Phase;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.shared.ThisProcess;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.job.internal.layout.JobCopy;
import io.cornerstone.recipes.job.internal.layout.LiveKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled jobs of one coordinator. They share one watch, one timer for due times, one pool of
 * threads, and the steps that own their state. Nothing starts before the first job.
 *
 * <p>The scheduler decides nothing about a run. It keeps a copy of the keys of all jobs, and tells
 * each {@link Job} when its keys have changed. It also declares the jobs in each new session. A
 * periodic tick repairs what an error may have broken off, and updates the meters.
 */
public final class Scheduler {
  private static final Log LOG = Log.of(Scheduler.class);

  /**
   * Due times have a timer of their own, so this interval bounds only the delay of a repair and the
   * age of the meters. Each tick visits all jobs.
   */
  private static final Duration TICK_INTERVAL = Duration.ofSeconds(10);

  /**
   * Seven ticks in a row span the minute that the warning names. A shorter crowd, as when many jobs
   * are due at the full hour, causes no warning.
   */
  private static final int CROWDED_TICKS_TO_WARN = 7;

  /**
   * A missing permission refuses each job at each try. The scheduler logs only one of these
   * refusals in this time.
   */
  private static final Duration REFUSAL_LOG_INTERVAL = Duration.ofMinutes(1);

  private final Context context;
  private final Client client;
  private final CoordinatorOptions options;
  private final Shared shared;
  private final SerialExecutor steps;
  private final Declarations declarations;
  private final Slot ticks = new Slot();

  /** The threads of the user read this map. All fields below it belong to the steps. */
  private final Map<String, Job> names = new ConcurrentHashMap<>();

  private final Map<String, Job> jobs = new LinkedHashMap<>();

  /** This map also has the keys of the jobs that only other instances declare. */
  private final Map<String, JobCopy> copies = new HashMap<>();

  private boolean isStarted;

  /** Counts the ticks in a row at which due jobs have waited for the limit of running jobs. */
  private int crowdedTicks;

  private @Nullable Deadline nextRefusalLog;

  /**
   * All jobs of a scheduler share these objects.
   *
   * @param awaited has, by the name of its job, the hold of each run that still works and was not
   *     given up. It outlasts a job that is closed, since the name can be scheduled again
   * @param runs has the runs that are not released yet, also those of closed jobs
   * @param advance lets the job that has a name now plan again
   */
  record Shared(
      Context context,
      SerialExecutor steps,
      Declarations declarations,
      Map<String, RunHold> awaited,
      Set<RunningJob> runs,
      Consumer<String> advance,
      Alarms alarms,
      FairGate limit,
      Tasks tasks,
      Consumer<Throwable> onRefused,
      String application) {}

  public Scheduler(Context context, CoordinatorOptions options) {
    Environment environment = Environment.of(context.client());
    this.context = context;
    this.client = context.client();
    this.options = options;
    this.steps = new SerialExecutor(environment);
    this.declarations = new Declarations(environment, steps, this::logRefusal);
    this.shared =
        new Shared(
            context,
            steps,
            declarations,
            new HashMap<>(),
            new LinkedHashSet<>(),
            name -> Optional.ofNullable(jobs.get(name)).ifPresent(Job::advance),
            new Alarms(client, steps),
            new FairGate(options.runningJobsMax()),
            context.runner().tasks(),
            this::logRefusal,
            ThisProcess.identity(client, options.applicationName().orElse(""), "").application());
    context.lifecycle().add(Phase.RELEASE, this::recordShutdowns);
  }

  /** The coordinator is closing, and has stopped waiting for the work. */
  private CompletableFuture<Void> recordShutdowns() {
    CompletableFuture<Void> recorded = new ParkingFuture<>();
    steps.execute(() -> {
      CompletableFuture<?>[] writes =
          shared.runs().stream()
              .map(RunningJob::recordShutdown)
              .toArray(CompletableFuture<?>[]::new);
      var _ = ParkingFuture.allOf(writes).thenRun(() -> recorded.complete(null));
    });
    return recorded;
  }

  /** Adds a job until the result is closed. */
  public Registration add(String name, Schedule schedule, JobOptions options, JobRun.Work work) {
    checkArgument(
        ScheduleText.onlyTime(requireNonNull(schedule, "schedule").toString()).isEmpty(),
        "a job needs a recurring schedule; for one time, use coordinator.timers(name, codec).set");
    Planner planner =
        new Planner(schedule, requireNonNull(options, "options"), context.instanceName());
    Job job =
        new Job(
            shared,
            JobKeys.named(Arguments.requireName(name)),
            planner,
            requireNonNull(work, "work"));
    context.lifecycle().requireOpen();
    Registration claim = context.names().claim(name, NameUse.SCHEDULE);
    if (names.putIfAbsent(name, job) != null) {
      claim.close();
      throw new IllegalStateException(
          "the job "
              + Printable.of(name)
              + " is scheduled twice; give one another name, or close the first");
    }
    steps.execute(() -> start(name, job));
    return context.lifecycle().addWork(() -> stop(name, job, claim), job::runsOnThisThread);
  }

  /** If this instance has just added the job, waits up to a call timeout until it is stored. */
  public void awaitStored(String name) throws InterruptedException {
    Job job = names.get(name);
    if (job != null) {
      Deadline.ofCall(client).await(job.stored());
    }
  }

  /** Whether this instance has the job, and stores its state whenever that is missing. */
  public boolean keepsStored(String name) {
    return names.containsKey(name) && !context.lifecycle().hasBegunClosing();
  }

  private void start(String name, Job job) {
    if (!isStarted) {
      isStarted = true;
      open();
    }
    jobs.put(name, job);
    if (!context.lifecycle().hasBegunClosing()) {
      declarations.add(name, job.declaration());
    }
    job.update(liveKeys(name));
  }

  private void open() {
    List<Registration> parts =
        List.of(
            RangeFollower.start(client, JobKeys.allLive(""), new Follower()),
            JobClock.onMoved(() -> steps.execute(shared.alarms()::check)),
            context.lifecycle().whenClosing(() -> steps.execute(declarations::removeAll)),
            shared.alarms(),
            ticks);
    var _ = context.sessions().onSession(session -> steps.execute(this::declareAgain));
    var _ = context.sessions().onEnded(() -> parts.forEach(Registration::close));
    tick();
  }

  private void declareAgain() {
    context.sessions().current().ifPresent(declarations::onSession);
  }

  private CompletableFuture<?> stop(String name, Job job, Registration claim) {
    claim.close();
    Optional<Duration> patience =
        job.runsOnThisThread()
            ? Optional.empty()
            : Optional.of(options.closeTimeout().dividedBy(2));
    steps.execute(() ->
        job.stop(
            jobs.remove(name, job) ? Optional.of(declarations.remove(name)) : Optional.empty(),
            patience));
    names.remove(name, job);
    return job.stopped();
  }

  private void apply(Map<Bytes, Optional<KeyValue>> changes) {
    Set<String> changed = new LinkedHashSet<>();
    changes.forEach((key, value) ->
        JobKeys.of(key)
            .ifPresent(job -> {
              store(job.name(), key, value);
              declarations.onChanged(job.name(), key, value.map(KeyValue::value));
              changed.add(job.name());
            }));
    for (String name : changed) {
      Job job = jobs.get(name);
      if (job != null) {
        job.update(liveKeys(name));
      }
    }
  }

  private void store(String name, Bytes key, Optional<KeyValue> value) {
    JobCopy copy = copies.computeIfAbsent(name, same -> new JobCopy(JobKeys.named(name)));
    value.ifPresentOrElse(copy::put, () -> copy.remove(key));
    if (copy.isEmpty()) {
      copies.remove(name);
    }
  }

  private LiveKeys liveKeys(String name) {
    return requireNonNullElseGet(copies.get(name), () -> new JobCopy(JobKeys.named(name))).read();
  }

  private void tick() {
    ticks.put(steps.schedule(TICK_INTERVAL, this::tick));
    shared.alarms().check(); // An error such as OutOfMemoryError may have ended their timer.
    jobs.values().forEach(Job::supervise);
    crowdedTicks = shared.limit().hasWaiters() ? crowdedTicks + 1 : 0;
    if (crowdedTicks == CROWDED_TICKS_TO_WARN) {
      LOG.warn(
          "due jobs have often had to wait in the last minute, because this instance runs {} jobs already; see"
              + " CoordinatorOptions.withRunningJobsMax",
          options.runningJobsMax());
    }
    client
        .recipeObserver()
        .ifPresent(observer -> jobs.forEach((name, job) -> job.reportTo(observer)));
  }

  private void logRefusal(Throwable refusal) {
    if (nextRefusalLog == null || nextRefusalLog.leftNanos() == 0) {
      nextRefusalLog = Deadline.after(REFUSAL_LOG_INTERVAL, client);
      LOG.error(
          "scheduled jobs cannot run on this instance: {}{}; trying again",
          refusal.getMessage(),
          Failures.isDenied(refusal)
              ? "; its user must be allowed to read and write the prefix " + JobKeys.ROOT
              : "");
    }
  }

  /** Passes the keys that have changed to the steps, whole revisions at a time. */
  private final class Follower implements RangeFollower.Listener {
    private final Set<Bytes> changed = new LinkedHashSet<>();

    @Override
    public void onChanged(Bytes key) {
      changed.add(key);
    }

    @Override
    public void onKeys(Map<Bytes, KeyValue> keys) {
      Map<Bytes, Optional<KeyValue>> changes = new LinkedHashMap<>();
      changed.forEach(key -> changes.put(key, Optional.ofNullable(keys.get(key))));
      changed.clear();
      steps.execute(() -> apply(changes));
    }

    @Override
    public boolean continuesAfter(EtcdException refusal) {
      steps.execute(() -> logRefusal(refusal));
      return true;
    }

    @Override
    public void onEnded(EtcdException clientClosed) {}
  }
}

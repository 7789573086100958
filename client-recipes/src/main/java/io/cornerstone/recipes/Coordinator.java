package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.LastingData;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.internal.LeaderFollower;
import io.cornerstone.recipes.election.internal.LeaderLoop;
import io.cornerstone.recipes.election.internal.LeaderWork;
import io.cornerstone.recipes.election.internal.PeriodicRuns;
import io.cornerstone.recipes.internal.coordinator.Closer;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Holders;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.layout.OnceRecord;
import io.cornerstone.recipes.internal.layout.Rate;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.job.internal.Scheduler;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.partition.internal.Owners;
import io.cornerstone.recipes.partition.internal.PartitionMember;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.session.EphemeralKey;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.ShardedCounter;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The entry point to the recipes. Thread-safe; create one in each process, and share it.
 *
 * <pre>{@code
 * try (Coordinator coordinator = Coordinator.connect("http://127.0.0.1:2379")) {
 *   coordinator.lock("locks/report").run(Duration.ofSeconds(5), hold -> writeReport());
 * }
 * }</pre>
 *
 * <p>What it returns lives as long as it does, across outages and lost sessions. Calls block, can
 * be interrupted, and throw the exceptions of the cluster unwrapped. Listeners may block, unless
 * the client has a callback executor of your own. After {@link #close}, calls that would start
 * something throw {@link IllegalStateException}. A call that only reads or writes can throw {@code
 * EtcdException} instead, or succeed if the client is your own.
 *
 * <p>Anything can be looked up for each use, and names that are no longer used take bounded memory.
 * A lookup of a service or configuration reads the cluster, so keep those in fields.
 *
 * <p>Locks, elections, periodic jobs, groups and services keep their keys directly under their
 * names, so each kind needs its own name. While a name is in use for one kind, a use for another
 * throws {@link IllegalStateException}. The same holds for a lock and a read-write lock, which
 * would not exclude each other. Queues, timers, partitions, rate limiters and {@link #once} can
 * share a name with all of them, and a scheduled job with all but a periodic job.
 */
public final class Coordinator implements AutoCloseable {
  private final Context context;
  private final Scheduler scheduler;
  private final NamedLocks locks;
  private final Closer closer;
  private final Map<String, PartitionMember> partitionMembers = new ConcurrentHashMap<>();
  private final Multiset<String> entered = ConcurrentHashMultiset.create(); // Double barriers.

  private Coordinator(Client client, boolean ownsClient, CoordinatorOptions options) {
    this.context = Context.of(client, options);
    this.scheduler = new Scheduler(context, options);
    this.locks = new NamedLocks(context);
    this.closer = new Closer(context, ownsClient);
  }

  /**
   * Connects to a cluster, as {@link Client#connect(String...)} does. Succeeds while it is down.
   */
  public static Coordinator connect(String... endpoints) {
    return new Coordinator(Client.connect(endpoints), true, CoordinatorOptions.DEFAULT);
  }

  /** Connects with a client of this configuration. */
  public static Coordinator connect(ClientConfig config) {
    return connect(config, CoordinatorOptions.DEFAULT);
  }

  /** Connects with a client of this configuration, and with options. */
  public static Coordinator connect(ClientConfig config, CoordinatorOptions options) {
    Context.requireConsistent(requireNonNull(options, "options")); // Before a client exists.
    return new Coordinator(Client.connect(config), true, options);
  }

  /** Uses a client, which the caller closes after the coordinator. */
  public static Coordinator of(Client client) {
    return of(client, CoordinatorOptions.DEFAULT);
  }

  /** As {@link #of(Client)}, with options. */
  public static Coordinator of(Client client, CoordinatorOptions options) {
    return new Coordinator(
        requireNonNull(client, "client"), false, requireNonNull(options, "options"));
  }

  /** The lock with this name. Sends no request. */
  public CoordinatedLock lock(String name) {
    return locks.lock(name);
  }

  /**
   * The {@linkplain #lock locks} with these names, which a call takes together or not at all. Such
   * calls never deadlock each other. The work can take each of the locks again. A thread that holds
   * only some of them gets {@link IllegalStateException}, since it could deadlock. Sends no
   * request.
   *
   * @param names from 1 to 100, in any order; a name may occur twice
   */
  public CoordinatedAccess locks(String... names) {
    return locks(Arrays.asList(names));
  }

  /** As {@link #locks(String...)}, for a collection. */
  public CoordinatedAccess locks(Collection<String> names) {
    return locks.locks(names);
  }

  /**
   * The lock with this name, for short and frequent holds of many threads. They hand it to each
   * other without a request, for up to 20 ms at a time; see {@link CohortMutex} for what that means
   * for tokens. It is reentrant, and excludes {@link #lock} of the same name. Sends no request.
   */
  public CoordinatedAccess cohortLock(String name) {
    return locks.cohortLock(name);
  }

  /** The read-write lock with this name. Sends no request. */
  public CoordinatedReadWriteLock readWriteLock(String name) {
    return locks.readWriteLock(name);
  }

  /**
   * The semaphore with this name. Sends no request.
   *
   * @param permits how many can be held at a time; while instances differ, each applies its own.
   *     After {@link CoordinatedSemaphore#setPermits} for this name, that number applies instead.
   */
  public CoordinatedSemaphore semaphore(String name, int permits) {
    return new CoordinatedSemaphore(context, Arguments.requireName(name), permits);
  }

  /**
   * Takes part in the {@link Election} of this name, and tells a listener when this instance starts
   * and stops leading. After each term, the instance campaigns again.
   */
  @CanIgnoreReturnValue
  public LeaderTask lead(String name, LeaderTask.Listener listener) {
    return LeaderTask.start(context, name, requireNonNull(listener, "listener"));
  }

  /**
   * Runs a task on a thread of its own whenever this instance leads the {@link Election} of this
   * name. The task is interrupted before the leadership passes on. <b>The leadership ends when the
   * task returns</b> or throws; the instance then campaigns again after a second. To start
   * something that runs on, use a {@link LeaderTask.Listener}.
   */
  @CanIgnoreReturnValue
  public LeaderTask lead(String name, CoordinatedHold.Work<Exception> task) {
    return LeaderTask.start(context, name, requireNonNull(task, "task"));
  }

  /**
   * Runs a job at each due time, on one of the instances that schedule this name. Runs never
   * overlap. A run that is cut off is repeated, and the latest missed time is caught up. Does not
   * wait for the cluster.
   *
   * @throws IllegalStateException if this coordinator has a job with this name already
   * @throws IllegalArgumentException for {@link Schedule#at}, which needs {@link #timers}, and for
   *     a cron expression that no date matches, such as one for April 31
   */
  @CanIgnoreReturnValue
  public CoordinatedJob schedule(String name, Schedule schedule, JobRun.Work work) {
    return schedule(name, schedule, JobOptions.DEFAULT, work);
  }

  /** As {@link #schedule(String, Schedule, JobRun.Work)}, with options. */
  @CanIgnoreReturnValue
  public CoordinatedJob schedule(
      String name, Schedule schedule, JobOptions options, JobRun.Work work) {
    if (!requireNonNull(schedule, "schedule").equals(Schedule.onDemand())) {
      schedule.requireAnyTime("use Schedule.onDemand() for a job without due times");
    }
    LastingData.of(client()).noteUse("the state of the job", name);
    return new CoordinatedJob(
        context, scheduler, name, scheduler.add(name, schedule, options, work));
  }

  /** The scheduled job with this name, to read and control it. Sends no request. */
  public CoordinatedJob job(String name) {
    return new CoordinatedJob(context, scheduler, Arguments.requireName(name), () -> {});
  }

  /**
   * Runs a job once per period among all instances, on the leader of the election of this name. The
   * first run starts at once. Later runs start a period after the start of the previous one, and
   * never overlap. No wall clock is used. If a shutdown cuts a run off, the next leader repeats it
   * at once. A run that fails, or is lost with its process or session, is not repeated; {@link
   * #schedule} can repeat it, and keeps a history.
   *
   * @param period positive, and the same for all instances
   */
  @CanIgnoreReturnValue
  public LeaderTask runEvery(String name, Duration period, CoordinatedHold.Work<Exception> job) {
    Arguments.requirePositive(period, "period");
    PeriodicRuns runs = new PeriodicRuns(context, name, period, requireNonNull(job, "job"));
    return new LeaderTask(
        LeaderLoop.start(
            context, name, NameUse.JOB, LeaderWork.ofLoop(runs), context.runner().tasks()));
  }

  /**
   * Reads who leads the election of {@link #lead} or {@link #runEvery} with this name. An instance
   * that has died stays the leader until its session expires.
   *
   * @return the {@linkplain CoordinatorOptions#withInstanceName name of the instance}; empty if
   *     there is no candidate, or another kind of recipe holds the name
   */
  public Optional<String> leader(String name) throws InterruptedException {
    return Holders.leader(context, name);
  }

  /** As {@link #leader}, followed by the names of the waiting candidates in their order. */
  public List<String> candidates(String name) throws InterruptedException {
    return Holders.candidates(context, name);
  }

  /**
   * Calls a listener with the current {@link #leader}, and after each change, on the callback
   * executor, until the result is closed. Quick changes may be reported as one. In an outage there
   * is no call, so the last one may name an instance that no longer leads.
   */
  @CanIgnoreReturnValue
  public Registration onLeaderChange(String name, Consumer<? super Optional<String>> listener) {
    return LeaderFollower.start(context, name, listener);
  }

  /**
   * Shares numbered {@link Partitions} with the other instances that use this name, and runs a task
   * for each one that this instance owns. The task is interrupted before its partition moves. Joins
   * in the background.
   *
   * @param count from 1 to 8,192. An instance with another count than most others logs a warning
   *     and gets no partitions.
   * @throws IllegalStateException if this coordinator already has open partitions of this name
   */
  @CanIgnoreReturnValue
  public Partitions partitions(String name, int count, Partitions.Task task) {
    return Partitions.start(context, partitionMembers, name, count, requireNonNull(task, "task"));
  }

  /** As {@link #partitions(String, int, Partitions.Task)}, without a thread for each partition. */
  @CanIgnoreReturnValue
  public Partitions partitions(String name, int count, Partitions.Listener listener) {
    requireNonNull(listener, "listener");
    return Partitions.start(context, partitionMembers, name, count, listener);
  }

  /**
   * Reads who owns a partition, with two requests. An instance that has died stays the owner until
   * its session expires.
   *
   * @return the {@linkplain CoordinatorOptions#withInstanceName name of the instance}; empty while
   *     the partition has no owner
   */
  public Optional<String> ownerOfPartition(String name, int partition) throws InterruptedException {
    Arguments.requireNotNegative(partition, "partition");
    return Owners.read(client(), name, count -> partition);
  }

  /**
   * As {@link #ownerOfPartition}, for the {@linkplain Partitions#partitionOf partition of a key}.
   */
  public Optional<String> ownerOfKey(String name, String key) throws InterruptedException {
    requireNonNull(key, "key");
    return Owners.read(client(), name, count -> Partitions.partitionOf(key, count));
  }

  /** The rate limiter with this name and a burst of one period's permits. Sends no request. */
  public CoordinatedRateLimiter rateLimiter(String name, int permits, Duration period) {
    return rateLimiter(name, permits, period, permits);
  }

  /**
   * The rate limiter with this name; earlier objects of the name get this rate too. Sends no
   * request. While instances differ in the rate, the highest one applies to all of them together.
   *
   * @param permits how many all instances together get in each period
   * @param burst how many can be taken at once after an idle time; 1 spaces them evenly
   */
  public CoordinatedRateLimiter rateLimiter(String name, int permits, Duration period, int burst) {
    return new CoordinatedRateLimiter(context, name, new Rate(permits, period, burst));
  }

  /**
   * Runs work on the calling thread, unless it has completed under this name before, in any
   * process. Waits while another caller runs it, and through an outage. So the work is complete
   * when this method returns. Work that throws, is interrupted or dies runs again for the next
   * caller.
   *
   * @return whether this call has run the work
   * @throws HoldLostException if the work was interrupted, or not recorded, for lack of a session
   * @throws IllegalStateException if the work is not done yet, and the thread is in an open Spring
   *     transaction, whose rollback would leave it recorded; begin the transaction inside the work
   */
  @CanIgnoreReturnValue
  public <E extends Exception> boolean once(String name, CoordinatedHold.Work<E> work)
      throws E, InterruptedException {
    return runOnce(name).run(work);
  }

  /**
   * As {@link #once(String, CoordinatedHold.Work)}, but waits for a limited time.
   *
   * @param timeout how long to wait for the cluster and for another caller; zero or more. It does
   *     not limit the work. A timeout below a second is extended until the cluster has answered.
   * @throws TimeoutException if the work is not known to be complete, and this call has not run it
   */
  @CanIgnoreReturnValue
  public <E extends Exception> boolean once(
      String name, Duration timeout, CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    return runOnce(name).run(context.deadline(timeout), work);
  }

  private RunOnce runOnce(String name) {
    LastingData.of(client()).noteUse("the record of", "once(" + name + ")");
    return new RunOnce(context, Arguments.requireName(name), lock(OnceRecord.lockName(name)));
  }

  /**
   * Follows the configuration in a key. Waits for a stored value at most for one call timeout. The
   * default applies while the key does not exist. After a start in an outage, it also applies until
   * a valid value is known.
   *
   * @throws IllegalStateException if the stored value is invalid, and no {@linkplain
   *     CoordinatedConfig earlier lookup} has a valid one
   */
  public <T> CoordinatedConfig<T> config(String key, Codec<T> codec, T defaultValue)
      throws InterruptedException {
    LastingData.of(client()).noteUse("the configuration", key);
    return CoordinatedConfig.open(context, key, codec, defaultValue);
  }

  /** Follows a service. Waits for its instances at most for one call timeout. */
  public <T> CoordinatedService<T> service(String name, Codec<T> codec)
      throws InterruptedException {
    return CoordinatedService.open(context, name, codec);
  }

  /** The group with this name. Sends no request. */
  public CoordinatedGroup group(String name) {
    return new CoordinatedGroup(context, name);
  }

  /**
   * Keeps a key with a value, as an {@link EphemeralKey} does, while this coordinator has a
   * session. Waits for the cluster at most for one call timeout, and continues in the background.
   */
  @CanIgnoreReturnValue
  public <T> CoordinatedEntry<T> ephemeralKey(String key, Codec<T> codec, T value)
      throws InterruptedException {
    return CoordinatedEntry.start(
        context,
        Arguments.requireName(key),
        NameUse.EPHEMERAL_KEY,
        () -> {
          EphemeralKey kept = EphemeralKey.start(sessions(), key, codec.encode(value));
          return new CoordinatedEntry.Kept<>(
              kept.created(), next -> kept.update(codec.encode(next)), kept::closeAsync);
        });
  }

  /** The topic with this name. Sends no request. */
  public <T> CoordinatedTopic<T> topic(String name, Codec<T> codec) {
    return new CoordinatedTopic<>(context, name, codec);
  }

  /** The queue with this name and the default options. Sends no request. */
  public <T> CoordinatedQueue<T> queue(String name, Codec<T> codec) {
    return queue(name, codec, QueueOptions.DEFAULT);
  }

  /** The queue with this name. Sends no request. */
  public <T> CoordinatedQueue<T> queue(String name, Codec<T> codec, QueueOptions options) {
    context.lifecycle().requireAdmitted();
    LastingData.of(client()).noteUse("the queue", name);
    return new CoordinatedQueue<>(context, name, codec, options);
  }

  /** The timers with this name and the default options. Sends no request. */
  public <T> CoordinatedTimers<T> timers(String name, Codec<T> codec) {
    return timers(name, codec, QueueOptions.DEFAULT);
  }

  /**
   * The timers with this name. Sends no request.
   *
   * @param options those of a queue, but no capacity or visibility timeout
   */
  public <T> CoordinatedTimers<T> timers(String name, Codec<T> codec, QueueOptions options) {
    context.lifecycle().requireAdmitted();
    LastingData.of(client()).noteUse("the timers", name);
    return new CoordinatedTimers<>(context, name, codec, options);
  }

  /** The counter in this key. Sends no request. */
  public CoordinatedCounter counter(String name) {
    LastingData.of(client()).noteUse("the counter", name);
    return CoordinatedCounter.of(context, Arguments.requireName(name));
  }

  /**
   * The {@link ShardedCounter} with this name, for many instances that add at the same time. Sends
   * no request.
   *
   * @param shards from 1 to 256; at least the number of those instances
   */
  public CoordinatedSum shardedCounter(String name, int shards) {
    LastingData.of(client()).noteUse("the counter", name);
    ShardedCounter own = new ShardedCounter(client(), name, shards);
    var shared = context.states().handle(List.of(ShardedCounter.class, name, shards), () -> own);
    return new CoordinatedSum(context, own::get, delta -> shared.get().add(delta));
  }

  /** The barrier with this name. Sends no request. */
  public CoordinatedBarrier barrier(String name) {
    LastingData.of(client()).noteUse("the barrier", name);
    return new CoordinatedBarrier(context, name);
  }

  /**
   * A new member of the double barrier with this name. Sends no request.
   *
   * @param members how many must enter; the same for all instances
   */
  public CoordinatedDoubleBarrier doubleBarrier(String name, int members) {
    return new CoordinatedDoubleBarrier(context, entered, Arguments.requireName(name), members);
  }

  /** The client, for keys and for the asynchronous recipes. */
  public Client client() {
    return context.client();
  }

  /** The sessions, for the asynchronous recipes. The coordinator closes them. */
  public SessionKeeper sessions() {
    return context.sessions();
  }

  /** Closes this coordinator when the JVM shuts down, as on SIGTERM. Returns this coordinator. */
  @CanIgnoreReturnValue
  public Coordinator closeOnShutdown() {
    closer.closeOnShutdown();
    return this;
  }

  /** Waits until this coordinator is closed. Its own threads do not keep the JVM alive. */
  public void awaitClose() throws InterruptedException {
    closer.awaitClose();
  }

  /**
   * Says that the application has begun to shut down, if {@link #close} comes much later. No
   * further job, worker's item or task starts, and work that throws is cut off instead of failed. A
   * call that waits throws {@link IllegalStateException} if the cluster does not answer for one
   * call timeout. All else goes on until the close. It cannot be undone.
   */
  public void prepareToClose() {
    context.lifecycle().announceClose();
    context.waits().endInOutages();
  }

  /**
   * Unregisters its services, stops work, resigns, releases and leaves groups, in that order and
   * within the {@linkplain CoordinatorOptions#withCloseTimeout close timeout}, also during an
   * outage. Idempotent.
   *
   * <p>After it has unregistered a service, it serves all calls for another tenth of the timeout,
   * at most half a second. Then leaders are stopped. Jobs, handlers and threads that hold a lock
   * are interrupted after half of the timeout. Work that ignores the interrupt keeps its hold until
   * the session expires. A call from a task, a job, a handler or the work of a lock returns at
   * once, and closing continues on another thread; {@link #awaitClose} waits for it.
   */
  @Override
  public void close() {
    closer.close();
  }
}

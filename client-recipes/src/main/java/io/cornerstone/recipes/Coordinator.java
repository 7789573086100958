package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.internal.KeeperControl;
import io.cornerstone.recipes.internal.Names;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.internal.coordinator.Deadline;
import io.cornerstone.recipes.internal.coordinator.Futures;
import io.cornerstone.recipes.internal.coordinator.LeaderLoop;
import io.cornerstone.recipes.internal.coordinator.LockOwners;
import io.cornerstone.recipes.internal.coordinator.PeriodicRuns;
import io.cornerstone.recipes.internal.coordinator.Scope;
import io.cornerstone.recipes.internal.coordinator.ThisProcess;
import io.cornerstone.recipes.internal.coordinator.ThreadMutex;
import io.cornerstone.recipes.internal.coordinator.ThreadReadWriteLock;
import io.cornerstone.recipes.internal.coordinator.WeakRegistry;
import io.cornerstone.recipes.pubsub.Topic;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.EphemeralKey;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.Counter;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The entry point to the recipes. Thread-safe; create one per application.
 *
 * <pre>{@code
 * try (Coordinator coordinator = Coordinator.connect("http://127.0.0.1:2379")) {
 *   coordinator.lock("report").run(Duration.ofSeconds(5), hold -> writeReport(hold.fencingToken()));
 * }
 * }</pre>
 *
 * <p>What it returns lives as long as it does, across outages and lost sessions. Calls block, can
 * be interrupted, and throw the exceptions of the cluster unwrapped. Do not block in listeners.
 * After {@link #close}, calls that would start something throw {@link IllegalStateException}.
 *
 * <p>Anything can be looked up for each use, and names that are no longer used take no memory. A
 * lookup of a service or configuration reads the cluster, so keep those in fields.
 */
public final class Coordinator implements AutoCloseable {
  private final Scope scope;
  private final boolean ownsClient;
  private final Duration closeTimeout;
  private final WeakRegistry<ThreadMutex> locks = new WeakRegistry<>();
  private final WeakRegistry<ThreadReadWriteLock> readWriteLocks = new WeakRegistry<>();
  private final Set<LockOwners.Owner> lockOwners = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  private Coordinator(Client client, boolean ownsClient, CoordinatorOptions options) {
    this.scope =
        new Scope(sessions(client, options), options.instanceName(), options.closeTimeout());
    this.ownsClient = ownsClient;
    this.closeTimeout = options.closeTimeout();
  }

  private static SessionKeeper sessions(Client client, CoordinatorOptions options) {
    SessionKeeper sessions = SessionKeeper.start(client, options.sessionTtl());
    if (options.hasSelfDescription()) {
      KeeperControl.of(sessions)
          .describeAs(
              ThisProcess.identity(options.applicationName().orElse(""), options.instanceName()));
    }
    return sessions;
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
    requireNonNull(options, "options");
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
    ThreadMutex mutex =
        locks.get(Names.requireName(name), () -> new ThreadMutex(scope, name, lockOwners));
    return new CoordinatedLock(scope, name, mutex.lock());
  }

  /** The read-write lock with this name. Sends no request. */
  public CoordinatedReadWriteLock readWriteLock(String name) {
    ThreadReadWriteLock lock =
        readWriteLocks.get(
            Names.requireName(name), () -> new ThreadReadWriteLock(scope, name, lockOwners));
    return new CoordinatedReadWriteLock(scope, name, lock);
  }

  /**
   * The semaphore with this name. Sends no request.
   *
   * @param permits how many can be held at a time; the same for all instances
   */
  public CoordinatedSemaphore semaphore(String name, int permits) {
    return new CoordinatedSemaphore(scope, Names.requireName(name), permits);
  }

  /**
   * Runs a task on a thread of its own whenever this instance leads the {@link Election} of this
   * name. The task is interrupted before the leadership passes on. When it returns or throws, that
   * is logged, the instance resigns, and it campaigns again after a second.
   */
  @CanIgnoreReturnValue
  public LeaderTask lead(String name, CoordinatedHold.Work<Exception> task) {
    return start(new LeaderLoop(scope, name, asTask(requireNonNull(task, "task")), false));
  }

  /**
   * Runs a job once per period among all instances, on the leader of the election of this name. The
   * first run starts at once. Later runs start a period after the start of the previous one, and
   * never overlap. No wall clock is used. A run that fails is logged and not repeated.
   *
   * @param period positive, and the same for all instances
   */
  @CanIgnoreReturnValue
  public LeaderTask runEvery(String name, Duration period, CoordinatedHold.Work<Exception> job) {
    Timeouts.requirePositive(period, "period");
    PeriodicRuns runs =
        new PeriodicRuns(client(), name, period, asTask(requireNonNull(job, "job")));
    return start(new LeaderLoop(scope, name, runs, true));
  }

  /**
   * Reads who leads the election of {@link #lead} or {@link #runEvery} with this name. An instance
   * that has died stays the leader until its session expires.
   *
   * @return the {@linkplain CoordinatorOptions#withInstanceName name of the instance}; empty if
   *     there is no candidate
   */
  public Optional<String> leader(String name) throws InterruptedException {
    return Futures.get(new Election(client(), name).leader()).map(leader -> leader.value().utf8());
  }

  private LeaderLoop.Task asTask(CoordinatedHold.Work<Exception> work) {
    return (loop, leadership) -> work.run(new CoordinatedHold(client(), leadership));
  }

  private static LeaderTask start(LeaderLoop loop) {
    return new LeaderTask(loop, loop.start());
  }

  /**
   * Follows the configuration in a key. Waits for a stored value at most for one call timeout. The
   * default applies until a valid value is known, and while the key does not exist.
   */
  public <T> CoordinatedConfig<T> config(String key, Codec<T> codec, T defaultValue)
      throws InterruptedException {
    LiveConfig<T> config = LiveConfig.openWithDefault(client(), key, codec, defaultValue);
    return follow(
        new CoordinatedConfig<>(scope, config, defaultValue), config.ready(), config::close);
  }

  /** Follows a service. Waits for its instances at most for one call timeout. */
  public <T> CoordinatedService<T> service(String name, Codec<T> codec)
      throws InterruptedException {
    Service<T> service = new Service<>(client(), name, codec);
    ServiceView<T> view = service.discover();
    return follow(new CoordinatedService<>(scope, service, view), view.ready(), view::close);
  }

  private <T> T follow(T user, CompletableFuture<?> ready, Registration follower)
      throws InterruptedException {
    Scope.Part part = scope.addListener(follower);
    scope.closeWhenUnused(user, part);
    scope.settleOrClose(ready, part);
    return user;
  }

  /** The group with this name. Sends no request. */
  public CoordinatedGroup group(String name) {
    return new CoordinatedGroup(scope, new Group(client(), name));
  }

  /**
   * Keeps a key with a value, as an {@link EphemeralKey} does, while this coordinator has a
   * session. Waits for the cluster at most for one call timeout, and continues in the background.
   */
  @CanIgnoreReturnValue
  public <T> CoordinatedEntry<T> ephemeralKey(String key, Codec<T> codec, T value)
      throws InterruptedException {
    scope.requireOpen();
    EphemeralKey kept = EphemeralKey.start(sessions(), key, codec.encode(value));
    return CoordinatedEntry.start(
        scope, kept.created(), next -> kept.update(codec.encode(next)), kept::closeAsync);
  }

  /** The topic with this name. Sends no request. */
  public <T> CoordinatedTopic<T> topic(String name, Codec<T> codec) {
    return new CoordinatedTopic<>(scope, name, new Topic<>(client(), name, codec));
  }

  /** The queue with this name and the default options. Sends no request. */
  public <T> CoordinatedQueue<T> queue(String name, Codec<T> codec) {
    return queue(name, codec, QueueOptions.DEFAULT);
  }

  /** The queue with this name. Sends no request. */
  public <T> CoordinatedQueue<T> queue(String name, Codec<T> codec, QueueOptions options) {
    return CoordinatedQueue.open(scope, () -> new WorkQueue<>(sessions(), name, codec, options));
  }

  /** The counter in this key. Sends no request. */
  public CoordinatedCounter counter(String name) {
    return new CoordinatedCounter(new Counter(client(), name));
  }

  /** The barrier with this name. Sends no request. */
  public CoordinatedBarrier barrier(String name) {
    return new CoordinatedBarrier(scope, name);
  }

  /**
   * A new member of the double barrier with this name. Sends no request.
   *
   * @param members how many must enter; the same for all instances
   */
  public CoordinatedDoubleBarrier doubleBarrier(String name, int members) {
    return new CoordinatedDoubleBarrier(scope, Names.requireName(name), members);
  }

  /** The client, for keys and for the asynchronous recipes. */
  public Client client() {
    return scope.client();
  }

  /** The sessions, for the asynchronous recipes. The coordinator closes them. */
  public SessionKeeper sessions() {
    return scope.sessions();
  }

  /** Closes this coordinator when the JVM shuts down, as on SIGTERM. Returns this coordinator. */
  @CanIgnoreReturnValue
  public Coordinator closeOnShutdown() {
    Thread hook = new Thread(this::close, "cornerstone-shutdown");
    Runtime.getRuntime().addShutdownHook(hook);
    var unused = closed.thenRun(() -> removeHook(hook));
    return this;
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException expected) {
      // The JVM is shutting down.
    }
  }

  /** Waits until this coordinator is closed. Its own threads do not keep the JVM alive. */
  public void awaitClose() throws InterruptedException {
    Futures.get(closed.copy());
  }

  /**
   * Stops work, resigns, releases and unregisters, in that order and within the {@linkplain
   * CoordinatorOptions#withCloseTimeout close timeout}, also during an outage. Idempotent.
   *
   * <p>Leader tasks are interrupted at once. Jobs, handlers and threads that hold a lock are
   * interrupted after half of the timeout. Work that ignores the interrupt keeps its hold until the
   * session expires. A call from a task, a job, a handler or the work of a lock returns at once,
   * and closing continues on another thread; {@link #awaitClose} waits for it.
   */
  @Override
  public void close() {
    if (!scope.beginClosing()) {
      if (!scope.isWorking()) { // Otherwise the first call waits for this thread.
        Futures.awaitDoneUninterruptibly(closed, Deadline.after(closeTimeout));
      }
    } else if (scope.isInsideWork()) {
      Thread closer = new Thread(this::closeNow, "cornerstone-close");
      closer.setDaemon(false);
      closer.start();
    } else {
      closeNow();
    }
  }

  private void closeNow() {
    try {
      scope.close();
      if (ownsClient) {
        client().close();
      }
    } finally {
      closed.complete(null);
    }
  }
}

package io.cornerstone.testkit.simulation;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.FormatMethod;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.testkit.history.History;
import io.cornerstone.testkit.history.Model;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.cornerstone.testkit.simulation.internal.BlockingThreads;
import io.cornerstone.testkit.simulation.internal.ClientNetwork;
import io.cornerstone.testkit.simulation.internal.ProcessThreads;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.etcd.Imitation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The machines, the network and the time of one simulation. Time passes only in {@link #await} and
 * {@link #advance}, which the scenario calls, but no callback.
 */
public final class World {
  /** The longest simulation. */
  static final Duration TIME_MAX = Duration.ofNanos(Long.MAX_VALUE);

  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final EventLog log;
  private final RandomGenerator random;
  private final SimEvents events = new SimEvents();
  private final ClientNetwork clients;
  private final Imitation imitation;
  private final BlockingThreads blocking = new BlockingThreads(this::awaitInRecipe);
  private final List<SimulatedCluster> clusters = new ArrayList<>();
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private @Nullable RandomFaults faults;
  private volatile @Nullable SimulationFailure failure;
  private final Set<Long> pauseEnds = new HashSet<>();
  private boolean isAdvancing;
  private long historyNanos;
  private long lastProcessId;

  World(EventLog log) {
    this.log = log;
    this.random = new Random(log.seed());
    this.clients = new ClientNetwork(events, random, log);
    this.imitation = Imitation.prepared(log.seed());
    log.useClock(events::now);
  }

  /** Starts a cluster and waits until its members serve clients. */
  public SimulatedCluster cluster(int members) {
    if (members < 1) {
      throw new IllegalArgumentException("a cluster needs a member: " + members);
    }
    final SimulatedCluster cluster = new SimulatedCluster(this, clusters.size() + 1, members);
    clusters.add(cluster);
    if (!imitation.differences().isEmpty()) {
      log("the members differ as etcd does: %s", imitation.differences());
    }
    cluster.members().forEach(SimulatedMember::restart);
    cluster.awaitReady();
    return cluster;
  }

  /** Creates a process for code under test that the scenario calls. */
  public SimulatedProcess process(String name) {
    return add(new SimulatedProcess(name, this, null));
  }

  /**
   * Creates a process that runs the given code, now and again after each {@linkplain
   * SimulatedProcess#restart restart}. The code starts its work and returns.
   */
  public SimulatedProcess process(String name, Consumer<? super SimulatedProcess> main) {
    final SimulatedProcess process =
        add(new SimulatedProcess(name, this, requireNonNull(main, "main")));
    process.start();
    return process;
  }

  private SimulatedProcess add(SimulatedProcess process) {
    if (machines().stream().anyMatch(machine -> machine.name().equals(process.name()))) {
      throw new IllegalArgumentException("there is a machine named " + process.name());
    }
    processes.add(process);
    return process;
  }

  int countProcesses() {
    return processes.size() + 1;
  }

  List<SimulatedMember> members() {
    return clusters.stream().flatMap(cluster -> cluster.members().stream()).toList();
  }

  List<SimulatedMachine> machines() {
    return Stream.<SimulatedMachine>concat(members().stream(), processes.stream()).toList();
  }

  /** Lets time pass until a future is complete, and returns its result as {@code join} does. */
  public <T extends @Nullable Object> T await(CompletionStage<T> stage) {
    final CompletableFuture<T> future = ParkingFuture.of(stage);
    await("a future", future::isDone);
    return Waiting.join(future);
  }

  /**
   * Lets time pass until a condition holds.
   *
   * @throws SimulationFailure if it does not within five simulated minutes
   */
  public void await(String what, BooleanSupplier condition) {
    if (!run(events.now() + PATIENCE.toNanos(), condition)) {
      throw failure(
          "waited "
              + Durations.text(PATIENCE)
              + " of simulated time for "
              + what
              + ". Work on other threads, such as"
              + " CompletableFuture.delayedExecutor, is not part of a simulation.",
          null);
    }
  }

  private void awaitInRecipe(long timeoutNanos, BooleanSupplier condition) {
    if (timeoutNanos > PATIENCE.toNanos()) {
      await("a blocking call", condition);
    } else {
      run(events.now() + timeoutNanos, condition);
    }
  }

  /** Returns when a pause that begins now ends, unless {@link #heal} ends it earlier. */
  long pauseEnd(Duration duration) {
    final long end = events.now() + TimeLimits.nanos(duration);
    pauseEnds.add(end);
    return end;
  }

  /**
   * Lets time pass.
   *
   * @throws IllegalArgumentException if the simulation would last longer than about 292 years
   */
  public void advance(Duration duration) {
    TimeLimits.requireAtMost(duration, TIME_MAX.minus(elapsed()), "the advance");
    run(events.now() + duration.toNanos(), () -> false);
  }

  /** Runs events until the condition holds, and returns true, or until the given time. */
  private boolean run(long untilNanos, BooleanSupplier condition) {
    checkThread();
    if (isAdvancing) {
      throw new IllegalStateException(
          "only the scenario itself lets time pass; callbacks must compose futures");
    }
    isAdvancing = true;
    try {
      while (!condition.getAsBoolean()) {
        final boolean hasRun = events.runNext(untilNanos);
        log.advanced();
        final SimulationFailure first = failure;
        if (first != null) {
          throw first;
        }
        if (!hasRun) {
          return false;
        }
      }
      return true;
    } finally {
      isAdvancing = false;
    }
  }

  /** Returns the simulated time since the start. */
  public Duration elapsed() {
    return Duration.ofNanos(events.now());
  }

  /**
   * Returns the source of all random decisions. Code under test and scenarios that use it are
   * repeated with the seed.
   */
  public RandomGenerator random() {
    return random;
  }

  /** Adds a line to the events that the report of a failure shows. */
  @FormatMethod
  public void log(String format, @Nullable Object... arguments) {
    log.event(String.format(Locale.ROOT, format, arguments));
  }

  /** Creates a history of operations, whose times are simulated ones. */
  public <I> History<I> newHistory(Model<?, I> model) {
    return new History<>(model, failure -> false, this::nextHistoryNanos);
  }

  /**
   * Creates a history of clients, whose times are simulated ones. Its check lets time pass until
   * the watchers have received everything.
   */
  public ClientHistory newClientHistory() {
    return new ClientHistory(this::nextHistoryNanos, nanos -> advance(Duration.ofNanos(nanos)));
  }

  /** No two operations begin or end at the same time, so that their order is known. */
  private long nextHistoryNanos() {
    historyNanos = Math.max(historyNanos + 1, events.now());
    return historyNanos;
  }

  /**
   * Causes random faults of these kinds, or of all kinds if none is given, until {@link #heal}.
   * Each fault ends after some seconds, so that the cluster makes progress between them. A second
   * call changes the kinds.
   */
  public void randomFaults(SimulatedFault... kinds) {
    final List<SimulatedFault> chosen =
        List.of(kinds.length == 0 ? SimulatedFault.values() : kinds);
    if (faults != null) {
      faults.choose(chosen);
      return;
    }
    final RandomFaults next = new RandomFaults(this, chosen);
    faults = next;
    next.start();
  }

  /**
   * Ends all faults: the network works, paused processes continue, and members that are down start
   * again. So do processes that were created with the code that they run.
   */
  public void heal() {
    log("all faults end");
    if (faults != null) {
      faults.stop();
      faults = null;
    }
    machines().forEach(SimulatedMachine::resume);
    events.bringForward(pauseEnds);
    pauseEnds.clear();
    clusters.forEach(cluster -> cluster.peers().mend());
    clients.mend();
    members().forEach(SimulatedMember::restart);
    List.copyOf(processes).stream()
        .filter(SimulatedProcess::canRestart)
        .forEach(SimulatedProcess::restart);
  }

  /** Lets nothing more arrive from one machine at another. The other direction still works. */
  public void cut(SimulatedMachine from, SimulatedMachine to) {
    if (from != to) {
      log("nothing arrives from %s at %s", from, to);
      setCut(from, to, true);
    }
  }

  /** Ends a {@link #cut}. */
  public void restore(SimulatedMachine from, SimulatedMachine to) {
    setCut(from, to, false);
  }

  /** Cuts both directions between a machine and all others. */
  public void isolate(SimulatedMachine machine) {
    log("%s is isolated", machine);
    for (SimulatedMachine other : machines()) {
      if (other != machine) {
        setCut(machine, other, true);
        setCut(other, machine, true);
      }
    }
  }

  private void setCut(SimulatedMachine from, SimulatedMachine to, boolean isCut) {
    clients.setCut(from.name(), to.name(), isCut);
    if (from instanceof SimulatedMember one && to instanceof SimulatedMember other) {
      clusters.stream()
          .filter(cluster -> cluster.members().contains(one) && cluster.members().contains(other))
          .forEach(cluster -> cluster.peers().setCut(one.id(), other.id(), isCut));
    }
  }

  /** Breaks the connections between clients and a member. New ones can be opened at once. */
  public void breakConnections(SimulatedMember member) {
    log("the connections of clients to %s break", member);
    clients.reset(member.host());
  }

  /** Passes every line of the log to an observer, also those about calls. */
  void observe(Consumer<String> observer) {
    log.observe(observer);
  }

  SimEvents events() {
    return events;
  }

  long nanos() {
    return events.now();
  }

  BlockingThreads blocking() {
    return blocking;
  }

  ClientNetwork clients() {
    return clients;
  }

  Imitation imitation() {
    return imitation;
  }

  ProcessThreads newThreads(String host) {
    return new ProcessThreads(host, ++lastProcessId, events, random, new Guard(), blocking);
  }

  /** Marks the run as failed. Returns the first failure of the run. */
  SimulationFailure failure(String what, @Nullable Throwable cause) {
    final SimulationFailure known = failure;
    if (known != null) {
      return known;
    }
    final SimulationFailure first = log.failure(what, cause);
    failure = first;
    return first;
  }

  /** Returns what ended the scenario: this exception, unless the run had failed before. */
  Throwable firstFailure(Throwable thrown) {
    final SimulationFailure known = failure;
    return known == null ? thrown : known;
  }

  /** Called after the scenario. */
  void end() {
    final SimulationFailure known = failure;
    if (known != null) {
      throw known; // The code under test has caught it.
    }
  }

  private void checkThread() {
    if (Thread.currentThread() != blocking.running()) {
      final String text =
          "code on the thread "
              + Thread.currentThread().getName()
              + " uses the simulation, which has a single thread. Take executors and timers from"
              + " SimulatedProcess.executor()";
      throw failure(text, new IllegalStateException(text));
    }
  }

  private final class Guard implements ProcessThreads.Guard {
    @Override
    public void checkThread() {
      World.this.checkThread();
    }

    @Override
    public void uncaught(Throwable thrown) {
      throw thrown instanceof SimulationFailure known
          ? known
          : failure("a task threw " + thrown, thrown);
    }
  }
}

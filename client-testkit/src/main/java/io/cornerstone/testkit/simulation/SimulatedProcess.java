package io.cornerstone.testkit.simulation;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.testkit.simulation.internal.ClientLoop;
import io.cornerstone.testkit.simulation.internal.ProcessExecutor;
import io.cornerstone.testkit.simulation.internal.ProcessThreads;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A process that runs code of the user, with clients, threads and a clock of its own. */
public final class SimulatedProcess extends SimulatedMachine {
  private final World world;
  private final @Nullable Consumer<? super SimulatedProcess> main;
  private ProcessThreads threads;
  private ProcessExecutor executor;

  SimulatedProcess(String name, World world, @Nullable Consumer<? super SimulatedProcess> main) {
    super(name);
    this.world = world;
    this.main = main;
    this.threads = world.newThreads(name);
    this.executor = new ProcessExecutor(threads);
  }

  ProcessThreads threads() {
    return threads;
  }

  /** Connects a new client of this process to a cluster. */
  public Client connect(SimulatedCluster cluster) {
    return connect(cluster, ClientConfig.DEFAULT);
  }

  /**
   * Connects a new client of this process to a cluster. Replaces the endpoints and the callback
   * executor of the configuration; TLS is not simulated.
   */
  public Client connect(SimulatedCluster cluster, ClientConfig config) {
    final ClientConfig own = requireNonNull(config, "config").withEndpoints(cluster.endpoints());
    return GrpcClient.start(
        own,
        ClientLoop.seams(threads, world.clients().of(name(), threads, own)),
        new ProcessExecutor(threads)); // The user may shut down the other one.
  }

  /**
   * Returns the executor of this process. The futures of its clients complete on its threads, too.
   * Code under test that needs threads or timers must use it, and not {@code
   * CompletableFuture.delayedExecutor} or other threads. {@code orTimeout} and {@code
   * completeOnTimeout} work on futures of the client and on those derived from them.
   */
  public ScheduledExecutorService executor() {
    return executor;
  }

  /**
   * Returns the wall clock of this process. At each start of the process it shows 2030-01-01T00:00Z
   * plus {@link World#elapsed}, and then it runs up to 1 % fast or slow.
   */
  public InstantSource clock() {
    return executor;
  }

  /**
   * Sets the wall clock of this process forward or back, until its next restart. Scheduled jobs
   * notice it within a second. The delays of {@link #executor} are not affected.
   */
  public void jumpClock(Duration difference) {
    final long millis = jumpMillis(clock().millis(), difference);
    world.log("the clock of %s jumps by %d s", name(), difference.toSeconds());
    threads.jumpClock(millis);
  }

  @Override
  public boolean isRunning() {
    return !threads.hasEnded();
  }

  @Override
  public void pause(Duration duration) {
    world.log("%s is paused for %.3f s", name(), TimeLimits.nanos(duration) / 1e9);
    threads.pause(world.pauseEnd(duration));
  }

  @Override
  void resume() {
    threads.resume();
  }

  /** Kills the process: its code never runs again, and its futures never complete. */
  @Override
  public void kill() {
    if (isRunning()) {
      world.log("%s is killed", name());
      threads.end();
      world.clients().end(threads);
    }
  }

  /** Whether the process continues its work after a restart. */
  boolean canRestart() {
    return main != null;
  }

  /** Starts a new process, which runs the code that was given to {@link World#process}. */
  @Override
  public void restart() {
    if (!isRunning()) {
      threads = world.newThreads(name());
      executor = new ProcessExecutor(threads);
      start();
    }
  }

  void start() {
    world.log("%s starts", name());
    if (main != null) {
      main.accept(this);
    }
  }
}

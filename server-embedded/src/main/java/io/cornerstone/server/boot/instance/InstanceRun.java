package io.cornerstone.server.boot.instance;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.environment.LastingData;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.library.LibraryCheck;
import io.cornerstone.protocol.library.NettyLocals;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.boot.CallerCheck;
import io.cornerstone.server.boot.Failures;
import io.cornerstone.server.boot.SecurityWarnings;
import io.cornerstone.server.boot.credentials.TlsSetup;
import io.cornerstone.server.boot.runtime.CloseableStack;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.instance.InstanceFiles;
import io.cornerstone.server.instance.SeedLookup;
import io.cornerstone.server.metrics.InstanceMetrics;
import io.cornerstone.server.refusal.RefusedException;
import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A started instance of a self-forming cluster. It owns the data directory and the clients, which
 * outlast its {@link InstanceParts}: the {@link Supervisor} replaces those after an error.
 */
public final class InstanceRun {
  private static final String STOPPED = "the instance has stopped";
  private static final String RESTARTING = "the instance starts again after a failure";
  private static final Duration END_WAIT_MAX = Duration.ofMinutes(1);
  private static final Duration RESTART_MAX = Duration.ofMinutes(2);
  private static final ServerLog log = ServerLog.of(InstanceRun.class);

  private final CloseableStack opened = new CloseableStack();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final ShutdownHook hook = new ShutdownHook(new SystemClock(), this::close);
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final Life life = new Life();
  private final Timing timing;
  private final Supervisor supervisor;
  private final InstanceSetup setup;
  private volatile InstanceParts parts = new InstanceParts(life);
  private volatile InstanceStatus status = InstanceStatus.STARTING;
  private volatile Targets targets = Targets.NONE;
  private volatile boolean keepsTargets; // Until the new parts have found a leader.

  /** Whether the instance has been ready, and has not stopped for another cluster since then. */
  private volatile boolean mayStayReady;

  private InstanceRun(JoinConfig join, InstancePlan plan, Disk disk) throws IOException {
    this.timing = new Timing(plan.config().raft().electionTimeout().toNanos());
    this.supervisor = new Supervisor(life, new SystemClock(), timing.answer(), RESTART_MAX);
    try {
      final InstanceFiles files = InstanceDirectory.lock(plan.config().storage(), disk, opened);
      final Scheduler lasting = new ThreadScheduler((on, cause) -> parts.taskFailed(on, cause));
      opened.push(lasting::close);
      final InstanceParts.Bound bound = parts.bind(plan, plan.peerUrls(), files.dataDir());
      final ServerConfig planned = plan.listeningOn(bound.peerPort().urls().get(0));
      CallerCheck.check(planned);
      final ServerConfig config =
          planned.withStorage(planned.storage().withDataDir(files.dataDir()));
      final ChannelCredentials peerTls =
          new TlsSetup(config, files.dataDir(), new SystemClock(), lasting)
              .dialing(bound.peerLoop())
              .tls();
      final String peerUrl = config.listeners().advertisedPeerUrls().get(0).toString();
      setup =
          new InstanceSetup(
              join,
              plan,
              config,
              files,
              peerTls,
              new InstanceClients(peerUrl, plan.secret(), peerTls, () -> targets),
              new InstanceMetrics(this::tolerance));
      parts.start(bound, setup);
      supervisor.start(lasting.serial("supervisor-" + config.name()));
    } catch (IOException | RuntimeException | Error e) {
      parts.abort(e);
      opened.close();
      throw e;
    }
  }

  /**
   * Starts an instance and returns once it listens.
   *
   * @throws ServerStartException if the libraries or the configuration are inconsistent, a port
   *     cannot be bound, or the data directory cannot be used
   */
  public static InstanceRun start(JoinConfig join, ServerConfig config) {
    return start(join, config, SeedLookup.Resolver.SYSTEM);
  }

  static InstanceRun start(JoinConfig join, ServerConfig config, SeedLookup.Resolver resolver) {
    return start(join, config, resolver, new FileDisk());
  }

  static InstanceRun start(
      JoinConfig join, ServerConfig config, SeedLookup.Resolver resolver, Disk disk) {
    final Optional<String> problem = LibraryCheck.problem();
    if (problem.isPresent()) {
      throw new ServerStartException(problem.get());
    }
    try (NettyLocals _ = NettyLocals.temporary()) {
      final InstancePlan plan = new InstancePlan(join, config, resolver);
      RequiredSettings.check(join, plan);
      final InstanceRun run = new InstanceRun(join, plan, disk);
      SecurityWarnings.ofInstance(join, config, run.setup.config()).log();
      return run;
    } catch (IOException e) {
      throw new ServerStartException(
          e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns the current parts. For tests. */
  InstanceParts parts() {
    return parts;
  }

  /** Returns the data directory. For tests. */
  Path dataDir() {
    return setup.files().dataDir();
  }

  /** Completes when the instance is ready for the first time. */
  public CompletableFuture<Void> ready() {
    return ParkingFuture.following(ready);
  }

  /** Completes when the instance has stopped; exceptionally if it cannot go on. */
  public CompletableFuture<Void> stopped() {
    return ParkingFuture.following(stopped);
  }

  /** Returns why the instance is not ready; empty if it is. */
  public String obstacle() {
    if (stopped.isDone()) {
      return STOPPED;
    }
    if (setup.join().staysReady() && mayStayReady && !isEnding.get()) {
      return ""; // Also while the parts are replaced.
    }
    return supervisor.hasFailed() ? RESTARTING : status.obstacle();
  }

  /**
   * Returns how many more {@code voters}, {@code hosts} and {@code zones} may fail: -1 without a
   * leader. Lacks the zones if none are set.
   */
  public Map<String, Integer> tolerance() {
    final Tolerance known =
        stopped.isDone() || supervisor.hasFailed() ? Tolerance.NO_LEADER : status.tolerance();
    final Map<String, Integer> byKind = new LinkedHashMap<>();
    byKind.put("voters", known.voters());
    byKind.put("hosts", known.hosts());
    known.zones().ifPresent(zones -> byKind.put("zones", zones));
    if (known.equals(Tolerance.NO_LEADER) && setup.join().zone().isPresent()) {
      byKind.put("zones", known.voters());
    }
    return byKind;
  }

  /** Returns a client that follows the voters. */
  public Client newClient(ClientConfig settings) {
    final Client client = setup.clients().create(settings);
    if (setup.plan().config().storage().dataDir().isEmpty() && !setup.join().restoresSnapshot()) {
      LastingData.of(client).markTemporary();
    }
    hook.awaits(client);
    return client;
  }

  /** Closes the instance when the JVM shuts down, after its clients have ended their sessions. */
  public void closeOnShutdown() {
    hook.add();
  }

  /** Passes on leadership and vote, and stops. Idempotent. */
  public void close() {
    end(() -> {
      try {
        leave();
      } finally {
        parts.close();
      }
    });
  }

  private void leave() {
    try {
      Waiting.get(parts.leave(), timing.leave() + timing.answer(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.warn("the vote was not passed on: name={}", setup.config().name());
    }
  }

  /** Stops like a crash of the process. Idempotent. */
  public void kill() {
    end(() -> parts.kill());
  }

  /** Ends the instance, or waits for the end if another thread has begun it. */
  private void end(Runnable stopParts) {
    if (!isEnding.compareAndSet(false, true) || !supervisor.dismiss()) {
      Waiting.join(
          TimerThread.completeOnTimeout(
              stopped().exceptionally(failure -> null), null, END_WAIT_MAX));
      return;
    }
    try {
      stopParts.run();
    } finally {
      try {
        finish();
      } finally {
        stopped.complete(null); // Also after an error, since nobody repeats this stop.
      }
    }
  }

  private void finish() {
    opened.close();
    hook.remove();
    setup.clients().serveBy(null);
    ready.completeExceptionally(new RefusedException(EtcdError.STOPPED));
  }

  /** What the parts report, and what the supervisor does about it. */
  private final class Life implements InstanceParts.Owner, Supervisor.Steps {
    private @Nullable InstanceParts logged;

    @Override
    public void failed(Throwable cause) {
      supervisor.failed(cause);
    }

    @Override
    public void lostOnlyCopy(Throwable cause) {
      supervisor.failedForGood(cause);
    }

    @Override
    public void changed(InstanceStatus found) {
      mayStayReady = found.obstacle().isEmpty() || (mayStayReady && !found.isOutranked());
      status = found;
      keepsTargets = keepsTargets && found.targets().equals(Targets.NONE);
      if (!keepsTargets) {
        targets = found.targets();
      }
      setup.clients().targetsChanged();
      if (found.obstacle().isEmpty()) {
        ready.complete(null);
      }
    }

    @Override
    public String obstacle() {
      return InstanceRun.this.obstacle();
    }

    @Override
    public void stop(Throwable cause, int failures) {
      parts.abort(cause);
      status = InstanceStatus.STARTING;
      keepsTargets = true;
      setup.clients().serveBy(null);
      if (failures > 0 && !parts.equals(logged)) {
        final String line = "instance has failed: name={} failuresInRow={} reason={}";
        log.error(
            line,
            setup.config().name(),
            failures,
            Failures.reason(cause),
            failures == 1 ? cause : null);
        logged = parts;
      }
    }

    @Override
    public void start() throws IOException {
      parts = new InstanceParts(this);
      final List<URI> url = setup.config().listeners().peerUrls();
      parts.start(parts.bind(setup.plan(), url, dataDir()), setup);
    }

    @Override
    public void end(@Nullable Throwable cause) {
      isEnding.set(true);
      finish();
      if (cause == null) {
        stopped.complete(null);
      } else {
        giveUp(cause);
      }
    }

    @Override
    public void giveUp(Throwable cause) {
      if (!stopped.isDone()) {
        log.error(
            "instance stops for good, so restart the process: name={} reason={}",
            setup.config().name(),
            Failures.reason(cause),
            cause);
        ready.completeExceptionally(new RefusedException(EtcdError.STOPPED));
        stopped.completeExceptionally(cause);
      }
    }
  }
}

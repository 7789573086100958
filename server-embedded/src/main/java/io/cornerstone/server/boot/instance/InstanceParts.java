package io.cornerstone.server.boot.instance;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.UserForm;
import io.cornerstone.server.boot.credentials.TlsSetup;
import io.cornerstone.server.boot.port.Port;
import io.cornerstone.server.boot.port.PortSecurity;
import io.cornerstone.server.boot.report.ReportCalls;
import io.cornerstone.server.boot.runtime.CloseableStack;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.LentDisk;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.SettingNames;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.instance.AutopilotLoop;
import io.cornerstone.server.instance.Host;
import io.cornerstone.server.instance.Housekeeping;
import io.cornerstone.server.instance.SnapshotFolder;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.peer.GrpcPeerNetwork;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The threads, ports and autopilot of an instance, from one start to the next stop. It lends the
 * peer port to a {@link ServerRun} whenever the instance has a member. After an error, any of them
 * may have lost a task, so the instance replaces them all.
 */
final class InstanceParts {
  private static final ServerLog log = ServerLog.of(InstanceRun.class);

  /** The instance that these parts work for. No method may block. */
  interface Owner {
    /** Must work without free heap. */
    void failed(Throwable cause);

    void lostOnlyCopy(Throwable cause);

    void changed(InstanceStatus status);

    /** Returns why the instance is not ready; empty if it is. */
    String obstacle();
  }

  /** The peer port, and the threads of the instance's sockets. */
  record Bound(Port peerPort, EventLoops loops, EventLoops peerLoop, Scheduler scheduler) {}

  private final Owner owner;
  private final CloseableStack opened = new CloseableStack();
  private final List<ServerServiceDefinition> services = new ArrayList<>();
  private volatile @Nullable Bound bound;
  private volatile @Nullable AutopilotLoop loop;
  private volatile @Nullable ServerRun server; // The latest, also if the keeper did not get it.
  private volatile @Nullable Throwable failure;
  private volatile boolean isEnding;

  InstanceParts(Owner owner) {
    this.owner = owner;
  }

  /** Binds the first of these URLs that is free. Connections wait until {@link #start}. */
  Bound bind(InstancePlan plan, List<URI> urls, Path dataDir) {
    final Scheduler scheduler = new ThreadScheduler(this::taskFailed);
    opened.push(scheduler::close);
    final EventLoops loops = EventLoops.start("instance", ManagedThreads::mark, this::failed);
    opened.push(loops::close);
    final EventLoops peerLoop = loops.onFirstThreadOf(loops);
    final ServerConfig first = plan.listeningOn(urls.get(0));
    final TlsSetup tls = new TlsSetup(first, dataDir, new SystemClock(), scheduler);
    final Port port = bindFirst(urls, peerLoop, new PortSecurity(SharedPort.ofGrpc(), tls.peers()));
    opened.push(port::closeNow);
    final Bound result = new Bound(port, loops, peerLoop, scheduler);
    bound = result;
    return result;
  }

  private static Port bindFirst(List<URI> urls, EventLoops loops, PortSecurity security) {
    for (int i = 0; ; i++) {
      try {
        return Port.bind(
            List.of(urls.get(i)),
            loops,
            security::credentials,
            builder -> InstanceClients.configure(GrpcPeerNetwork.configure(builder)));
      } catch (ServerStartException e) {
        if (i == urls.size() - 1) {
          throw e;
        }
      }
    }
  }

  /** Reads the state of the instance, and begins to answer and to call the others. */
  void start(Bound bound, InstanceSetup setup) throws IOException {
    final JoinConfig join = setup.join();
    final ServerConfig config = setup.config();
    final Scheduler scheduler = bound.scheduler();
    final String clusterName = join.clusterName().orElse("");
    services.add(ReportCalls.service((caller, pulse) -> loop().called(caller, pulse)));
    services.add(RecoveryCall.service(clusterName, (id, ttl) -> loop().recover(id, ttl)));
    bound.peerPort().serve(services);
    final boolean servesClients = setup.plan().servesClientsOnPeerPort(config);
    bound.peerPort().alsoServe(servesClients ? setup.clients()::method : name -> null);
    final Optional<SnapshotFolder> snapshots =
        join.snapshotDir()
            .map(dir ->
                new SnapshotFolder(new FileDisk(), dir, clusterName, join.restoresSnapshot()));
    final LentDisk disk = new LentDisk(setup.files().disk());
    opened.push(disk::close);
    final SecureRandom random = new SecureRandom();
    final Timing timing = new Timing(config.raft().electionTimeout().toNanos());
    loop =
        new AutopilotLoop(
            profile(setup, random.nextLong(), servesClients),
            new AutopilotLoop.Settings(
                timing, config.cluster().forcesNewCluster(), !join.staysReady(), snapshots),
            setup.files().on(disk),
            sockets(bound, setup),
            new AutopilotLoop.Seams(new SystemClock(), scheduler, random));
    final SerialExecutor upkeep = scheduler.serial("upkeep-" + config.name());
    final Housekeeping housekeeping = new Housekeeping(loop()::member, new SystemClock(), upkeep);
    upkeep.execute(housekeeping::defragment);
    snapshots.ifPresent(folder ->
        upkeep.execute(() -> housekeeping.writeSnapshots(folder, join.snapshotInterval())));
    log.info(
        "instance started: name={} peerUrl={} addresses={} voters={}",
        config.name(),
        setup.peerUrl(),
        join.addresses(),
        join.voters());
    bound.peerPort().open();
    loop().start();
  }

  private Sockets sockets(Bound bound, InstanceSetup setup) {
    final TlsSetup tls =
        new TlsSetup(setup.config(), setup.files().dataDir(), new SystemClock(), bound.scheduler());
    final VacantPorts vacant =
        new VacantPorts(
            setup.config(), bound.loops(), tls.clients(), owner::obstacle, setup.metrics()::text);
    opened.push(vacant::close);
    vacant.open();
    final ReportCalls calls = new ReportCalls(bound.peerLoop().withTls(setup.peerTls()));
    opened.push(calls::close);
    return new Sockets(bound, setup, calls, vacant);
  }

  private static Profile profile(InstanceSetup setup, long run, boolean servesClients) {
    final JoinConfig join = setup.join();
    return new Profile(
        run,
        setup.config().name(),
        setup.peerUrl(),
        join.voters(),
        !join.isJoinOnly(),
        join.clusterName().orElse(""),
        InstanceLocation.of(join, URI.create(setup.peerUrl())),
        servesClients);
  }

  private AutopilotLoop loop() {
    return Objects.requireNonNull(loop);
  }

  /** After an error, such as a lack of heap, a periodic task may never run again. */
  void taskFailed(String thread, Throwable cause) {
    if (cause instanceof Error) {
      failed(cause);
    } else {
      log.error("a task of {} failed", thread, cause);
    }
  }

  private void failed(Throwable cause) {
    if (!isEnding) {
      owner.failed(cause);
    }
  }

  /** Returns the thread of the peer port. For tests. */
  EventLoops peerLoop() {
    return Objects.requireNonNull(bound).peerLoop();
  }

  /** What is closed at the end. For tests. */
  CloseableStack resources() {
    return opened;
  }

  /** Passes on leadership and vote, if possible. Completes when the parts may close. */
  CompletableFuture<Void> leave() {
    return loop().leave();
  }

  /** Stops in order. */
  void close() {
    isEnding = true;
    try {
      loop().close();
    } finally {
      opened.close();
    }
  }

  /** Stops like a crash of the process. */
  void kill() {
    isEnding = true;
    try {
      final Port port = Objects.requireNonNull(bound).peerPort();
      port.dropConnections(); // First, so that no caller gets an answer.
      port.closeNow();
      loop().kill();
    } finally {
      opened.close();
    }
  }

  /** Stops after a failure, also of the start. Is repeated after a lack of heap. */
  void abort(Throwable cause) {
    isEnding = true;
    failure = cause;
    try {
      if (loop != null) {
        loop().kill();
      }
      final ServerRun latest = server;
      if (latest != null) {
        latest.failAndAwaitStop(cause);
      }
    } catch (RuntimeException | LinkageError e) {
      log.error("the stop is incomplete", e);
    }
    opened.close();
  }

  private record Served(ServerRun run, CompletableFuture<Void> ready, InstanceParts parts)
      implements Host.Hosted {
    @Override
    public RunningMember member() {
      return run.member();
    }

    @Override
    public boolean isServing() {
      return ready.isDone() && !ready.isCompletedExceptionally();
    }

    @Override
    public CompletableFuture<Void> stopped() {
      return run.stopped();
    }

    @Override
    public void close() {
      ManagedThreads.run(run::close);
    }

    @Override
    public void kill() {
      final Throwable cause = parts.failure;
      if (cause == null) {
        run.kill();
      } else {
        run.failAndAwaitStop(cause);
      }
    }
  }

  private final class Sockets implements Host {
    private final Bound bound;
    private final InstanceSetup setup;
    private final ReportCalls calls;
    private final VacantPorts vacant;

    Sockets(Bound bound, InstanceSetup setup, ReportCalls calls, VacantPorts vacant) {
      this.bound = bound;
      this.setup = setup;
      this.calls = calls;
      this.vacant = vacant;
    }

    @Override
    public Seeds resolve() throws IOException {
      return setup.plan().lookup().resolve();
    }

    @Override
    public CompletableFuture<Report> ask(
        String url, Report report, Duration timeout, Runnable onPulse) {
      return calls.ask(url, report, timeout, onPulse);
    }

    @Override
    public Hosted start(BiFunction<PeerIdentity, PeerNetwork, PeerNetwork> network) {
      vacant.close();
      // The autopilot decides on a forced start, after it has asked the others.
      final ServerConfig config =
          setup.config().withCluster(setup.config().cluster().withForcesNewCluster(false));
      final Lent lent = new Lent(bound, setup, network);
      final ServerRun run = ManagedThreads.call(() -> ServerRun.start(config, lent));
      server = run;
      var _ = run.stopped().whenComplete((done, cause) -> forget(run));
      run.metrics().observe(setup.metrics());
      if (!isEnding) {
        setup.clients().serveBy(run);
      }
      return new Served(run, run.ready(), InstanceParts.this);
    }

    /** The index of a member that has stopped must not stay in the heap. */
    private void forget(ServerRun stopped) {
      if (stopped.equals(server)) {
        server = null;
      }
    }

    @Override
    public void vacated() {
      if (setup.clients().hasServer()) {
        setup.clients().serveBy(null);
        bound.peerPort().serve(services);
        bound.peerPort().dropConnections(); // Their streams lead to the member that has stopped.
      }
      try {
        vacant.open();
      } catch (ServerStartException e) {
        log.warn(
            "health checks are not answered: name={} {}", setup.config().name(), e.getMessage());
      }
    }

    @Override
    public void lostOnlyCopy(Throwable cause) {
      owner.lostOnlyCopy(cause);
    }

    @Override
    public void changed(InstanceStatus found) {
      owner.changed(found);
    }

    @Override
    public SettingNames settingNames() {
      return UserForm.of(setup.config());
    }
  }

  /** What the instance lends to its server. */
  private final class Lent implements ServerSeams {
    private final Bound bound;
    private final InstanceSetup setup;
    private final BiFunction<PeerIdentity, PeerNetwork, PeerNetwork> network;

    Lent(
        Bound bound,
        InstanceSetup setup,
        BiFunction<PeerIdentity, PeerNetwork, PeerNetwork> network) {
      this.bound = bound;
      this.setup = setup;
      this.network = network;
    }

    @Override
    public Disk disk() {
      return setup.files().disk();
    }

    /** The member shares the heap and the peer port's thread with the other parts. */
    @Override
    public void failed(Throwable cause) {
      if (cause instanceof Error) {
        InstanceParts.this.failed(cause);
      }
    }

    @Override
    public PeerNetwork network(PeerIdentity self, PeerNetwork plain) {
      return network.apply(self, plain);
    }

    @Override
    public Optional<Consumer<ServerServiceDefinition>> peerPort() {
      return Optional.of(service ->
          bound.peerPort().serve(Stream.concat(services.stream(), Stream.of(service)).toList()));
    }

    @Override
    public Scheduler scheduler(Scheduler threads) {
      return new ManagedThreads(threads);
    }

    @Override
    public void setUpSocketThread() {
      ManagedThreads.mark();
    }

    @Override
    public Optional<EventLoops> peerLoops() {
      return Optional.of(bound.peerLoop());
    }

    @Override
    public Optional<Supplier<String>> readiness() {
      return Optional.of(owner::obstacle);
    }

    @Override
    public boolean needsLeader() {
      return !setup.join().staysReady();
    }

    @Override
    public URI advertised(URI url) {
      return InstancePlan.isWildcard(url)
          ? InstancePlan.at(url.getScheme(), URI.create(setup.peerUrl()), Endpoints.port(url))
          : url;
    }
  }
}

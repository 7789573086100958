package io.cornerstone.server.boot;

import io.cornerstone.client.internal.local.LocalPort;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.library.LibraryCheck;
import io.cornerstone.protocol.library.NettyLocals;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.boot.credentials.TlsSetup;
import io.cornerstone.server.boot.credentials.TokenSetup;
import io.cornerstone.server.boot.firststart.ClusterCheck;
import io.cornerstone.server.boot.firststart.FirstStart;
import io.cornerstone.server.boot.firststart.FoundingPlan;
import io.cornerstone.server.boot.port.Port;
import io.cornerstone.server.boot.port.PortSecurity;
import io.cornerstone.server.boot.runtime.CloseableStack;
import io.cornerstone.server.boot.runtime.LackOfHeap;
import io.cornerstone.server.boot.runtime.Listeners;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.boot.runtime.StopThread;
import io.cornerstone.server.boot.runtime.TemporaryDirectory;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.LentDisk;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.member.MemberEvents;
import io.cornerstone.server.member.MemberSeams;
import io.cornerstone.server.member.MemberStart;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.membership.MemberRemovedException;
import io.cornerstone.server.metrics.ServerMetrics;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.peer.GrpcPeerNetwork;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.peer.PeerSeams;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.LoginOptions;
import io.cornerstone.server.rpc.ServerVersion;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A started server with its event loops, listeners and member. It ends exactly once: it is closed
 * or killed, or the member stops by itself.
 */
public final class ServerRun {
  private static final ServerLog log = ServerLog.of(ServerRun.class);

  /**
   * If the member is not ready, the listeners for clients open after this time: it can report its
   * status and serve serializable reads.
   */
  private static final Duration READY_WAIT_MAX = Duration.ofSeconds(30);

  private final ServerConfig config;
  private final ServerSeams seams;
  private final Disk disk;
  private final LentDisk memberDisk;
  private final SecureRandom random = new SecureRandom();
  private final Scheduler threads = new ThreadScheduler((on, cause) -> failed(cause));
  private final Scheduler scheduler;
  private final StopThread stopThread = new StopThread();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final Listeners localClients = new Listeners();
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final ServerMetrics metrics;
  private final Path dataDir;
  private final EventLoops loops;
  private final ClientPorts clientPorts;
  private final Port peerPort;
  private final RunningMember member;
  private volatile boolean isFailureLogged;
  private boolean stopsItself; // Used only by the stop thread.
  private boolean arePortsClosed; // Used only by the thread that ends the server.

  private ServerRun(ServerConfig config, ServerSeams seams) {
    this.config = config;
    this.seams = seams;
    this.disk = seams.disk();
    this.memberDisk = new LentDisk(disk);
    this.scheduler = seams.scheduler(threads);
    this.metrics = new ServerMetrics(new SystemClock(), config.http().hasCallDurations());
    final CloseableStack opened = new CloseableStack();
    final Runnable undo = opened::close;
    try {
      LackOfHeap.prepare();
      opened.push(scheduler::close);
      dataDir = config.storage().dataDir().orElseGet(TemporaryDirectory::create);
      if (config.storage().dataDir().isEmpty()) {
        opened.push(this::deleteData);
      }
      final EventLoops plainLoops =
          EventLoops.start(config.name(), seams::setUpSocketThread, this::socketThreadEnded);
      opened.push(plainLoops::close);
      seams.started(plainLoops);
      final TlsSetup tls = new TlsSetup(config, dataDir, new SystemClock(), scheduler);
      loops = tls.dialing(plainLoops);
      clientPorts = new ClientPorts(config, loops, tls.clients(), metrics, opened);
      peerPort =
          Port.bind(
              seams.peerPort().isPresent() ? List.of() : config.listeners().peerUrls(),
              peerLoop(),
              new PortSecurity(SharedPort.ofGrpc(), tls.peers())::credentials,
              builder ->
                  GrpcPeerNetwork.configure(
                      config.listeners().sharesPorts() ? loops.sharingPort(builder) : builder));
      opened.push(peerPort::closeNow);
      opened.push(memberDisk::close);
      member = openMember();
      stopThread.start(threads.serial("stop-" + config.name()), this::stopAfter);
    } catch (Error e) {
      isEnding.set(true);
      LackOfHeap.outlast(undo);
      throw e;
    } catch (RuntimeException e) {
      isEnding.set(true);
      opened.close();
      throw Failures.atStart(e);
    }
  }

  /**
   * Starts a server and returns once it listens.
   *
   * @throws ServerStartException if the libraries or the configuration are inconsistent, a port
   *     cannot be bound, or the data cannot be opened
   */
  public static ServerRun start(ServerConfig config, ServerSeams seams) {
    final Optional<String> problem = LibraryCheck.problem();
    if (problem.isPresent()) {
      throw new ServerStartException(problem.get());
    }
    try (NettyLocals _ = NettyLocals.temporary()) {
      return checkAndBegin(config, seams);
    }
  }

  private static ServerRun checkAndBegin(ServerConfig config, ServerSeams seams) {
    ClusterCheck.check(config);
    if (seams.peerPort().isEmpty()) { // An instance checks at its own start.
      CallerCheck.check(config);
    }
    final ServerRun run = new ServerRun(config, seams);
    try {
      run.begin();
    } catch (RuntimeException | Error e) {
      run.failed(e); // The caller gets no server that it could stop.
      throw e;
    }
    if (seams.peerPort().isEmpty()) { // An instance warns once, not for each of its members.
      SecurityWarnings.ofMember(config).log();
    }
    return run;
  }

  public long memberId() {
    return member.memberId();
  }

  public long clusterId() {
    return member.clusterId();
  }

  /** Returns the id of the leader, or 0 if none is known or the member has stopped. */
  public long leaderId() {
    return stopThread.hasFailed() || stopped.isDone() ? 0 : member.raftStatus().leader();
  }

  public List<URI> clientUrls() {
    return clientPorts.urls();
  }

  public ClientPorts clientPorts() {
    return clientPorts;
  }

  public ServerMetrics metrics() {
    return metrics;
  }

  /** They are told when the members change, and when the server has stopped. */
  Listeners localClients() {
    return localClients;
  }

  public LocalPort localPort() {
    return clientPorts.local();
  }

  public List<URI> httpUrls() {
    return clientPorts.httpUrls();
  }

  public List<URI> metricsUrls() {
    return clientPorts.metricsUrls();
  }

  public List<URI> peerUrls() {
    return peerPort.urls();
  }

  public Path dataDir() {
    return dataDir;
  }

  /** Returns the member. For the test kit. */
  public RunningMember member() {
    return member;
  }

  /** Returns the threads of the sockets. For the test kit. */
  public EventLoops loops() {
    return loops;
  }

  /** Completes when the member has caught up with a leader and serves clients. */
  public CompletableFuture<Void> ready() {
    return ParkingFuture.following(ready);
  }

  /** Completes when the server has stopped; exceptionally if the member failed. */
  public CompletableFuture<Void> stopped() {
    return ParkingFuture.following(stopped);
  }

  /** Transfers the leadership, completes the calls in progress, and stops. Idempotent. */
  public void close() {
    end(() -> {
      Drain.run(config, member, clientPorts);
      member.close(); // Before the listeners, so that waiting callers get the reason.
    });
  }

  /** Stops like a crash of the process: nothing is flushed or answered. Idempotent. */
  public void kill() {
    end(() -> {
      loops.dropConnections(); // First, so that no caller gets an answer.
      clientPorts.local().close();
      closePorts();
      member.kill();
    });
  }

  private void begin() {
    member.limits().memory().share();
    MemberEvents.onMembersChange(member, localClients::changed);
    var _ = stopped.whenComplete((done, failure) -> localClients.changed());
    member.start();
    final CompletableFuture<?> checked =
        config.maintenance().checksCorruptionAtStart()
            ? member.maintenance().compareWithPeers()
            : CompletableFuture.completedFuture(true);
    checked
        .whenComplete((done, failure) -> dataChecked(failure)) // Sets the services.
        .thenCombine(readyOrLate(), (one, other) -> true)
        .thenAccept(done -> openClientPorts())
        .thenCombine(member.ready(), (one, other) -> true)
        .thenAccept(done -> reportReady());
    MemberSettings.beginMaintenance(config.maintenance(), member.maintenance());
    metrics.observe(member);
  }

  private void openClientPorts() {
    if (!member.ready().isDone() && !isEnding.get()) {
      log.warn(
          "opening the client ports, but the member {}: name={}",
          leaderId() == 0 ? "has no leader" : "has not caught up with the leader",
          config.name());
    }
    clientPorts.open();
    clientPorts.local().open(() -> member.ready().isDone() && leaderId() != 0);
  }

  private CompletableFuture<Void> readyOrLate() {
    return TimerThread.completeOnTimeout(member.ready().copy(), null, READY_WAIT_MAX);
  }

  private void reportReady() {
    log.info(
        "published local member to cluster through raft: name={} member={} clientUrls={}"
            + " cluster={}",
        config.name(),
        Long.toHexString(member.memberId()),
        advertisedClientUrls(),
        Long.toHexString(member.clusterId()));
    log.info("enabled capabilities for version: clusterVersion={}", ServerVersion.CLUSTER);
    ready.complete(null);
  }

  /** Serves the member once the initial comparison of data has succeeded or was not requested. */
  private void dataChecked(@Nullable Throwable failure) {
    if (isEnding.get()) {
      return;
    }
    if (failure == null) {
      clientPorts.serve(member, passwordThreads(), seams.readiness(), seams.needsLeader());
      clientPorts.extend(seams, member, scheduler);
    } else {
      failed(Completions.unwrap(failure));
    }
  }

  private List<Executor> passwordThreads() {
    return IntStream.range(0, LoginOptions.threadsFor(Runtime.getRuntime().availableProcessors()))
        .<Executor>mapToObj(i -> scheduler.serial("password-" + config.name() + "-" + i))
        .toList();
  }

  /** Called on any thread, also on those of the member; stops the server on another thread. */
  private void failed(Throwable cause) {
    try {
      logFailure(cause);
    } catch (OutOfMemoryError e) {
      // The stop thread tries again.
    } finally {
      stopThread.failed(cause);
      seams.failed(cause);
    }
  }

  /** Unlike {@link #kill}, this stop goes on after a lack of heap. Idempotent. */
  public void failAndAwaitStop(Throwable cause) {
    stopThread.failed(cause);
    Waiting.join(stopped.handle((done, failure) -> done));
  }

  private void socketThreadEnded(Throwable cause) {
    if (!isEnding.get()) {
      failed(cause);
    }
  }

  private void logFailure(Throwable cause) {
    Failures.logStop(log, config.name(), cause);
    isFailureLogged = true;
  }

  /** Does not wait for another thread that is ending the server, since that waits for this one. */
  private void stopAfter(Throwable cause) {
    stopsItself = stopsItself || isEnding.compareAndSet(false, true);
    if (!stopsItself) {
      return;
    }
    final boolean isRemoved = cause instanceof MemberRemovedException; // Not a failure.
    if (!isFailureLogged) {
      attempt(() -> logFailure(cause));
    }
    attempt(isRemoved ? member::close : member::kill);
    attempt(this::closePorts);
    attempt(loops::close);
    finish(isRemoved ? () -> stopped.complete(null) : () -> stopped.completeExceptionally(cause));
  }

  /** A lack of heap passes, so that the stop is repeated before it takes its next step. */
  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | LinkageError e) {
      log.error("the stop is incomplete: name={}", config.name(), e);
    }
  }

  /** Ends the server, or waits for the end if another thread has begun it. */
  private void end(Runnable actions) {
    final List<Runnable> steps =
        List.of(
            actions,
            () -> attempt(this::closePorts),
            () -> attempt(loops::close),
            () -> finish(() -> {}),
            () -> stopped.complete(null));
    if (!isEnding.compareAndSet(false, true)) {
      Waiting.join(stopped.handle((done, failure) -> done));
      return;
    }
    stopThread.dismiss();
    runAll(steps, 0);
  }

  /** Runs each step also after an error, since nobody repeats this stop. */
  private static void runAll(List<Runnable> steps, int from) {
    if (from < steps.size()) {
      try {
        steps.get(from).run();
      } finally {
        runAll(steps, from + 1);
      }
    }
  }

  private void finish(Runnable report) {
    member.limits().memory().leave();
    scheduler.close();
    memberDisk.close();
    if (config.storage().dataDir().isEmpty()) {
      deleteData();
    }
    ready.completeExceptionally(new RefusedException(EtcdError.STOPPED));
    report.run();
  }

  private void closePorts() {
    if (!arePortsClosed) {
      clientPorts.close();
      peerPort.closeNow();
      arePortsClosed = true;
    }
  }

  private RunningMember openMember() {
    try {
      return RunningMember.open(
          MemberSettings.options(
              config, advertisedClientUrls(), FoundingPlan.peerUrls(config, peerPort.urls())),
          new MemberSeams(
              seams.clock(),
              seams.lifetimes(),
              scheduler,
              random,
              memberDisk,
              metrics.meter(),
              TokenSetup.of(config.access(), seams.lifetimes(), random),
              seams.program()),
          new MemberStart(
              dataDir,
              config.storage().walDir().orElse(null),
              new FirstStart(config, seams, peerPort, peerLoop(), scheduler),
              null,
              config.cluster().forcesNewCluster()),
          this::connect,
          cause -> failed(cause instanceof IOException e ? Failures.inUserForm(e, config) : cause));
    } catch (IOException e) {
      throw new UncheckedIOException(Failures.inUserForm(e, config));
    }
  }

  private PeerNetwork connect(PeerIdentity self) {
    return seams.network(
        self,
        new GrpcPeerNetwork(
            self,
            peerLoop(),
            new PeerSeams(seams.clock(), scheduler, random, metrics.peers()),
            config.raft().heartbeatInterval(),
            seams.peerPort().orElse(this::servePeers)));
  }

  private EventLoops peerLoop() {
    return loops.onFirstThreadOf(seams.peerLoops().orElse(loops));
  }

  private void servePeers(ServerServiceDefinition service) {
    peerPort.serve(List.of(service));
    peerPort.open();
  }

  public List<URI> advertisedClientUrls() {
    return config.listeners().advertisedClientUrls().isEmpty()
        ? clientPorts.urls().stream().map(seams::advertised).toList()
        : config.listeners().advertisedClientUrls();
  }

  private void deleteData() {
    try {
      disk.delete(dataDir);
    } catch (IOException e) {
      log.warn("temporary data not deleted: {}", dataDir, e);
    }
  }
}

package io.cornerstone.server.sim;

import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.TemporaryDisk;
import io.cornerstone.server.instance.AutopilotLoop;
import io.cornerstone.server.instance.Host;
import io.cornerstone.server.instance.Housekeeping;
import io.cornerstone.server.instance.InstanceFiles;
import io.cornerstone.server.instance.SnapshotFolder;
import io.cornerstone.server.member.MemberSeams;
import io.cornerstone.server.member.MemberStart;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.membership.MemberRemovedException;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.store.SegmentEngine;
import io.cornerstone.server.wal.Wal;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimScheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A machine that runs an instance of a self-forming cluster: a real autopilot, and real members.
 */
final class SimInstance {
  private static final Path DIRECTORY = Path.of("/data");
  private static final FileSizes SIZES =
      new FileSizes(
          new Wal.Options(20_000), SegmentEngine.Options.DEFAULT.withSegmentBytes(20_000));

  /** The wall clocks show a time in 2023, and differ by up to twice the skew. */
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  private static final long SKEW_MILLIS_MAX = 200;

  /** Less than the timeout of a request, which a member must not have to wait for. */
  private static final Duration CATCH_UP_MAX = Duration.ofSeconds(5);

  static final Duration SNAPSHOT_INTERVAL = Duration.ofSeconds(4);

  /**
   * What all instances of an application share.
   *
   * @param seeds resolves the addresses for an instance
   */
  record Settings(
      String application,
      String clusterName,
      int voters,
      Function<SimInstance, Seeds> seeds,
      Optional<SnapshotFolder> snapshots) {}

  /** The secret that an instance presents, and a second one that it accepts; they may be equal. */
  record Secrets(int own, int accepted) {
    boolean fit(Secrets other) {
      return accepts(other) && other.accepts(this);
    }

    private boolean accepts(Secrets other) {
      return other.own == own || other.own == accepted;
    }
  }

  private final String name;
  private final Fleet fleet;
  private final Site site;
  private boolean isForced;
  private boolean isRecovering;
  private SimDisk disk = new SimDisk();
  private String url;
  private Location location;
  private Secrets secrets = new Secrets(0, 0);
  private @Nullable Life life;
  private int commands;
  private long catchingUpSince;
  private long hangsUntil;
  private @Nullable InstanceState state;

  SimInstance(String name, String url, Fleet fleet) {
    this.name = name;
    this.url = url;
    this.location = new Location(name, "", false);
    this.fleet = fleet;
    this.site = fleet.site();
  }

  String url() {
    return url;
  }

  Location location() {
    return location;
  }

  /** Returns those of the fleet when its last process started. */
  Secrets secrets() {
    return secrets;
  }

  /** Sets where the next process runs. */
  void place(Location next) {
    location = next;
  }

  /** Returns the state of its last report; empty if it has sent none since its disk was new. */
  Optional<InstanceState> state() {
    return Optional.ofNullable(state);
  }

  /** Whether its last report had an open request to recover. */
  boolean isRecovering() {
    return isRecovering;
  }

  boolean isUp() {
    return life != null;
  }

  boolean isReady() {
    return life != null && life.status.obstacle().isEmpty();
  }

  InstanceStatus status() {
    return life == null ? InstanceStatus.STARTING : life.status;
  }

  /** Returns the number of timers of the instance that have fired, without those of its member. */
  long timerFirings() {
    return Objects.requireNonNull(life).scheduler.timerFirings();
  }

  boolean isLeaving() {
    return life != null && life.isLeaving;
  }

  Optional<RunningMember> member() {
    return life == null ? Optional.empty() : life.loop.member();
  }

  /** Whether it runs a member that lists itself as a voter. */
  boolean isVoter() {
    return member().stream()
        .anyMatch(own ->
            own.members().stream()
                .anyMatch(one -> one.getID() == own.memberId() && !one.getIsLearner()));
  }

  /** Whether its member lists this one. */
  boolean lists(long memberId) {
    return member().stream()
        .anyMatch(own -> own.members().stream().anyMatch(one -> one.getID() == memberId));
  }

  /** Whether its member lists this one as a learner. */
  boolean listsLearner(long memberId) {
    return member().stream()
        .flatMap(own -> own.members().stream())
        .anyMatch(one -> one.getID() == memberId && one.getIsLearner());
  }

  /** Returns the members that a client of this instance may call. */
  List<RunningMember> clientTargets() {
    final Targets targets = status().targets();
    return site.machines().stream()
        .filter(other -> site.areConnected(this, other))
        .filter(other ->
            targets.peerUrls().contains(other.url)
                || (targets.clientUrls().contains(other.url + "0")
                    && (other.equals(this) || fleet.hasOpenClientPorts())))
        .flatMap(other -> other.member().stream())
        .filter(
            member -> state().stream().anyMatch(s -> s.cluster().clusterId() == member.clusterId()))
        .toList();
  }

  /** Returns a check of whether the process that runs now still runs its application. */
  BooleanSupplier process() {
    final Life current = life;
    return () -> current != null && current.equals(life) && !current.isLeaving;
  }

  /** Sets force-new-cluster for the next starts. */
  void setForced(boolean isForced) {
    this.isForced = isForced;
  }

  CompletableFuture<RecoveryResult> recover() {
    site.trace(name + " is asked to recover");
    commands++;
    return repeatRecover();
  }

  /** The last command calls again, as it does after the loss of its connection. */
  CompletableFuture<RecoveryResult> repeatRecover() {
    return Objects.requireNonNull(life).loop.recover("command " + commands, Duration.ZERO);
  }

  /** Takes a copy of another machine's disk, as a snapshot of its volume is. */
  void copyDisk(SimInstance original) {
    site.trace(name + " gets a copy of the disk of " + original.name);
    disk = original.disk.kill();
  }

  SimDisk disk() {
    return disk;
  }

  /** Holds up the threads with this prefix, as a starved processor does. */
  void stall(String prefix, long nanos) {
    Objects.requireNonNull(life).scheduler.stall(prefix, site.events().now() + nanos);
  }

  /** Lets a part of its member hang, and the thread that writes the instance's files. */
  void hang(Hang part, long nanos) {
    site.trace("%s of %s hangs for %d ms".formatted(part, name, nanos / SimEvents.MILLI));
    hangsUntil = Math.max(hangsUntil, site.events().now() + nanos);
    part.inflict(Objects.requireNonNull(life).memberThreads, site.events().now() + nanos);
    stall("keeper-", nanos);
  }

  /** Whether its member calls another member at this URL. An unknown one announces its URL. */
  boolean dials(long memberId, String at) {
    return life == null || life.dialed.mayDial(memberId, at);
  }

  CompletableFuture<Report> called(Report caller, Runnable pulse) {
    final Life current = Objects.requireNonNull(life);
    final CompletableFuture<Report> answer =
        current.loop.called(caller, pulse).thenApply(this::sent);
    if (current.incoming.size() % 64 == 0) {
      current.incoming.removeIf(CompletableFuture::isDone);
    }
    current.incoming.add(answer);
    return answer;
  }

  /**
   * Whether its member has had a leader and been registered for long without a hang, but is not
   * ready.
   */
  boolean overlooksItsRegistration() {
    if (!isCatchingUp() || site.events().now() < hangsUntil) {
      catchingUpSince = site.events().now();
    }
    return site.events().now() - catchingUpSince > CATCH_UP_MAX.toNanos();
  }

  private boolean isCatchingUp() {
    return member().filter(own -> !own.ready().isDone() && own.raftStatus().leader() != 0).stream()
        .anyMatch(own ->
            own.members().stream()
                .anyMatch(one ->
                    one.getID() == own.memberId() && one.getClientURLsList().contains(url + "0")));
  }

  private Report sent(Report report) {
    state = report.state();
    isRecovering = report.details().isRecovering();
    return report;
  }

  void start() {
    if (life == null) {
      site.trace("%s starts at %s on %s".formatted(name, url, location.host()));
      hangsUntil = 0;
      catchingUpSince = site.events().now();
      secrets = fleet.secrets();
      try {
        life = new Life();
      } catch (IOException e) {
        throw site.failure(name + " cannot start", e);
      }
      site.machines().add(this);
      life.start();
    }
  }

  void kill(boolean losesPower) {
    final Life ending = life;
    if (ending != null) {
      site.trace(name + " is killed");
      life = null;
      site.stopped(this, !losesPower);
      disk = losesPower ? disk.crash(site.random()) : disk.kill();
      ending.loop.kill();
      ending.scheduler.close();
      if (!losesPower) { // The kernel closes the connections.
        ending.incoming.forEach(call -> call.cancel(false));
      }
    }
  }

  /** Shuts down in order, and then runs an action, unless it is killed first. */
  void leave(Runnable then) {
    final Life ending = life;
    if (ending == null || ending.isLeaving) {
      return;
    }
    site.trace(name + " leaves");
    ending.isLeaving = true;
    final Runnable stop =
        () -> {
          if (ending.equals(life)) {
            ending.loop.close();
            kill(false);
            then.run();
          }
        };
    var _ =
        ending
            .loop
            .leave()
            .thenCompose(left -> ending.handOver())
            .thenRun(() -> site.events().after(1, stop));
  }

  void wipe() {
    kill(false);
    site.trace(name + " loses its disk");
    disk = new SimDisk();
    state = null;
  }

  void moveTo(String other) {
    kill(false);
    url = other;
  }

  /** One process. */
  private final class Life implements Host {
    private final SimClock clock =
        new SimClock(
            site.events(),
            site.random().nextLong(1L << 50),
            1 + (site.random().nextDouble() * 2 - 1) * SimClock.DRIFT_MAX);
    private final SimScheduler scheduler = scheduler();
    private final Disk used = fleet.isDataTemporary() ? new TemporaryDisk(disk) : disk;
    private final AutopilotLoop loop;
    private final DialedUrls dialed = new DialedUrls();
    private SimScheduler memberThreads = scheduler();
    private final List<CompletableFuture<Report>> incoming = new ArrayList<>();
    private InstanceStatus status = InstanceStatus.STARTING;
    private boolean isLeaving;

    Life() throws IOException {
      clock.jump(EPOCH_MILLIS + site.random().nextLong(-SKEW_MILLIS_MAX, SKEW_MILLIS_MAX));
      final Settings settings = fleet.settings();
      loop =
          new AutopilotLoop(
              new Profile(
                  site.random().nextLong(),
                  name,
                  url,
                  settings.voters(),
                  true,
                  settings.clusterName(),
                  location,
                  true),
              new AutopilotLoop.Settings(
                  new Timing(SimEvents.SECOND), isForced, true, settings.snapshots()),
              new InstanceFiles(used, DIRECTORY, null, SIZES),
              this,
              new AutopilotLoop.Seams(clock, scheduler, site.random()));
    }

    void start() {
      loop.start();
      fleet
          .settings()
          .snapshots()
          .ifPresent(folder ->
              new Housekeeping(loop::member, clock, scheduler.serial("upkeep-" + name))
                  .writeSnapshots(folder, SNAPSHOT_INTERVAL));
    }

    /** A server that is closed does this too. */
    CompletableFuture<Void> handOver() {
      final CompletableFuture<Void> done = new CompletableFuture<>();
      site.events().after(SimEvents.SECOND, () -> done.complete(null));
      loop.member()
          .ifPresentOrElse(
              member -> member.handOver().thenRun(() -> done.complete(null)),
              () -> done.complete(null));
      return done;
    }

    private SimScheduler scheduler() {
      return new SimScheduler(
          site.events(),
          site.random(),
          clock,
          () -> {},
          cause -> {
            throw site.failure("a task of " + name + " failed", cause);
          });
    }

    @Override
    public Seeds resolve() {
      return fleet.settings().seeds().apply(SimInstance.this);
    }

    @Override
    public CompletableFuture<Report> ask(
        String to, Report report, Duration timeout, Runnable onPulse) {
      return site.call(SimInstance.this, to, sent(report), timeout, onPulse);
    }

    @Override
    public Hosted start(BiFunction<PeerIdentity, PeerNetwork, PeerNetwork> network)
        throws IOException {
      final CompletableFuture<Void> stopped = new CompletableFuture<>();
      final CompletableFuture<Throwable> failure = new CompletableFuture<>();
      final SimScheduler threads = scheduler();
      memberThreads = threads;
      try {
        final RunningMember member =
            RunningMember.open(
                SimHosted.options(name, url),
                new MemberSeams(clock, threads, site.random(), used),
                new MemberStart(DIRECTORY, null, Life::noData, null, false, SIZES),
                self -> network.apply(self, dialed.watch(site.network().of(self), self)),
                cause -> failed(cause, stopped, failure));
        fleet.started(member);
        member.start();
        final SimHosted running = new SimHosted(member, threads, stopped, new AtomicBoolean());
        var _ = stopped.thenRun(running::close);
        var _ = failure.thenAccept(running::fail);
        return running;
      } catch (IOException | UncheckedIOException e) {
        fleet.checkIsDiskFault(name + " cannot open its member", e);
        threads.close();
        throw e;
      }
    }

    private static InitialCluster noData() throws IOException {
      throw new IOException("the member has no data");
    }

    private void failed(
        Throwable cause, CompletableFuture<Void> stopped, CompletableFuture<Throwable> failure) {
      if (cause instanceof MemberRemovedException) {
        site.events().after(1, () -> stopped.complete(null));
      } else {
        fleet.checkIsDiskFault("the member of " + name + " failed", cause);
        site.events().after(1, () -> failure.complete(cause));
      }
    }

    @Override
    public void vacated() {}

    @Override
    public void lostOnlyCopy(Throwable cause) {
      throw site.failure(name + " has lost the only copy", cause);
    }

    @Override
    public void changed(InstanceStatus next) {
      status = next;
    }
  }
}

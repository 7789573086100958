package io.cornerstone.server.sim;

import io.cornerstone.server.autopilot.InstanceState;
import io.cornerstone.server.autopilot.Profile;
import io.cornerstone.server.autopilot.Report;
import io.cornerstone.server.autopilot.Seeds;
import io.cornerstone.server.autopilot.Timing;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.instance.AutopilotLoop;
import io.cornerstone.server.instance.Host;
import io.cornerstone.server.instance.InstanceFiles;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.member.MemberOptions;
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
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A machine that runs an instance of a self-forming cluster: a real autopilot, and real members.
 */
final class SimInstance {
  private static final Path DIRECTORY = Path.of("/data");
  private static final FileSizes SIZES =
      new FileSizes(
          new Wal.Options(20_000), SegmentEngine.Options.DEFAULT.withSegmentBytes(20_000));

  private final String name;
  private final Fleet fleet;
  private SimDisk disk = new SimDisk();
  private String url;
  private @Nullable Life life;
  private @Nullable InstanceState state;

  SimInstance(String name, String url, Fleet fleet) {
    this.name = name;
    this.url = url;
    this.fleet = fleet;
  }

  String url() {
    return url;
  }

  /** Returns the state of its last report; empty if it has sent none since its disk was new. */
  Optional<InstanceState> state() {
    return Optional.ofNullable(state);
  }

  boolean isUp() {
    return life != null;
  }

  boolean isReady() {
    return life != null && life.isReady;
  }

  boolean isLeaving() {
    return life != null && life.isLeaving;
  }

  Optional<RunningMember> member() {
    return life == null ? Optional.empty() : life.loop.member();
  }

  /** Whether its member calls another member at this URL. An unknown one announces its URL. */
  boolean dials(long memberId, String at) {
    final List<?> urls = life == null ? null : (List<?>) life.peerUrls.get(memberId);
    return urls == null || urls.contains(URI.create(at));
  }

  CompletableFuture<Report> called(Report caller) {
    return Objects.requireNonNull(life).loop.called(caller).thenApply(this::sent);
  }

  private Report sent(Report report) {
    state = report.state();
    return report;
  }

  void start() {
    if (life == null) {
      fleet.trace(name + " starts at " + url);
      try {
        life = new Life();
      } catch (IOException e) {
        throw fleet.failure(name + " cannot start", e);
      }
      life.loop.start();
    }
  }

  void kill(boolean losesPower) {
    final Life ending = life;
    if (ending != null) {
      fleet.trace(name + " is killed");
      life = null;
      disk = losesPower ? disk.crash(fleet.random()) : disk.kill();
      ending.loop.kill();
      ending.scheduler.close();
    }
  }

  /** Shuts down in order, and then runs an action, unless it is killed first. */
  void leave(Runnable then) {
    final Life ending = life;
    if (ending == null || ending.isLeaving) {
      return;
    }
    fleet.trace(name + " leaves");
    ending.isLeaving = true;
    final Runnable stop =
        () -> {
          if (ending.equals(life)) {
            ending.loop.close();
            kill(false);
            then.run();
          }
        };
    var unused = ending.loop.leave().thenRun(() -> fleet.events().after(1, stop));
  }

  void wipe() {
    kill(false);
    fleet.trace(name + " loses its disk");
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
            fleet.events(),
            fleet.random().nextLong(1L << 50),
            1 + (fleet.random().nextDouble() * 2 - 1) * SimClock.DRIFT_MAX);
    private final SimScheduler scheduler = scheduler();
    private final SimDisk used = disk;
    private final AutopilotLoop loop;
    private Map<?, ?> peerUrls = Map.of();
    private boolean isReady;
    private boolean isLeaving;

    Life() throws IOException {
      loop =
          new AutopilotLoop(
              new Profile(fleet.random().nextLong(), name, url, fleet.voters(), true),
              new Timing(SimEvents.SECOND),
              new InstanceFiles(used, DIRECTORY, null, SIZES),
              this,
              new AutopilotLoop.Seams(clock, scheduler, fleet.random()));
    }

    private SimScheduler scheduler() {
      return new SimScheduler(
          fleet.events(),
          fleet.random(),
          clock,
          () -> {},
          cause -> {
            throw fleet.failure("a task of " + name + " failed", cause);
          });
    }

    @Override
    public Seeds resolve() {
      return fleet.seeds();
    }

    @Override
    public CompletableFuture<Report> ask(String to, Report report, Duration timeout) {
      return fleet.call(SimInstance.this, to, sent(report), timeout);
    }

    @Override
    public Hosted start(BiFunction<PeerIdentity, PeerNetwork, PeerNetwork> network) {
      final CompletableFuture<Void> stopped = new CompletableFuture<>();
      final SimScheduler threads = scheduler();
      try {
        final RunningMember member =
            RunningMember.open(
                options(),
                new MemberSeams(clock, threads, fleet.random(), used),
                new MemberStart(DIRECTORY, null, Life::noData, null, false, SIZES),
                self -> network.apply(self, watched(self)),
                cause -> failed(cause, stopped));
        fleet.started(member);
        member.start();
        final Running running = new Running(member, threads, stopped, new AtomicBoolean());
        var unused = stopped.thenRun(running::close);
        return running;
      } catch (IOException e) {
        throw fleet.failure(name + " cannot open its member", e);
      }
    }

    private static InitialCluster noData() throws IOException {
      throw new IOException("the member has no data");
    }

    private void failed(Throwable cause, CompletableFuture<Void> stopped) {
      if (!(cause instanceof MemberRemovedException)) {
        throw fleet.failure("the member of " + name + " failed", cause);
      }
      fleet.events().after(1, () -> stopped.complete(null));
    }

    /** The simulated network finds members by id, so this notes the URLs that would be dialled. */
    private PeerNetwork watched(PeerIdentity self) {
      final PeerNetwork network = fleet.network().of(self);
      peerUrls = self.peerUrls();
      return (PeerNetwork)
          Proxy.newProxyInstance(
              PeerNetwork.class.getClassLoader(),
              new Class<?>[] {PeerNetwork.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("update")) {
                  peerUrls = (Map<?, ?>) arguments[1];
                }
                return method.invoke(network, arguments);
              });
    }

    private MemberOptions options() {
      return new MemberOptions(
          name,
          List.of(url + "0"),
          Duration.ofMillis(100),
          Duration.ofSeconds(1),
          60,
          10,
          MemberLimits.DEFAULT);
    }

    @Override
    public void vacated() {}

    @Override
    public void changed(String obstacle, List<String> clientUrls) {
      isReady = obstacle.isEmpty();
    }
  }

  private record Running(
      RunningMember member,
      SimScheduler threads,
      CompletableFuture<Void> stopped,
      AtomicBoolean hasEnded)
      implements Host.Hosted {
    @Override
    public boolean isServing() {
      return member.ready().isDone();
    }

    @Override
    public void close() {
      if (!hasEnded.getAndSet(true)) {
        member.close();
        threads.close();
      }
    }

    @Override
    public void kill() {
      if (!hasEnded.getAndSet(true)) {
        member.kill();
        threads.close();
      }
    }
  }
}

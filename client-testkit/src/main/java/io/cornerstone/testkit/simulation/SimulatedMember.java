package io.cornerstone.testkit.simulation;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.member.MemberOptions;
import io.cornerstone.server.member.MemberSeams;
import io.cornerstone.server.member.MemberStart;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.membership.MemberRemovedException;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.rpc.LoginOptions;
import io.cornerstone.server.rpc.LongCalls;
import io.cornerstone.server.rpc.RpcServices;
import io.cornerstone.server.store.SegmentEngine;
import io.cornerstone.server.token.SimpleTokens;
import io.cornerstone.server.wal.Wal;
import io.cornerstone.testkit.simulation.internal.Host;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import io.cornerstone.testkit.simulation.internal.env.SimNetwork;
import io.cornerstone.testkit.simulation.internal.env.SimScheduler;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A real member on a simulated machine. Its disk outlives its processes. */
public final class SimulatedMember extends SimulatedMachine {
  private static final Path DIRECTORY = Path.of("/data");
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(100);
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration TOKEN_TTL = Duration.ofMinutes(5);
  private static final int BCRYPT_COST = 4; // The least, since it takes real time.

  /** The log is cut often, so that members that were down for a while receive snapshots. */
  private static final long SNAPSHOT_COUNT = 500;

  /** Small files are sealed, rewritten and deleted also in short runs. */
  private static final FileSizes SIZES =
      new FileSizes(
          new Wal.Options(200_000),
          SegmentEngine.Options.DEFAULT.withSegmentBytes(100_000).withCacheBytes(32L << 20));

  /** The default follows the size of the heap, which differs between machines. */
  private static final MemberLimits LIMITS =
      new MemberLimits(
          MemberLimits.DEFAULT.requestBytesMax(),
          MemberLimits.DEFAULT.txnOpsMax(),
          MemberLimits.DEFAULT.quotaBytes(),
          new MemoryBudget(512L << 20));

  /** A member that is not ready serves clients after this time, as {@code EmbeddedServer} does. */
  private static final long READY_WAIT_NANOS = 30 * SimEvents.SECOND;

  /** One process of the member. */
  private record Life(RunningMember member, SimScheduler scheduler, SimClock clock) {}

  private final World world;
  private final SimNetwork peers;
  private final InitialCluster initial;
  private final String endpoint;
  private final Host host;
  private SimDisk disk = new SimDisk();
  private @Nullable Life life;
  private long ledTerm;
  private boolean isServing;

  SimulatedMember(
      String name, String endpoint, World world, SimNetwork peers, InitialCluster initial) {
    super(name);
    this.world = world;
    this.peers = peers;
    this.initial = initial;
    this.endpoint = endpoint;
    this.host = world.clients().addHost(name, endpoint);
  }

  /** Returns the client endpoint. */
  public String endpoint() {
    return endpoint;
  }

  long id() {
    return initial.identity().memberId();
  }

  @Override
  public boolean isRunning() {
    return life != null;
  }

  /** Returns whether the member leads the cluster, as far as it knows. */
  public boolean isLeader() {
    final Life current = life;
    return current != null && current.member.raftStatus().role() == Role.LEADER;
  }

  /** Returns whether the member accepts calls of clients. */
  boolean isServing() {
    return life != null && isServing;
  }

  /** Shuts the member down in an orderly way. Does nothing if it is not running. */
  public void stop() {
    final Life current = life;
    if (current != null) {
      world.log("%s shuts down", name());
      current.member.close();
      end(current, false);
    }
  }

  /** Kills the process. What it has written stays in the memory of its machine. */
  @Override
  public void kill() {
    crash(false);
  }

  /**
   * Cuts the power of the machine: any part of the data that is not synced is lost. Its connections
   * are not closed, so clients notice it only when nothing answers.
   */
  public void losePower() {
    crash(true);
  }

  private void crash(boolean losesPower) {
    final Life current = life;
    if (current != null) {
      world.log("%s %s", name(), losesPower ? "loses power" : "is killed");
      end(current, losesPower);
    }
  }

  private void end(Life current, boolean losesPower) {
    disk = losesPower ? disk.crash(world.random()) : disk.kill();
    life = null;
    isServing = false;
    world.clients().stop(host, losesPower);
    current.member.kill();
    current.scheduler.close();
  }

  @Override
  public void pause(Duration duration) {
    final Life current = life;
    if (current != null) {
      world.log("%s is paused for %.3f s", name(), TimeLimits.nanos(duration) / 1e9);
      current.scheduler.pause(world.pauseEnd(duration));
    }
  }

  /** Lets the disk answer nothing for a time. */
  public void stallDisk(Duration duration) {
    final Life current = life;
    if (current != null) {
      world.log("the disk of %s stalls for %.3f s", name(), TimeLimits.nanos(duration) / 1e9);
      final long until = world.pauseEnd(duration);
      current.scheduler.stall("disk", until);
      current.scheduler.stall("sync", until);
    }
  }

  /** Sets the wall clock forward or back. */
  public void jumpClock(Duration difference) {
    final Life current = life;
    if (current != null) {
      final long millis = jumpMillis(current.clock.wallMillis(), difference);
      world.log("the clock of %s jumps by %d s", name(), difference.toSeconds());
      current.clock.jump(millis);
    }
  }

  @Override
  void resume() {
    if (life != null) {
      life.scheduler.resume();
    }
  }

  long pausedUntil() {
    return life == null ? 0 : life.scheduler.pausedUntil();
  }

  Host host() {
    return host;
  }

  /** Writes a backup of the store. Lets time pass. */
  SimulatedBackup backup() {
    final RunningMember member = requireNonNull(life, "the member is not running").member;
    // A linearizable read first, so that the backup has all acknowledged writes.
    final var view = member.read(true, () -> true).thenCompose(current -> member.view());
    try (Engine.View store = world.await(view)) {
      return SimulatedBackup.of(store);
    } catch (IOException e) {
      throw world.failure("no backup of " + name(), e);
    }
  }

  /** Gives a member that is not running an empty disk. */
  void wipe() {
    disk = new SimDisk();
    ledTerm = 0;
  }

  /** Gives a member that is not running a disk with the data of a backup. */
  void restore(SimulatedBackup backup, long revisionIncrease) {
    wipe();
    try {
      backup.restore(disk, DIRECTORY, initial, revisionIncrease);
    } catch (IOException e) {
      throw world.failure(name() + " cannot be restored", e);
    }
  }

  /** Starts the member with its data. Does nothing if it runs. */
  @Override
  public void restart() {
    if (life != null) {
      return;
    }
    world.clients().start(host);
    final double drift = (world.random().nextDouble() * 2 - 1) * SimClock.DRIFT_MAX;
    final SimClock clock =
        new SimClock(world.events(), world.random().nextLong(1L << 50), 1 + drift);
    final SimDisk used = disk;
    final SimScheduler scheduler =
        new SimScheduler(
            world.events(), world.random(), clock, this::moved, cause -> failed(used, cause));
    used.faults()
        .setHook((kind, path) -> {
          if (kind == SimFaults.Kind.SYNC) {
            scheduler.passSyncTime();
          }
        });
    final RunningMember member;
    try {
      member =
          RunningMember.open(
              options(),
              new MemberSeams(
                  clock,
                  clock,
                  scheduler,
                  world.random(),
                  used,
                  Meter.NONE,
                  new SimpleTokens(TOKEN_TTL, clock, world.random())),
              new MemberStart(DIRECTORY, initial, true, true).withSizes(SIZES),
              peers::of,
              cause -> failed(used, cause));
    } catch (IOException e) {
      throw world.failure(name() + " cannot start from its disk", e);
    }
    final Life started = new Life(member, scheduler, clock);
    life = started;
    world.log("%s starts", name());
    member.start();
    var _ = member.ready().thenRun(() -> serve(started));
    world.events().after(READY_WAIT_NANOS, () -> serve(started));
  }

  private void serve(Life current) {
    if (current.equals(life) && !isServing) {
      isServing = true;
      final var services =
          RpcServices.all(
              current.member,
              ELECTION_TIMEOUT,
              new Observer(),
              new LongCalls(),
              new LoginOptions(List.of(current.scheduler.serial("password")), BCRYPT_COST, false));
      world
          .clients()
          .serve(
              host,
              world.imitation().around(current.member, services),
              current.scheduler::pausedUntil);
    }
  }

  /** Sees every call first; a server counts them here. */
  private static final class Observer implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      return next.startCall(call, headers);
    }
  }

  /** Called after each task of the member. */
  private void moved() {
    final Life current = life;
    if (current != null) {
      final RaftStatus status = current.member.raftStatus();
      if (status.role() == Role.LEADER && status.term() != ledTerm) {
        ledTerm = status.term();
        world.log("%s leads in term %d", name(), ledTerm);
      }
    }
  }

  private void failed(SimDisk used, Throwable cause) {
    if (used != disk || cause instanceof SimScheduler.ProcessEndedException) {
      return; // The process has ended already.
    }
    if (cause instanceof MemberRemovedException) {
      world.events().after(1, this::stop);
    } else {
      throw world.failure(name() + " failed", cause);
    }
  }

  private MemberOptions options() {
    return new MemberOptions(
        name(),
        List.of(endpoint),
        HEARTBEAT_INTERVAL,
        ELECTION_TIMEOUT,
        SNAPSHOT_COUNT,
        SNAPSHOT_COUNT / 10,
        LIMITS);
  }
}

package io.cornerstone.server.sim;

import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.member.MemberOptions;
import io.cornerstone.server.member.MemberProbe;
import io.cornerstone.server.member.MemberSeams;
import io.cornerstone.server.member.MemberStart;
import io.cornerstone.server.member.MemberTuning;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.membership.MemberRemovedException;
import io.cornerstone.server.membership.ServedCheck;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.store.SegmentEngine;
import io.cornerstone.server.wal.Wal;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import io.cornerstone.testkit.simulation.internal.env.SimNetwork;
import io.cornerstone.testkit.simulation.internal.env.SimScheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member across restarts: its disk persists while processes come and go. */
final class SimMember {
  private static final Path DIRECTORY = Path.of("/data");

  /**
   * Small files, so that segments are sealed, rewritten and deleted all the time. While the sync
   * thread stalls, a second segment of the store can become full.
   */
  static final long STORE_SEGMENT_BYTES = 4000;

  private static final FileSizes SIZES =
      new FileSizes(
          new Wal.Options(20_000),
          SegmentEngine.Options.DEFAULT.withSegmentBytes(STORE_SEGMENT_BYTES));

  /** One process of the member. */
  record Life(
      RunningMember member,
      MemberProbe probe,
      SimScheduler scheduler,
      SimClock clock,
      long number) {}

  private record StaticOrigin(InitialCluster find) implements MemberStart.Origin {
    @Override
    public boolean needsConfirmation() {
      return true;
    }
  }

  private final String name;
  private final InitialCluster initial;
  private final SimWorld world;
  private SimDisk disk = new SimDisk();
  private MemberLimits limits = MemberLimits.DEFAULT;
  private @Nullable Life life;
  private long lives;
  private int keptEntries = 10;
  private boolean mayFail;
  private boolean hasFailed;
  private boolean isRetired;
  private boolean isTampered;
  private boolean hasLostDisk;
  private boolean isRefused;
  private @Nullable Runnable repair;
  private @Nullable Throwable lastFailure;

  SimMember(String name, InitialCluster initial, SimWorld world) {
    this.name = name;
    this.initial = initial;
    this.world = world;
  }

  String name() {
    return name;
  }

  long id() {
    return initial.identity().memberId();
  }

  SimDisk disk() {
    return disk;
  }

  /** Sets the memory budget of later processes. */
  void setBudget(long bytes) {
    limits =
        new MemberLimits(
            limits.requestBytesMax(),
            limits.txnOpsMax(),
            limits.quotaBytes(),
            new MemoryBudget(bytes));
  }

  /** The current process; null if there is none. */
  @Nullable Life life() {
    return life;
  }

  /** Whether the current process has stopped after a failure, so its state no longer counts. */
  boolean hasFailed() {
    return hasFailed;
  }

  /** Whether the member stopped because it was removed. It may still be restarted. */
  boolean isRetired() {
    return isRetired;
  }

  /** Whether a file in use is damaged. A process that reads the damage must stop. */
  boolean isDamaged() {
    return repair != null;
  }

  /** Damages a file in use. The damage is repaired when this process ends. */
  void damage(Path file, long bit) throws IOException {
    mayFail = true;
    repair = disk.damage(file, bit);
  }

  /**
   * Writes a key directly into the store while no process runs. The oracles ignore this member from
   * then on.
   */
  void tamper(String key) throws IOException {
    isTampered = true;
    MemberProbe.tamper(disk, DIRECTORY, KvClient.bytes(key));
  }

  boolean isTampered() {
    return isTampered;
  }

  /** The reason why the last process stopped; null if none has. */
  @Nullable Throwable lastFailure() {
    return lastFailure;
  }

  /** Sets how many entries the next process keeps for followers when it cuts its log. */
  void keepEntries(int count) {
    keptEntries = count;
  }

  /** Allows the member to stop because of a disk fault. */
  void mayFail() {
    mayFail = true;
  }

  /** Called when the disk has no more faults. */
  void mustNotFail() {
    mayFail = false;
  }

  /** Opens the data on a disk outside the cluster, without running anything. */
  RunningMember open(SimDisk other) throws IOException {
    return RunningMember.open(
        options(),
        SimSeams.of(world.events(), world.random(), other, failure -> {}),
        new MemberStart(DIRECTORY, initial, true, true).withSizes(SIZES),
        self -> new SimNetwork(world.events(), world.random(), to -> 0).of(self),
        failure -> {});
  }

  /** Starts a process. Fails the run if the disk cannot be opened. */
  void start() {
    start(new MemberStart(DIRECTORY, null, new StaticOrigin(initial), initial, false, SIZES));
  }

  /** Starts a process that forces a new cluster with itself as the only member. */
  void startForced() {
    start(new MemberStart(DIRECTORY, null, () -> initial, initial, true, SIZES));
  }

  /** Kills the process, and replaces the disk by an empty one. */
  void wipe() {
    crash(false);
    world.trace("%s loses its disk", name);
    disk = new SimDisk();
    hasLostDisk = true;
    world.oracles().wiped(this);
  }

  boolean hasLostDisk() {
    return hasLostDisk;
  }

  /** Whether its peers have refused it for its lost disk. */
  boolean isRefused() {
    return isRefused;
  }

  /** Starts a founder on an empty disk, unless the answers of its peers forbid that. */
  void startEmpty(List<ClusterIntroduction> answers) {
    try {
      ServedCheck.checkFounder(initial, answers);
      start();
    } catch (IOException e) {
      lastFailure = e;
    }
  }

  private void start(MemberStart origin) {
    if (life != null) {
      return;
    }
    final double drift = (world.random().nextDouble() * 2 - 1) * SimClock.DRIFT_MAX;
    final SimClock clock =
        new SimClock(world.events(), world.random().nextLong(1L << 50), 1 + drift);
    final long number = ++lives;
    final SimScheduler scheduler =
        new SimScheduler(
            world.events(),
            world.random(),
            clock,
            () -> world.moved(this),
            cause -> failed(number, cause));
    final SimDisk used = disk;
    used.faults().setHook((kind, path) -> beforeOperation(kind, used, scheduler, origin));
    try {
      final RunningMember member =
          RunningMember.open(
              options(),
              new MemberSeams(clock, scheduler, world.random(), disk),
              origin,
              self -> world.network().of(self),
              cause -> failed(number, cause));
      life = new Life(member, new MemberProbe(member), scheduler, clock, number);
      world.trace("%s starts, applied %d", name, member.appliedIndex());
      if (origin.forcesNewCluster()) {
        world.ledger().skipTo(member.compactRevision());
      }
      if (!isTampered) {
        world.oracles().started(this);
      }
      member.start();
    } catch (IOException e) {
      if (!isRefusal(e)) {
        throw world.failure(name + " cannot start from its disk", e);
      }
      isRefused = true;
      scheduler.close();
    }
  }

  private boolean isRefusal(Throwable cause) {
    return hasLostDisk && cause instanceof RefusedStartException;
  }

  /**
   * Lets syncs take time. At random changes, also checks that a process could start if power failed
   * now, most often while a snapshot is installed or its store deleted, because two stores exist
   * then.
   */
  private void beforeOperation(
      SimFaults.Kind kind, SimDisk used, SimScheduler scheduler, MemberStart origin) {
    if (kind == SimFaults.Kind.SYNC) {
      scheduler.passSyncTime();
    }
    final boolean isBeingForced = life == null && origin.forcesNewCluster();
    final int usual =
        !scheduler.isRunning("snapshot") ? 2000 : kind == SimFaults.Kind.DELETE ? 5 : 40;
    final int oneOf = isBeingForced ? 1 : usual; // A forced start is rare, and has few changes.
    if (kind.isChange() && !isDamaged() && !isTampered && world.random().nextInt(oneOf) == 0) {
      world.oracles().checkOpens(this, used.crash(world.random()), isBeingForced);
    }
  }

  /** Shuts the process down in an orderly way. */
  void shutDown() {
    final Life ending = life;
    if (ending == null || hasFailed) {
      return;
    }
    world.trace("%s shuts down", name);
    boolean losesPower = false;
    try {
      ending.member().close();
    } catch (UncheckedIOException e) {
      world.check(mayFail, "%s cannot shut down: %s", name, e.getMessage());
      losesPower = true; // As after every disk failure.
    }
    crash(losesPower);
  }

  /** Kills the process, or also cuts the power so that unsynced data is lost. */
  void crash(boolean losesPower) {
    final Life ending = life;
    if (ending == null) {
      return;
    }
    world.trace("%s %s", name, losesPower ? "loses power" : "is killed");
    if (repair != null) {
      repair.run();
      repair = null;
    }
    disk = losesPower ? disk.crash(world.random()) : disk.kill();
    life = null;
    mayFail = false;
    hasFailed = false;
    ending.member().kill();
    ending.scheduler().close();
    world.oracles().ended(this);
  }

  private void failed(long number, Throwable cause) {
    if (hasFailed || cause instanceof SimScheduler.ProcessEndedException) {
      return; // Reported by another thread of the same process.
    }
    isRefused |= isRefusal(cause);
    final boolean isExpected =
        mayFail || isRefusal(cause) || cause instanceof MemberRemovedException;
    if (!isExpected || life == null || life.number() != number) {
      throw world.failure(name + " failed", cause);
    }
    if (cause instanceof MemberRemovedException) {
      world.check(
          world.oracles().isRemoved(id()), "%s stopped as removed, but was not removed", name);
      isRetired = true;
      stop(cause, false);
      return;
    }
    final String message = String.valueOf(cause.getMessage());
    world.check(
        message.indexOf('\n') < 0, "%s stopped without a one-line reason: %s", name, message);
    world.oracles().stops(this);
    // Restart the whole machine after a disk failure: to a mere process, pages whose sync failed
    // would still look written.
    stop(cause, true);
  }

  private void stop(Throwable cause, boolean losesPower) {
    hasFailed = true;
    lastFailure = cause;
    world.trace("%s stops: %s", name, cause.getMessage());
    world.events().after(1, () -> crash(losesPower));
  }

  private MemberOptions options() {
    return new MemberOptions(
        name,
        java.util.List.of("http://" + name + ":2"),
        Duration.ofMillis(100),
        Duration.ofSeconds(1),
        60,
        keptEntries,
        limits,
        java.util.List.of(),
        world.random().nextBoolean(),
        MemberTuning.DEFAULT);
  }
}

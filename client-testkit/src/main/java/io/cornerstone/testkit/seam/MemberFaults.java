package io.cornerstone.testkit.seam;

import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.testkit.wire.Lanes;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The seams of one member in this JVM, through which it gets its faults. They survive restarts. */
public final class MemberFaults implements ServerSeams {
  private final World world;
  private final FaultyDisk disk = new FaultyDisk(new FileDisk());
  private final MemberLog log = new MemberLog();
  private final AtomicLong jumpNanos = new AtomicLong();
  private volatile @Nullable MemberThreads threads; // Of the current run.

  /**
   * What the members of a cluster share.
   *
   * @param names the names of the members by their ids
   */
  public record World(MovableTime time, Lanes lanes, Map<Long, String> names) {
    /** Creates a world without faults. */
    public World(Lanes lanes) {
      this(new MovableTime(), lanes, new ConcurrentHashMap<>());
    }
  }

  /** A clock that runs ahead of another one after jumps. */
  private record JumpingClock(Clock clock, AtomicLong jumpNanos) implements Clock {
    @Override
    public long monotonicNanos() {
      return clock.monotonicNanos() + jumpNanos.get();
    }

    @Override
    public long wallMillis() {
      return clock.wallMillis() + TimeUnit.NANOSECONDS.toMillis(jumpNanos.get());
    }
  }

  /** Creates the seams of a member. */
  public MemberFaults(World world) {
    this.world = world;
  }

  @Override
  public Clock clock() {
    return new JumpingClock(ServerSeams.SYSTEM.clock(), jumpNanos);
  }

  @Override
  public Clock lifetimes() {
    return new JumpingClock(world.time(), jumpNanos);
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public Scheduler scheduler(Scheduler system) {
    MemberThreads started = new MemberThreads(system, world.time(), log);
    threads = started;
    return started;
  }

  @Override
  public PeerNetwork network(PeerIdentity self, PeerNetwork network) {
    String name = self.name();
    Lanes lanes = world.lanes();
    world.names().put(self.memberId(), name);
    return new FaultyPeers(
        network,
        other -> {
          String to = world.names().getOrDefault(other, "");
          return new FaultyPeers.Pair(lanes.lane(name, to), lanes.lane(to, name));
        });
  }

  @Override
  public void started(EventLoops loops) {
    loops.onEachThread(() -> log::attach);
  }

  /** Returns the last log lines. */
  public MemberLog log() {
    return log;
  }

  /** Returns the disk. */
  public FaultyDisk faultyDisk() {
    return disk;
  }

  /** Moves all clocks of the member ahead. */
  public void jump(Duration by) {
    TimeLimits.requireAtMost(by, Duration.ofNanos(Long.MAX_VALUE - jumpNanos.get()), "the jump");
    jumpNanos.addAndGet(by.toNanos());
  }

  /** Suspends the threads of a run. Its connections stay open. */
  public void suspend(ServerRun run) {
    MemberThreads running = threads;
    if (running != null) {
      running.suspend(run.loops()::onEachThread);
    }
  }

  /** Resumes the threads after {@link #suspend}. */
  public void resume() {
    MemberThreads running = threads;
    if (running != null) {
      running.resume();
    }
  }
}

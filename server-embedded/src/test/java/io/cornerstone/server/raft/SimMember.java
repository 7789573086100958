package io.cornerstone.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated member: a core, its disk and state machine, and a shell that takes further Readys
 * while syncs are running. The state machine is represented by its applied index, because the
 * oracle compares the applied entries of all members.
 */
final class SimMember {
  private final long id;
  private final SimWorld world;
  private final RandomGenerator random;
  private final SimDisk disk;
  private @Nullable RaftCore core; // Null while crashed.
  private long applied;
  private SimConfig state; // The state at the applied index.
  private long reportsEnd; // When the last applied change is reported to the core.
  private long durablyApplied; // The applied index that survives a crash.
  private LogPosition written = LogPosition.ZERO;
  private long syncsEnd; // When the last started sync completes.
  private int tickLength; // Clocks run at different speeds.
  private int life; // Events scheduled before a restart are ignored.
  private boolean isPumpDue;
  private long nextContext;
  // From context to the minimum read index.
  private final Map<Long, Long> readBounds = new HashMap<>();
  private int readsAnswered;

  SimMember(long id, ClusterConfig config, SimWorld world) {
    this.id = id;
    this.world = world;
    this.random = world.random();
    this.disk = new SimDisk(config);
    this.state = SimConfig.of(config);
  }

  long id() {
    return id;
  }

  RaftCore core() {
    return Objects.requireNonNull(core);
  }

  /** The number of crashes so far. */
  int life() {
    return life;
  }

  @Override
  public String toString() {
    return core == null
        ? "member " + id + " down"
        : core.status() + " first " + core.firstIndex() + " applied " + applied;
  }

  boolean isUp() {
    return core != null;
  }

  SimDisk disk() {
    return disk;
  }

  long applied() {
    return applied;
  }

  int readsAnswered() {
    return readsAnswered;
  }

  void start() {
    RaftCore.Restored found = disk.restored();
    applied = Math.max(durablyApplied, found.snapshot().last().index());
    state = world.oracle().stateAt(applied);
    RaftCore.Restored restored =
        new RaftCore.Restored(found.snapshot(), found.hardState(), found.tail(), state.config());
    written =
        restored.tail().isEmpty()
            ? restored.snapshot().last()
            : restored.tail().getLast().position();
    syncsEnd = 0;
    reportsEnd = 0;
    tickLength = 6 + random.nextInt(14);
    RaftConfig settings =
        new RaftConfig(
            id,
            10,
            1,
            world.appendBytesMax(),
            world.inflightAppendsMax(),
            world.inflightBytesMax(),
            1 << 14,
            true);
    core = RaftCore.start(settings, restored, applied, random, event -> world.trace(id, event));
    scheduleTick();
    pumpSoon();
  }

  void crash() {
    disk.crash(random);
    world.oracle().crashed(disk, core().config());
    if (random.nextBoolean()) {
      durablyApplied = applied; // The state machine reached the disk before the log did.
    }
    core = null;
    life++;
    isPumpDue = false;
    readBounds.clear();
  }

  void step(long from, Message message) {
    boolean isTooMuch = message instanceof Message.ForwardedProposals && !mayPropose();
    if (core != null && !isTooMuch) {
      core.step(from, message);
      pumpSoon();
    }
  }

  void propose(ByteString command) {
    if (core != null && mayPropose()) {
      core.propose(List.of(command));
      pumpSoon();
    }
  }

  void proposeConfig(ByteString command) {
    if (core != null) {
      core.proposeConfig(command);
      pumpSoon();
    }
  }

  void transfer(long to) {
    if (core != null) {
      core.transferLeadership(to);
      pumpSoon();
    }
  }

  /** The configuration at this member's applied index. */
  SimConfig state() {
    return state;
  }

  /** Whether the number of uncommitted entries is below the shell's limit. */
  private boolean mayPropose() {
    return core != null && core.status().lastIndex() - core.status().commitIndex() < 40;
  }

  void read() {
    if (core != null) {
      long context = (long) life << 32 | ++nextContext;
      readBounds.put(context, world.oracle().committedIndex());
      core.readIndex(context);
      pumpSoon();
    }
  }

  void unreachable(long member) {
    if (core != null) {
      core.unreachable(member);
      pumpSoon();
    }
  }

  void campaign() {
    if (core != null) {
      core.campaign();
      pumpSoon();
    }
  }

  /** Compacts a random part of the applied log. */
  void compact() {
    if (core == null) {
      return;
    }
    long until = Math.min(applied, core.status().commitIndex()) - random.nextInt(8);
    if (until >= core.firstIndex() && until <= written.index()) {
      // The state machine must be durable before its log entries are dropped.
      durablyApplied = applied;
      LogPosition position = new LogPosition(core.termAt(until), until);
      core.compact(until);
      disk.compact(position);
    }
  }

  private void scheduleTick() {
    int born = life;
    world.after(
        tickLength + random.nextInt(3),
        this,
        () -> {
          if (life == born && core != null) {
            core.tick();
            pumpSoon();
            scheduleTick();
          }
        });
  }

  private void pumpSoon() {
    if (!isPumpDue) {
      isPumpDue = true;
      int born = life;
      world.after(
          random.nextInt(3),
          this,
          () -> {
            if (life == born && core != null) {
              isPumpDue = false;
              pump(core);
            }
          });
    }
  }

  private void pump(RaftCore running) {
    for (int turns = 0; running.hasReady(); turns++) {
      assertThat(turns).as("iterations without reaching an idle state").isLessThan(1000);
      handle(running, running.ready());
    }
  }

  private void handle(RaftCore running, Ready ready) {
    if (ready.snapshot() != null) {
      disk.reset(ready.snapshot());
      written = ready.snapshot().last();
      if (written.index() > applied) {
        applied = written.index();
        state = world.oracle().stateAt(applied);
        assertThat(ready.snapshot().config()).isEqualTo(state.config());
      }
      durablyApplied = applied;
    }
    long write = disk.write(ready.hardState(), ready.entries());
    if (!ready.entries().isEmpty()) {
      written = ready.entries().getLast().position();
    }
    send(ready.messages());
    afterSync(running, ready, write);
    for (Entry entry : ready.committed()) {
      world.oracle().checkApplied(this, entry);
      apply(running, entry);
    }
    running.applied(applied);
    ready.reads().forEach(this::answered);
    for (long follower : ready.snapshotsNeeded()) {
      world.sendSnapshot(this, follower, snapshot(running));
    }
  }

  private void apply(RaftCore running, Entry entry) {
    applied = entry.index();
    state = state.apply(entry);
    if (entry.type() == Entry.Type.CONFIG) {
      ClusterConfig next = state.config();
      reportsEnd = Math.max(reportsEnd, world.now() + random.nextInt(30));
      int born = life;
      world.after(
          reportsEnd - world.now(),
          this,
          () -> {
            if (life == born) {
              running.applyConfig(entry.index(), next);
              pumpSoon();
            }
          });
    }
  }

  private void send(List<Envelope> envelopes) {
    for (Envelope envelope : envelopes) {
      if (!disk.backs(envelope)) {
        throw new AssertionError(
            "member " + id + " sent a message before its state was durable: " + envelope);
      }
    }
    world.sendAll(id, envelopes);
  }

  private void afterSync(RaftCore running, Ready ready, long write) {
    LogPosition position = written;
    long delay = ready.mustSync() ? world.syncDelay() : 0;
    syncsEnd = Math.max(syncsEnd, world.now() + delay);
    int born = life;
    world.after(
        syncsEnd - world.now(),
        this,
        () -> {
          if (life == born) {
            if (ready.mustSync()) {
              disk.syncUntil(write);
              running.persisted(position);
            }
            send(ready.messagesAfterSync());
            pumpSoon();
          }
        });
  }

  private void answered(ReadState read) {
    Long bound = readBounds.get(read.context());
    if (bound == null) {
      return; // From before a crash. Contexts are unique, so it cannot match a newer request.
    }
    assertThat(read.index())
        .as("read index covers all earlier commits")
        .isGreaterThanOrEqualTo(bound);
    readsAnswered++;
  }

  /**
   * A crash can leave the state ahead of the commit index, which {@link RaftCore} allows. A real
   * member raises that index when it starts.
   */
  private SnapshotMeta snapshot(RaftCore running) {
    long term =
        applied > running.status().commitIndex()
            ? world.oracle().termOfCommitted(applied)
            : running.termAt(applied);
    return new SnapshotMeta(new LogPosition(term, applied), state.config());
  }

  /**
   * Returns the action that reports the result to this member, unless it has restarted meanwhile.
   */
  Runnable snapshotReport(long follower, SnapshotMeta meta, boolean isDelivered) {
    int born = life;
    return () -> {
      if (life == born && core != null) {
        core.snapshotSent(follower, meta, isDelivered);
        pumpSoon();
      }
    };
  }
}

package io.cornerstone.server.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.StoreMeter;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.request.PendingCommands;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes compacted revisions in small steps between commands, so that a large compaction does not
 * delay them. The caller of a physical compaction is answered after the last step. Apply thread
 * only.
 */
final class Compaction {
  /** A caller of a physical compaction. */
  private record Waiting(long requestId, Outcome outcome) {}

  private final SerialExecutor executor;
  private final Replica replica;
  private final PendingCommands pending;
  private final ReplicaOptions options;
  private final StoreMeter meter;
  private final Clock clock;
  private List<Waiting> waiting = new ArrayList<>();
  private List<Runnable> listeners = new ArrayList<>();
  private Runnable afterEachRun = () -> {};
  private boolean isRunning;
  private boolean isHurried;
  private boolean hasWorked; // Whether this run has removed anything.
  private long startNanos;

  Compaction(ReplicaSeams seams, ReplicaOptions options, Replica replica, PendingCommands pending) {
    this.executor = seams.apply();
    this.replica = replica;
    this.pending = pending;
    this.options = options;
    this.meter = seams.meter().store();
    this.clock = seams.clock();
  }

  /** A compact command was applied. */
  void applied(Command command, Outcome outcome) {
    if (isPhysical(command)) {
      pending.hold(command.requestId());
      waiting.add(new Waiting(command.requestId(), outcome));
    } else {
      pending.complete(command.requestId(), outcome);
    }
    begin();
  }

  /** Runs {@code listener} once, when no compacted revision is left. */
  void whenDone(Runnable listener) {
    listeners.add(listener);
    begin();
  }

  /** Sets what runs at the end of each run. */
  void afterEachRun(Runnable listener) {
    afterEachRun = listener;
  }

  /** Drops the further pauses of this run, since writes wait for its end. Commands still pass. */
  void hurry() {
    begin();
    isHurried = true;
  }

  /** Starts a run unless one is active. It ends when no compacted revision is left. */
  void begin() {
    if (!isRunning) {
      isRunning = true;
      hasWorked = false;
      startNanos = clock.monotonicNanos();
      executor.execute(this::step);
    }
  }

  private void step() {
    if (compactSome()) {
      if (isHurried) {
        executor.execute(this::step);
      } else {
        executor.schedule(options.compactionPause(), this::step);
      }
      return;
    }
    isRunning = false;
    isHurried = false;
    if (hasWorked) {
      replica.checkpoint(); // The store frees the space at a checkpoint; no other may follow.
      meter.compactionEnded(clock.monotonicNanos() - startNanos, clock.wallMillis());
    }
    final List<Waiting> done = waiting;
    waiting = new ArrayList<>();
    done.forEach(one -> pending.complete(one.requestId(), one.outcome()));
    final List<Runnable> called = listeners;
    listeners = new ArrayList<>();
    called.forEach(Runnable::run);
    afterEachRun.run();
  }

  /** Returns whether there is more to do. */
  private boolean compactSome() {
    final MvccStore store = replica.store();
    if (!store.isCompacting()) {
      return false;
    }
    hasWorked = true;
    final long before = clock.monotonicNanos();
    final long reclaimed = store.reclaimedRevisions();
    final boolean isMore = store.compactStep(options.compactionKeysPerStep());
    meter.compactionStep(store.reclaimedRevisions() - reclaimed, clock.monotonicNanos() - before);
    return isMore;
  }

  private static boolean isPhysical(Command command) {
    try {
      return CompactionRequest.parseFrom(command.payload()).getPhysical();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a compaction that was applied cannot be read", e);
    }
  }
}

package io.cornerstone.server.replica;

import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.datadir.StateMachine;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.StoreMeter;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.request.OpenRequests;
import io.cornerstone.server.request.PendingCommands;
import io.cornerstone.server.request.PendingRead;
import io.cornerstone.server.watch.WatchHub;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Applies committed entries on the apply thread, the only writer of the state machine. Each command
 * runs in this order: write the changes, publish the revision, pass the events to the watchers,
 * answer the caller.
 *
 * <p>The loop checkpoints the store at intervals, not per command: after a crash the log replays
 * the entries behind the last checkpoint.
 */
public final class ApplyLoop {
  private static final Duration CHECKPOINT_INTERVAL = Duration.ofMillis(100);
  private static final int CHANGES_PER_CHECKPOINT_MAX = 10_000;

  private final SerialExecutor executor;
  private final ReplicaOptions options;
  private final Replica replica;
  private final PendingCommands pending;
  private final WatchHub watches;
  private final Consumer<Applier> members;
  private final PendingRenewals renewals;
  private final LeaseExpirer leases;
  private final Compaction compaction;
  private final Defragmentation defragmentation;
  private final AppliedWaiters waiters;
  private final SlowApplies slow;
  private final LoginTracker logins;
  private final AppliedMeter appliedMeter;
  private final StoreMeter storeMeter;
  private final Clock clock;
  private final AtomicLong expiriesBegun = new AtomicLong();
  private final AtomicLong expiriesDone = new AtomicLong();
  private volatile boolean isReplacing;
  private volatile Runnable afterEntries = () -> {};
  private volatile Runnable afterReplacement = () -> {};
  private boolean checkpointIsScheduled; // Apply thread only.

  /** Receives the changes of the configuration that were applied. */
  public interface ConfigListener {
    /**
     * Called on the apply thread.
     *
     * @param next computes the new configuration from the current one
     * @param answer answers the caller; must run after the new configuration is in force
     */
    void configApplied(long index, UnaryOperator<ClusterConfig> next, Runnable answer);
  }

  /**
   * @param readers run the reads whose index is applied
   * @param members called on the apply thread with the applied state at the start, after each
   *     change of the members, and after a snapshot
   */
  public ApplyLoop(
      ReplicaSeams seams,
      ReplicaOptions options,
      StateMachine stateMachine,
      OpenRequests requests,
      Readers readers,
      WatchHub watches,
      Consumer<Applier> members) {
    this.executor = seams.apply();
    this.options = options;
    this.clock = seams.clock();
    this.storeMeter = seams.meter().store();
    this.replica = new Replica(stateMachine, storeMeter, clock);
    this.pending = requests.commands();
    this.watches = watches;
    this.members = members;
    this.renewals = new PendingRenewals(seams.lifetimes());
    this.leases = new LeaseExpirer(seams, replica, renewals, options.leaseGrace(), requests.ids());
    this.compaction = new Compaction(seams, options, replica, pending);
    this.defragmentation = new Defragmentation(seams, replica, compaction, options.quotaBytes());
    this.waiters = new AppliedWaiters(readers::serve);
    this.slow = new SlowApplies(options.memberName(), options.slowApply(), seams.background());
    this.logins = new LoginTracker(seams.tokens());
    this.appliedMeter = new AppliedMeter(seams.meter());
  }

  /** Called once, before the first entry. */
  public void start() {
    execute(() -> members.accept(replica.applier()));
    execute(compaction::begin); // Continues one that a restart interrupted.
  }

  /** Sets what runs on the apply thread after each batch of entries. */
  public void afterEntries(Runnable listener) {
    afterEntries = listener;
  }

  public Replica replica() {
    return replica;
  }

  /** Renewals register here on arrival, so that no lease expires before they are applied. */
  public PendingRenewals renewals() {
    return renewals;
  }

  /** Runs a task on the apply thread. */
  public void execute(Runnable task) {
    executor.execute(task);
  }

  /**
   * Runs a task in place of the apply thread, if that sleeps; see {@link SerialExecutor#tryRun}.
   */
  public boolean tryRun(Runnable task, BooleanSupplier goesOn) {
    return executor.tryRun(task, goesOn);
  }

  /**
   * Applies committed entries, in order.
   *
   * @param consensus receives the changes of the configuration among them
   */
  public void submit(List<Entry> entries, ConfigListener consensus) {
    if (!entries.isEmpty()) {
      execute(() -> applyAll(entries, consensus));
    }
  }

  /** Serves reads once {@code index} is applied. */
  public void whenApplied(long index, List<PendingRead<?>> reads) {
    if (!reads.isEmpty()) {
      execute(() -> waiters.add(index, reads, replica.appliedIndex()));
    }
  }

  /**
   * Refuses waiting reads that started before this time, unless the last such task still waits. The
   * raft thread calls it regularly, so the counts of these tasks show whether the apply thread
   * runs.
   */
  public void expireWaiting(long startedBefore) {
    if (expiriesBegun.get() == expiriesDone.get()) {
      expiriesBegun.incrementAndGet();
      execute(() -> {
        waiters.expire(startedBefore);
        expiriesDone.incrementAndGet();
      });
    }
  }

  public long expiriesBegun() {
    return expiriesBegun.get();
  }

  public long expiriesDone() {
    return expiriesDone.get();
  }

  /** Whether the apply thread is installing a snapshot, which may include building its index. */
  public boolean isReplacing() {
    return isReplacing;
  }

  /** See {@link LeaseExpirer#leads}. */
  public void leads(long term, LeaseExpirer.Proposer proposer) {
    execute(() -> leases.leads(term, proposer));
  }

  /**
   * Replaces the state machine by that of a snapshot.
   *
   * @param discard receives the old state machine, which is not written to any more
   */
  public void replace(StateMachine next, Consumer<StateMachine> discard) {
    execute(() -> {
      isReplacing = true;
      storeMeter.snapshotApplying(true);
      final StateMachine old = replica.replace(next);
      logins.replaced(old.applier().access(), replica.applier().access());
      watches.replaceStore(replica.store());
      members.accept(replica.applier());
      waiters.applied(replica.appliedIndex());
      defragmentation.storeReplaced();
      afterReplacement.run();
      compaction.begin();
      discard.accept(old);
      storeMeter.snapshotApplying(false);
      isReplacing = false;
    });
  }

  /**
   * Rewrites the store's files between commands. Any thread.
   *
   * @param done completed at the end
   */
  public void defragment(CompletableFuture<Void> done) {
    execute(() -> defragmentation.request(done));
  }

  /** Creates the room maker of the member. Called once, before {@link #start}. */
  public RoomMaker newRoomMaker(RoomMaker.Host host) {
    final RoomMaker room =
        new RoomMaker(executor, replica, compaction, defragmentation, options, host);
    afterReplacement = room::storeReplaced;
    return room;
  }

  private void applyAll(List<Entry> entries, ConfigListener consensus) {
    for (Entry entry : entries) {
      apply(entry, consensus);
      leases.applied(entry.term());
    }
    waiters.applied(replica.appliedIndex());
    checkpointIfDue();
    afterEntries.run();
  }

  private void apply(Entry entry, ConfigListener consensus) {
    final Applier applier = replica.applier();
    if (entry.data().isEmpty()) {
      applier.skip(entry.position());
      if (entry.type() == Entry.Type.CONFIG) {
        consensus.configApplied(entry.index(), ClusterConfig::leaveJoint, () -> {});
      }
      return;
    }
    final Command command = Command.decode(entry.data());
    final long before = clock.monotonicNanos();
    final Outcome outcome =
        applier.apply(entry.position(), command, pending.responseBytesMax(command.requestId()));
    final long took = clock.monotonicNanos() - before;
    appliedMeter.applied(command, outcome, took);
    slow.applied(entry.position(), command, outcome, took);
    if (entry.type() == Entry.Type.CONFIG) {
      members.accept(applier); // First: consensus sends to a new member at once.
      final ClusterConfig next = replica.stateMachine().config();
      consensus.configApplied(
          entry.index(), current -> next, () -> pending.complete(command.requestId(), outcome));
      return;
    }
    if (outcome.error() == null) {
      logins.applied(command); // Before the answer, so that a new token is valid at once.
    }
    if (!outcome.events().isEmpty()) {
      watches.publish(outcome.revision(), outcome.events());
    }
    if (command.kind() == CommandKind.COMPACT && outcome.error() == null) {
      compaction.applied(command, outcome);
    } else {
      pending.complete(command.requestId(), outcome);
    }
    if (command.kind() == CommandKind.MEMBER_PUBLISH) {
      members.accept(applier); // The entry may be that of this member's previous process.
    }
  }

  private void checkpointIfDue() {
    final int changes = replica.applier().uncommittedChanges();
    if (changes >= CHANGES_PER_CHECKPOINT_MAX) {
      checkpoint();
    } else if (!checkpointIsScheduled) {
      checkpointIsScheduled = true;
      executor.schedule(
          CHECKPOINT_INTERVAL,
          () -> {
            checkpointIsScheduled = false;
            checkpoint();
          });
    }
  }

  private void checkpoint() {
    replica.checkpoint();
    defragmentation.beginIfDue();
  }
}

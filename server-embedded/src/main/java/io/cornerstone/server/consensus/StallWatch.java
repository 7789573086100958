package io.cornerstone.server.consensus;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.raft.FollowerStatus;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.raft.quorum.JointQuorum;
import io.cornerstone.server.request.OpenCalls;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member whose disk or apply thread hangs from stopping the cluster. Heartbeats do not show
 * such a member, because the raft thread waits for neither. Raft thread, unless stated otherwise.
 *
 * <pre>
 *   working → stalled              its oldest work has waited for the limit
 *   stalled → withdrawn            clients wait as long, and a majority of the voters is much faster
 *   withdrawn → stalled            the voters are no longer faster
 *   stalled, withdrawn → working   its oldest work has waited for less than a third of the limit
 * </pre>
 *
 * <p>A stalled member only reports its state. A withdrawn one transfers the leadership, does not
 * campaign, and refuses what needs its state machine. If all members are slow, none withdraws.
 */
public final class StallWatch {
  /** The answer of a withdrawn member to a linearizable read. Clients repeat it elsewhere. */
  static final EtcdError REFUSAL = EtcdError.TIMEOUT_WAIT_APPLIED_INDEX;

  /**
   * A session with the default TTL of 10 s survives a pause of 6.7 s. This leaves time for a second
   * transfer if the first one fails.
   */
  private static final long LIMIT_NANOS_MIN = Duration.ofSeconds(3).toNanos();

  /**
   * How many times faster the other voters must be. Equal disks differ by up to two, since an entry
   * may wait for the running sync before its own.
   */
  private static final int FASTER = 3;

  private final RaftCore core;
  private final OwnWaits waits;
  private final VoterPaces voters;
  private final StallLog log;
  private final Clock clock;
  private final long tickNanos;
  private final long electionNanos;
  private final long limitNanos;
  private final Signal withdrawal = new Signal();
  private long successor; // The target of the last transfer.
  private long votesDueNanos;
  private volatile long lastTickNanos;
  private volatile long paceNanos;
  private volatile @Nullable Stall stall;

  StallWatch(
      RaftCore core,
      OwnWaits waits,
      VoterPaces voters,
      StallLog log,
      OpenCalls calls,
      RaftOptions options,
      Clock clock) {
    this.core = core;
    this.waits = waits;
    this.voters = voters;
    this.log = log;
    this.tickNanos = options.heartbeatInterval().toNanos();
    this.electionNanos = options.electionTimeout().toNanos();
    this.limitNanos = limitNanos(options);
    this.clock = clock;
    this.lastTickNanos = clock.monotonicNanos();
    this.votesDueNanos = lastTickNanos;
    var _ = withdrawal.listen(() -> calls.refuseReads(REFUSAL));
  }

  /** The wait after which a member is stalled. */
  static long limitNanos(RaftOptions options) {
    return Math.max(LIMIT_NANOS_MIN, 2 * options.electionTimeout().toNanos());
  }

  /** Empty while the member works. Any thread. */
  public Optional<Stall> stall() {
    return Optional.ofNullable(stall);
  }

  /** Any thread. */
  boolean isWithdrawn() {
    return withdrawal.isOn();
  }

  /**
   * Calls a listener each time that the member withdraws, until the handle is closed; at once if it
   * is withdrawn already. Any thread.
   */
  public AutoCloseable onWithdrawn(Runnable listener) {
    return withdrawal.listen(listener);
  }

  /** The longest recent wait of this member's work, including its next tick. Any thread. */
  public Duration pace() {
    final long lateNanos = clock.monotonicNanos() - lastTickNanos - tickNanos;
    return Duration.ofNanos(Math.max(paceNanos, lateNanos));
  }

  void tick(long nowNanos) {
    // A pause of the whole process does not count: the other threads could not work in it either.
    waits.tick(core.status(), Math.min(nowNanos - lastTickNanos, 2 * tickNanos));
    paceNanos = waits.paceNanos();
    lastTickNanos = nowNanos;
    final long waited = waits.longestNanos();
    if (waited >= (stall == null ? limitNanos : limitNanos / FASTER)) {
      stalled(waited, nowNanos);
    } else if (stall != null) {
      stall = null;
      withdrawal.set(false);
      voters.clear();
    }
    updateHold(nowNanos);
    log.tick(stall, nowNanos);
    if (isWithdrawn()) {
      handOver();
    }
  }

  private void updateHold(long nowNanos) {
    core.holdCampaigns(isWithdrawn() || awaitsSlowDisks(nowNanos));
  }

  /**
   * A candidate cannot win before its vote is durable, but its new term would depose a leader.
   * After that, it gives the voters the time for two writes like its own.
   */
  private boolean awaitsSlowDisks(long nowNanos) {
    if (waits.logNanos() > electionNanos / 2) {
      votesDueNanos = nowNanos + 2 * Math.min(waits.logNanos(), limitNanos);
      return true;
    }
    return core.status().role() == Role.CANDIDATE && nowNanos - votesDueNanos < 0;
  }

  /** Called before the core gets a message. Returns false if the message must be dropped. */
  boolean admits(Message message) {
    if (message instanceof Message.TimeoutNow) {
      updateHold(clock.monotonicNanos()); // It follows the end of a write sooner than a tick does.
    }
    // A member whose log hangs cannot vote, so it grants no pre-vote. Otherwise two candidates
    // could both get a majority of pre-votes, and split the votes again and again.
    return !(message instanceof Message.PreVoteRequest && waits.logNanos() >= limitNanos);
  }

  private void stalled(long waitedNanos, long nowNanos) {
    final long self = core.status().memberId();
    final List<Long> others =
        core.config().members().stream()
            .filter(member -> member != self && core.config().isVoter(member))
            .toList();
    voters.tick(others, nowNanos);
    final boolean isWithdrawn =
        (isWithdrawn() || waits.delayNanos() >= limitNanos)
            && new JointQuorum(core.config().voters(), core.config().outgoing())
                .hasMajority(faster());
    stall = new Stall(waits.cause(), Duration.ofNanos(waitedNanos), isWithdrawn);
    withdrawal.set(isWithdrawn);
  }

  /** Tests whether another voter is much faster than this member. */
  private LongPredicate faster() {
    final long own = isWithdrawn() ? waits.paceNanos() : waits.delayNanos();
    return voter -> voters.isWithin(voter, own / FASTER);
  }

  /** Prefers the faster voter with the longest log, and another one after a failed transfer. */
  private void handOver() {
    final RaftStatus status = core.status();
    if (status.role() != Role.LEADER || status.transferee() != 0) {
      return;
    }
    final LongPredicate isFaster = faster();
    final Optional<FollowerStatus> best =
        core.progress().stream()
            .filter(follower -> !follower.isLearner() && isFaster.test(follower.memberId()))
            .max(
                Comparator.comparingLong(FollowerStatus::matchIndex)
                    .thenComparing(follower -> follower.memberId() != successor));
    if (best.isPresent()) {
      successor = best.get().memberId();
      core.transferLeadership(successor);
    }
  }
}

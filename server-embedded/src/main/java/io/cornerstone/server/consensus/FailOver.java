package io.cornerstone.server.consensus;

import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.RaftStatus;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * Shortens the pause after the loss of a leader. Does nothing until it is enabled. Raft thread
 * only, except {@link #enable}.
 *
 * <p>If the connection to the leader is down, cannot be reopened, and no message arrives, its
 * process has probably ended. A follower then forgets the leader, so that it grants votes, and
 * campaigns when its turn comes. If the leader still runs, the other voters ignore the pre-vote.
 *
 * <p>Proposals that were passed to the former leader, and that the next one does not commit, fail
 * early with an unknown outcome. They are never repeated: a delayed copy may still take effect.
 */
public final class FailOver {
  /** Ticks without a connection and without a message, after which the leader is forgotten. */
  private static final int FORGET_TICKS = 2;

  /** Ticks between the campaigns of two voters, whose ticks are not aligned. */
  private static final int STAGGER_TICKS = 2;

  private final RaftCore core;
  private final LongPredicate isConnected;
  private final ProposalQueue proposals;
  private final RaftOptions options;
  private volatile boolean isEnabled;

  private long leader; // The last known one; 0 if it is no longer watched.
  private long term;
  private int silentTicks;

  private boolean hasOrphans; // Proposals that started before orphansUntil may be lost.
  private long orphansUntil;
  private int graceTicks;
  private long graceIndex;

  FailOver(RaftCore core, LongPredicate isConnected, ProposalQueue proposals, RaftOptions options) {
    this.core = core;
    this.isConnected = isConnected;
    this.proposals = proposals;
    this.options = options;
  }

  /** Any thread. */
  public void enable() {
    isEnabled = true;
  }

  /** A message of this member has arrived. */
  void heard(long member) {
    if (member == leader) {
      silentTicks = 0;
    }
  }

  /** The leader has changed; {@code before} is 0 if none was known. */
  void leaderChanged(long before) {
    graceTicks = options.electionTicks() / 2;
    if (before != 0 && proposals.hasPassedOn()) {
      hasOrphans = true;
      orphansUntil = proposals.lastPassedOnNanos() + 1;
    }
  }

  /**
   * @param expire fails the open proposals that started before a moment
   */
  void tick(long appliedIndex, LongConsumer expire) {
    if (!isEnabled) {
      return;
    }
    final RaftStatus status = core.status();
    if (hasOrphans && status.leader() != 0) {
      if (graceTicks > 0) { // The former leader may still relay them.
        graceTicks--;
        graceIndex = status.commitIndex();
      } else if (appliedIndex >= graceIndex) {
        hasOrphans = false;
        expire.accept(orphansUntil);
      }
    }
    if (options.isPreVote()) { // Otherwise a wrong guess would depose the leader.
      watchLeader(status);
    }
  }

  private void watchLeader(RaftStatus status) {
    if (status.term() != term || (status.leader() != 0 && status.leader() != leader)) {
      leader = status.leader();
      term = status.term();
      silentTicks = 0;
    }
    if (leader == 0 || leader == status.memberId() || isConnected.test(leader)) {
      silentTicks = 0;
      return;
    }
    silentTicks++;
    if (silentTicks == FORGET_TICKS) {
      core.forgetLeader();
    } else if (silentTicks > options.electionTicks()) {
      leader = 0; // Further attempts are left to the election timeout.
    } else if (silentTicks > FORGET_TICKS && isTurnOf(status.memberId())) {
      core.campaign();
    }
  }

  /** The voters take turns by id. A turn is lost if the others have not forgotten the leader. */
  private boolean isTurnOf(long self) {
    final List<Long> voters =
        core.config().voters().stream().filter(voter -> voter != leader).sorted().toList();
    return voters.contains(self)
        && (silentTicks - FORGET_TICKS - 1) % (STAGGER_TICKS * voters.size())
            == STAGGER_TICKS * voters.indexOf(self);
  }
}

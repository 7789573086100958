package io.cornerstone.server.consensus;

import io.cornerstone.server.env.Clock;
import io.cornerstone.server.peer.MessageSize;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.RaftCore.ProposalStatus;
import java.util.ArrayDeque;

/**
 * Passes proposals that followers forward during a transfer of the leadership on to the next
 * leader. The core would drop them, and their callers would wait until their timeout. None takes
 * effect twice, since this member has not appended them. Raft thread only.
 */
final class ProposalRelay {
  private static final long BYTES_MAX = 1 << 20;

  private final Clock clock;
  private final long windowNanos;
  private final ArrayDeque<Message.ForwardedProposals> held = new ArrayDeque<>();
  private long heldBytes;
  private boolean isOpen;
  private long transferSeenNanos;

  ProposalRelay(Clock clock, RaftOptions options) {
    this.clock = clock;
    this.windowNanos = options.heartbeatInterval().toNanos() * options.electionTicks();
  }

  /** Gives a message of another member to the core, or keeps it for the next leader. */
  void step(RaftCore core, long from, Message message) {
    if (message instanceof Message.ForwardedProposals forwarded
        && (noticeTransfer(core) || isOpen)
        && heldBytes + MessageSize.of(message) <= BYTES_MAX) {
      held.add(forwarded);
      heldBytes += MessageSize.of(message);
    } else {
      core.step(from, message);
    }
  }

  /** Called in every turn. It relays from the start of a transfer until a while after its end. */
  void offerTo(RaftCore core) {
    if (!noticeTransfer(core) && isOpen) {
      while (!held.isEmpty() && isTaken(core, held.element())) {
        heldBytes -= MessageSize.of(held.remove());
      }
      if (clock.monotonicNanos() - transferSeenNanos > windowNanos) {
        isOpen = false;
        held.clear();
        heldBytes = 0;
      }
    }
  }

  /** Opens the relay if a transfer is running, and returns whether one is. */
  private boolean noticeTransfer(RaftCore core) {
    final boolean isRunning = core.status().transferee() != 0;
    if (isRunning) {
      isOpen = true;
      transferSeenNanos = clock.monotonicNanos();
    }
    return isRunning;
  }

  private static boolean isTaken(RaftCore core, Message.ForwardedProposals forwarded) {
    return forwarded.commands().isEmpty()
        || core.propose(forwarded.commands()) != ProposalStatus.NO_LEADER;
  }
}

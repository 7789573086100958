package io.cornerstone.server.consensus;

import io.cornerstone.server.peer.PeerNetwork;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Asks the other voters how long their work waits. Only a stalled member asks. Raft thread only.
 */
final class VoterPaces {
  private record Answer(Duration pace, long askedNanos) {}

  private final PeerNetwork peers;
  private final Executor raftThread;
  private final Duration timeout;
  private final Map<Long, Long> askedNanos = new HashMap<>(); // The open question to each voter.
  private final Map<Long, Answer> answers = new HashMap<>();

  VoterPaces(PeerNetwork peers, Executor raftThread, Duration timeout) {
    this.peers = peers;
    this.raftThread = raftThread;
    this.timeout = timeout;
  }

  /** Forgets old answers, and asks each of these voters unless a question is open. */
  void tick(Collection<Long> voters, long nowNanos) {
    askedNanos.values().removeIf(asked -> nowNanos - asked > timeout.toNanos());
    answers.values().removeIf(answer -> nowNanos - answer.askedNanos() > 2 * timeout.toNanos());
    for (long voter : voters) {
      if (askedNanos.putIfAbsent(voter, nowNanos) == null) {
        var _ =
            peers
                .pace(voter, timeout)
                .thenAcceptAsync(pace -> answered(voter, new Answer(pace, nowNanos)), raftThread);
      }
    }
  }

  private void answered(long voter, Answer answer) {
    if (askedNanos.remove(voter, answer.askedNanos())) {
      answers.put(voter, answer);
    }
  }

  /** Whether a voter has lately answered that its work waits no longer than a limit. */
  boolean isWithin(long voter, long limitNanos) {
    final Answer answer = answers.get(voter);
    return answer != null && answer.pace().toNanos() <= limitNanos;
  }

  void clear() {
    askedNanos.clear();
    answers.clear();
  }
}

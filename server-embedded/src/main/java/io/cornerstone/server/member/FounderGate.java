package io.cornerstone.server.member;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.server.consensus.RaftLoop;
import io.cornerstone.server.raft.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Passes the events of the peer network to Raft, unless it is closed for a {@link FounderCheck}. It
 * then keeps the connections and the last batch of each peer, and delivers them when it opens, so
 * that the first election waits for no timeout. Any thread.
 */
final class FounderGate {
  private final RaftLoop raft;
  private final Object lock = new Object();
  private volatile boolean isOpen = true;

  @GuardedBy("lock")
  private final Set<Long> connected = new TreeSet<>();

  @GuardedBy("lock")
  private final Map<Long, List<Message>> lastBatches = new TreeMap<>();

  FounderGate(RaftLoop raft) {
    this.raft = raft;
  }

  /** Must be called before Raft and the network start. */
  void close() {
    isOpen = false;
    raft.firstTerm().hold();
  }

  void open() {
    synchronized (lock) {
      raft.firstTerm().release();
      connected.forEach(raft::connected);
      lastBatches.forEach(raft::received);
      lastBatches.clear();
      isOpen = true;
    }
  }

  boolean isOpen() {
    return isOpen;
  }

  void received(long from, List<Message> messages) {
    if (!isOpen) {
      synchronized (lock) {
        if (!isOpen) {
          lastBatches.put(from, List.copyOf(messages));
          return;
        }
      }
    }
    raft.received(from, messages);
  }

  void connected(long member) {
    synchronized (lock) {
      if (isOpen) {
        raft.connected(member);
      } else {
        connected.add(member);
      }
    }
  }
}

package io.cornerstone.server.rpc.budget;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.server.env.ServerLog;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the total size of the large responses that clients have not accepted yet. Thread-safe.
 *
 * <ul>
 *   <li>A read waits while the budget is full, or while its connection has used up its share.
 *   <li>Watch events wait while the total is at least 1.5 times the budget. Those of a connection
 *       with nothing unsent may fill it up to 1.75 times, so that stalled ones do not hold it up.
 *   <li>Other responses cannot wait. They are sent until the total reaches twice the budget; after
 *       that, their connection is closed instead.
 *   <li>While the budget is full, connections with an overdue response are closed.
 * </ul>
 *
 * <p>Reads that wait need memory too. If they would need more than the budget, the connection of
 * the next one is closed, unless it has only a few.
 */
public final class ResponseBudget {
  /** A response is overdue after this time, plus a second per unsent MiB of its connection. */
  static final int GRACE_SECONDS = 5;

  /** The heap of an open call, with its stream. */
  static final int CALL_BYTES = 2 << 10;

  private static final int FEW_READS = 64;
  private static final long SHARE_BYTES_MAX = 64L << 20;
  private static final ServerLog log = ServerLog.of(ResponseBudget.class);

  private final LongSupplier share;
  private final Object lock = new Object(); // Also guards the fields of connections and claims.

  @GuardedBy("lock")
  private final Map<Channel, Connection> connections = new HashMap<>();

  // Connections with reads that wait for the budget, not for their share.
  @GuardedBy("lock")
  private final Deque<Connection> turns = new ArrayDeque<>();

  private long totalBytes;

  @GuardedBy("lock")
  private long claimCount;

  @GuardedBy("lock")
  private long queuedEventBytes; // Admitted, but not yet part of a claim.

  @GuardedBy("lock")
  private final Map<Channel, Long> queuedEvents = new HashMap<>(); // The same, by connection.

  /**
   * @param share the size of the budget, which may change
   */
  public ResponseBudget(LongSupplier share) {
    this.share = share;
  }

  long bytesMax() {
    return share.getAsLong();
  }

  private long shareBytes() {
    return Math.min(SHARE_BYTES_MAX, bytesMax() / 4);
  }

  /**
   * Opens the claim of a call. The caller must call {@link Claim#end}.
   *
   * @param usesShare false for streams, since a paused stream must not block its client's reads
   */
  Claim open(Channel channel, boolean usesShare) {
    final Claim claim;
    final boolean isNew;
    synchronized (lock) {
      isNew = !connections.containsKey(channel);
      claim = new Claim(connections.computeIfAbsent(channel, Connection::new), usesShare);
      claim.connection.claims.add(claim);
      claimCount++;
    }
    if (isNew) {
      checkLater(claim.connection);
    }
    return claim;
  }

  /** The limit is above that of reads, so that these do not starve the watchers. */
  boolean hasRoomForEvents(Channel channel, long bytes) {
    synchronized (lock) {
      final long used = totalBytes + queuedEventBytes;
      final long bytesMax = bytesMax();
      if (used < bytesMax + bytesMax / 2) {
        return true;
      }
      final Connection connection = connections.get(channel);
      return used + bytes <= 2 * bytesMax - bytesMax / 4
          && (connection == null || connection.allBytes == 0)
          && !queuedEvents.containsKey(channel);
    }
  }

  /** Keeps room for events until {@link #releaseEvents}. Returns false if there is none. */
  boolean reserveEvents(Channel channel, long bytes) {
    synchronized (lock) {
      final boolean hasRoom = hasRoomForEvents(channel, bytes);
      if (hasRoom) {
        countEvents(channel, bytes);
      }
      return hasRoom;
    }
  }

  void releaseEvents(Channel channel, long bytes) {
    synchronized (lock) {
      countEvents(channel, -bytes);
    }
  }

  @GuardedBy("lock")
  private void countEvents(Channel channel, long bytes) {
    queuedEventBytes += bytes;
    if (queuedEvents.merge(channel, bytes, Long::sum) == 0) {
      queuedEvents.remove(channel);
    }
  }

  /** Counts seconds on the event loop, so that a server pause does not make responses overdue. */
  private void checkLater(Connection connection) {
    var _ = connection.channel.eventLoop().schedule(() -> check(connection), 1, TimeUnit.SECONDS);
  }

  private void check(Connection connection) {
    final boolean isOverdue;
    synchronized (lock) {
      if (connection.claims.isEmpty()) {
        connections.remove(connection.channel);
        turns.remove(connection);
        return;
      }
      connection.seconds++;
      connection.claims.forEach(Claim::noteBacklog);
      isOverdue = totalBytes >= bytesMax() && connection.claims.stream().anyMatch(Claim::isOverdue);
    }
    if (isOverdue) {
      drop(connection);
    }
    checkLater(connection);
  }

  private void drop(Connection connection) {
    synchronized (lock) {
      if (connection.isDropped) {
        return;
      }
      connection.isDropped = true;
      connection.waiting.clear();
    }
    close(connection.channel);
  }

  /** Closes the connection of a client that does not accept its responses. */
  static void close(Channel channel) {
    log.warn(
        "connection closed, too much unsent response data: remote={}", channel.remoteAddress());
    // A graceful close would wait for the unsent data.
    channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
  }

  /** Reserves room for waiting reads, one per connection in turn, and returns their actions. */
  @GuardedBy("lock")
  private List<Runnable> admitWaiting(boolean isNewestFirst) {
    final List<Runnable> admitted = new ArrayList<>();
    while (totalBytes < bytesMax() && !turns.isEmpty()) {
      final Connection connection = isNewestFirst ? turns.removeLast() : turns.removeFirst();
      connection.hasTurn = false;
      if (!connection.waiting.isEmpty()) {
        final Read read = connection.waiting.values().iterator().next();
        connection.waiting.remove(read.claim());
        read.claim().set(read.bytes());
        read.claim().sentSeconds = Long.MAX_VALUE; // Until the read has run again.
        admitted.add(read.onRoom());
        offerTurn(connection);
      }
    }
    return admitted;
  }

  @GuardedBy("lock")
  private void offerTurn(Connection connection) {
    if (!connection.hasTurn && !connection.waiting.isEmpty() && connection.bytes < shareBytes()) {
      connection.hasTurn = true;
      turns.addLast(connection);
    }
  }

  private record Read(Claim claim, long bytes, Runnable onRoom) {}

  private static final class Connection {
    private final Channel channel;
    private final Set<Claim> claims = new HashSet<>();
    private final Map<Claim, Read> waiting = new LinkedHashMap<>();
    private long bytes; // Sum of the claims that count toward the share.
    private long allBytes;
    private long seconds;
    private boolean hasTurn;
    private boolean isDropped;

    Connection(Channel channel) {
      this.channel = channel;
    }
  }

  /** The unsent bytes of one call. */
  final class Claim {
    private final Connection connection;
    private final boolean usesShare;
    private long bytes;
    private volatile boolean holdsBytes;
    private long sentSeconds;
    private long backlogBytes; // The most that has competed for the connection since then.

    private Claim(Connection connection, boolean usesShare) {
      this.connection = connection;
      this.usesShare = usesShare;
    }

    /**
     * Reserves room for the response of a read. Returns false if it must not be sent.
     *
     * @param onRoom runs on any thread if the room is reserved later
     */
    boolean reserveOrWait(long wanted, Runnable onRoom) {
      synchronized (lock) {
        if (isOver()) {
          return false;
        }
        if (totalBytes < bytesMax() && connection.bytes < shareBytes()) {
          set(wanted);
          return true;
        }
        if (connection.waiting.size() < FEW_READS || claimCount * CALL_BYTES < bytesMax()) {
          connection.waiting.put(this, new Read(this, wanted, onRoom));
          offerTurn(connection);
          return false;
        }
      }
      drop(connection);
      return false;
    }

    /** Reserves room for a response that cannot wait. Returns false if it must not be sent. */
    boolean reserveOrClose(long wanted) {
      synchronized (lock) {
        if (isOver()) {
          return false;
        }
        if (totalBytes - bytes < 2 * bytesMax()) {
          set(bytes + wanted);
          return true;
        }
      }
      drop(connection);
      return false;
    }

    /** Needs no lock. */
    boolean holdsBytes() {
      return holdsBytes;
    }

    /** Called when a read that has waited is answered. */
    void startClock() {
      synchronized (lock) {
        sentSeconds = connection.seconds;
      }
    }

    /** Called when all responses so far are sent. */
    void release() {
      final List<Runnable> admitted;
      synchronized (lock) {
        set(0);
        offerTurn(connection);
        // After a drop, admit the newest connections first: older ones are probably stalled too.
        admitted = admitWaiting(connection.isDropped);
      }
      admitted.forEach(Runnable::run);
    }

    void end() {
      synchronized (lock) {
        claimCount -= connection.claims.remove(this) ? 1 : 0;
        connection.waiting.remove(this);
      }
      release();
    }

    private boolean isOver() {
      return connection.isDropped || !connection.claims.contains(this);
    }

    private boolean isOverdue() {
      return bytes > 0 && connection.seconds - sentSeconds > GRACE_SECONDS + (backlogBytes >> 20);
    }

    /** HTTP/2 interleaves responses, so later ones delay this one too. */
    private void noteBacklog() {
      backlogBytes = Math.max(backlogBytes, Math.min(connection.allBytes, shareBytes()));
    }

    private void set(long unsent) {
      totalBytes += unsent - bytes;
      connection.bytes += usesShare ? unsent - bytes : 0;
      connection.allBytes += unsent - bytes;
      bytes = unsent;
      holdsBytes = unsent > 0;
      sentSeconds = connection.seconds;
      backlogBytes = Math.max(bytes, connection.bytes);
    }
  }
}

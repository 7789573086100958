package io.cornerstone.server.rpc.budget;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.server.env.MemoryBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when a large request may start. Requests that do not fit wait, and their senders take
 * turns. One sender gets half of the room at most, and a single request always fits. A request that
 * waits for a slow client can step aside, into a second room of the same size. Thread-safe.
 */
final class RequestRoom {
  /** A request. Its methods are called on any thread. */
  interface Request {
    /** Its turn has come. */
    void start();

    /** It has lost its place in the line. */
    void refuse();
  }

  private final MemoryBudget memory;
  private final Object lock = new Object(); // Guards the counts, senders and places too.

  @GuardedBy("lock")
  private final Map<Object, Sender> senders = new HashMap<>();

  // Senders whose next request waits for the others, and not for their own.
  @GuardedBy("lock")
  private final Set<Sender> turns = new LinkedHashSet<>();

  private long startedBytes;
  private long asideBytes;
  private long waitingBytes;

  RequestRoom(MemoryBudget memory) {
    this.memory = memory;
  }

  long waitingBytesMax() {
    return memory.waitingBytes();
  }

  long unannouncedBytesMax() {
    return 2 * memory.requestBytes();
  }

  /** Whether a request waits for room that other senders may hold. */
  boolean isContended() {
    synchronized (lock) {
      return !turns.isEmpty();
    }
  }

  /**
   * Returns an empty place, which the caller must {@link Place#leave}.
   *
   * @param from identifies the sender
   */
  Place open(Object from, Request request) {
    synchronized (lock) {
      final Sender sender = senders.computeIfAbsent(from, Sender::new);
      sender.places++;
      return new Place(sender, request);
    }
  }

  /** Takes the requests that fit out of the line, one for each sender in turn. */
  @GuardedBy("lock")
  private List<Request> admit() {
    final List<Request> admitted = new ArrayList<>(1);
    final long bytesMax = memory.requestBytes();
    while (!turns.isEmpty()) {
      final Sender sender = turns.iterator().next();
      final Place next = sender.waiting.iterator().next();
      final boolean hasEnough = !fits(sender.bytes, next.wantedBytes, bytesMax / 2);
      if (!hasEnough && !fits(startedBytes, next.wantedBytes, bytesMax)) {
        break;
      }
      turns.remove(sender);
      if (!hasEnough) {
        next.stopWaiting();
        next.hold(next.wantedBytes);
        admitted.add(next.request);
        offerTurn(sender);
      }
    }
    return admitted;
  }

  private static boolean fits(long heldBytes, long moreBytes, long bytesMax) {
    return heldBytes == 0 || heldBytes + moreBytes <= bytesMax;
  }

  @GuardedBy("lock")
  private void offerTurn(Sender sender) {
    if (sender.waiting.isEmpty()) {
      turns.remove(sender);
    } else {
      turns.add(sender);
    }
  }

  private static final class Sender {
    private final Object key;
    private final Set<Place> waiting = new LinkedHashSet<>();
    private long bytes;
    private int places;

    Sender(Object key) {
      this.key = key;
    }
  }

  /** The room of one request, or its place in the line. */
  final class Place {
    private final Sender sender;
    private final Request request;
    private long heldBytes;
    private long wantedBytes;
    private long bufferedBytes;
    private boolean isAside;

    private Place(Sender sender, Request request) {
      this.sender = sender;
      this.request = request;
    }

    /** Takes room if the request need not wait. */
    boolean tryStart(long bytes) {
      synchronized (lock) {
        final boolean isFirst = turns.isEmpty() && sender.waiting.isEmpty();
        final long bytesMax = memory.requestBytes();
        if (isFirst
            && fits(startedBytes, bytes, bytesMax)
            && fits(sender.bytes, bytes, bytesMax / 2)) {
          hold(bytes);
          return true;
        }
        return false;
      }
    }

    /**
     * Starts the request in its turn. Returns false if too many wait.
     *
     * @param buffered the part of the bytes that arrives while the request waits
     */
    boolean await(long bytes, long buffered) {
      final List<Request> admitted;
      synchronized (lock) {
        // The line is half as long again for the first of a sender, whom others cannot shut out.
        final long lineBytes = waitingBytesMax();
        final long bytesMax = sender.waiting.isEmpty() ? lineBytes + lineBytes / 2 : lineBytes;
        if (buffered > 0 && waitingBytes + buffered > bytesMax) {
          return false;
        }
        wantedBytes = bytes;
        bufferedBytes = buffered;
        waitingBytes += buffered;
        sender.waiting.add(this);
        offerTurn(sender);
        admitted = admit();
      }
      admitted.forEach(Request::start);
      return true;
    }

    /**
     * Makes room for bytes that have arrived unannounced, and so cannot wait. They may fill as much
     * again as the room. Returns false if they do not fit.
     */
    boolean growTo(long bytes) {
      synchronized (lock) {
        final long others = startedBytes + asideBytes - heldBytes;
        if (bytes > heldBytes && !fits(others, bytes, unannouncedBytesMax())) {
          return false;
        }
        hold(Math.max(bytes, heldBytes));
        return true;
      }
    }

    /** Lets others start in its place, if the second room can hold it. */
    void stepAside() {
      final List<Request> admitted;
      synchronized (lock) {
        if (isAside || !fits(asideBytes, heldBytes, memory.requestBytes())) {
          return;
        }
        isAside = true;
        startedBytes -= heldBytes;
        asideBytes += heldBytes;
        admitted = admit();
      }
      admitted.forEach(Request::start);
    }

    /** Whether a request of the same sender waits. */
    boolean holdsUpSender() {
      synchronized (lock) {
        return !sender.waiting.isEmpty();
      }
    }

    /** Refuses the waiting requests of the same sender. */
    void refuseWaiting() {
      final List<Place> waiting;
      synchronized (lock) {
        waiting = List.copyOf(sender.waiting);
        waiting.forEach(Place::stopWaiting);
        offerTurn(sender);
      }
      waiting.forEach(place -> place.request.refuse());
    }

    /** Call it once. */
    void leave() {
      final List<Request> admitted;
      synchronized (lock) {
        stopWaiting();
        hold(0);
        if (--sender.places == 0) {
          senders.remove(sender.key);
        }
        offerTurn(sender);
        admitted = admit();
      }
      admitted.forEach(Request::start);
    }

    private void stopWaiting() {
      sender.waiting.remove(this);
      waitingBytes -= bufferedBytes;
      bufferedBytes = 0;
    }

    private void hold(long bytes) {
      if (isAside) {
        asideBytes += bytes - heldBytes;
      } else {
        startedBytes += bytes - heldBytes;
      }
      sender.bytes += bytes - heldBytes;
      heldBytes = bytes;
    }
  }
}

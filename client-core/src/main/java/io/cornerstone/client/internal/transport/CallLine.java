package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.StatusCode;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one {@link CallKind} that wait for a place in a {@link CallWindow}. They wait here,
 * before gRPC sees them, so that a burst does not delay the renewals of leases. A call keeps its
 * place through its retries.
 *
 * <p>While no call waits, a call takes its place on the caller's thread. Otherwise the client loop
 * sends it. No step takes a lock, for the reason that {@code QueuelessLock} gives.
 */
final class CallLine {
  static final int WAITING_MAX = 1_000_000;
  static final long WAITING_BYTES_MAX = 1L << 30;

  /** How many calls are sent or failed before the other tasks of the loop get a turn. */
  private static final int TURN_MAX = 64;

  private static final Failure FULL =
      notSent(
          StatusCode.RESOURCE_EXHAUSTED,
          "a million calls of this kind, or 1 GiB, already wait in the client");
  private static final Failure CLOSED = notSent(StatusCode.CANCELLED, "the client is closed");
  private static final Failure TOO_LATE =
      notSent(StatusCode.DEADLINE_EXCEEDED, "earlier calls have left it too little time");
  private static final Failure UNANSWERED =
      notSent(StatusCode.DEADLINE_EXCEEDED, "earlier calls got no answer in time");

  /** A call, which gets exactly one of these messages unless it leaves before. */
  interface Call {
    /**
     * The call has a place.
     *
     * @param endpoint where the place is; null if the call must first wait for a lookup or a login
     */
    void send(@Nullable Endpoint endpoint, long deadline);

    /** The call will never be sent. */
    void refuse(Failure failure);
  }

  /** How a call has ended. */
  enum End {
    ANSWERED,
    UNANSWERED,
    CANCELLED
  }

  private sealed interface State permits Phase, Place {}

  private enum Phase implements State {
    NEW,
    WAITING,
    OVER
  }

  private record Place(@Nullable Endpoint endpoint, CallWindow window, long takenAt)
      implements State {}

  private final Transport transport;
  private final CallKind kind;
  private final AtomicInteger openInClient;

  /** For calls that need a lookup or a login before they can choose an endpoint. */
  private final CallWindow unassigned = new CallWindow();

  /** The tickets that have begun to wait, or have given up, since the last turn. */
  private final Queue<Ticket> changed = new ConcurrentLinkedQueue<>();

  private final AtomicInteger waitingCount = new AtomicInteger();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final AtomicBoolean isTurnDue = new AtomicBoolean();
  private volatile long answeredAt;
  private volatile boolean isBlocked; // Whether the first call has found no place.
  private volatile OptionalLong progressAt = OptionalLong.empty();

  // The fields below are accessed on the client loop only.
  /** By deadline, which for equal timeouts is the order of the calls. */
  private final NavigableSet<Ticket> waiting = new TreeSet<>();

  private long nextNumber = 1;
  private long movedAt; // When the line began, or last sent a call.
  private Loop.Timer timer = Loop.Timer.NONE;

  CallLine(Transport transport, CallKind kind, AtomicInteger openInClient) {
    this.transport = transport;
    this.kind = kind;
    this.openInClient = openInClient;
    this.answeredAt = now();
  }

  private static Failure notSent(StatusCode code, String why) {
    return Failure.of(false, code, "not sent: " + why);
  }

  /** One call's place, or its wait for one. Thread-safe. */
  final class Ticket implements Comparable<Ticket> {
    private final Call call;
    private final int bytes;
    private final long timeoutNanos;
    private final long firstDeadline;
    private final AtomicReference<State> state = new AtomicReference<>(Phase.NEW);
    private long number; // 0 until the loop has put it into the line.

    Ticket(Call call, int bytes, long timeoutNanos, long deadline) {
      this.call = call;
      this.bytes = bytes;
      this.timeoutNanos = timeoutNanos;
      this.firstDeadline = deadline;
    }

    /** Sends the call now or later, or refuses it. Called once, before anybody can cancel it. */
    void enter() {
      boolean isAlone = openInClient.incrementAndGet() == 1;
      Place place = waitingCount.get() == 0 && maySendHere(isAlone) ? takePlace(this, false) : null;
      if (place != null) {
        state.set(place);
        call.send(place.endpoint, firstDeadline);
        return;
      }
      state.set(Phase.WAITING);
      long allBytes = waitingBytes.addAndGet(bytes);
      if (waitingCount.incrementAndGet() > WAITING_MAX || allBytes > WAITING_BYTES_MAX) {
        call.refuse(FULL);
      } else {
        changed.add(this);
        wake();
      }
    }

    /** Ends the wait, or frees the place. Only the first call has an effect. */
    void leave(End end) {
      State before = state.getAndSet(Phase.OVER);
      if (before instanceof Place place) {
        openInClient.decrementAndGet();
        free(place, end);
      } else if (before == Phase.WAITING) {
        openInClient.decrementAndGet();
        stopWaiting();
        changed.add(this);
        wake();
      }
    }

    private void stopWaiting() {
      waitingBytes.addAndGet(-bytes);
      waitingCount.decrementAndGet();
    }

    private void free(Place place, End end) {
      boolean doCallsWait = waitingCount.get() > 0;
      if (end == End.ANSWERED && doCallsWait) {
        long now = now();
        answeredAt = now;
        if (isBlocked && kind.isWrite()) {
          progressAt = OptionalLong.of(now);
        }
        place.window.answered(places(), now - place.takenAt, timeoutNanos);
      } else if (end == End.UNANSWERED) {
        place.window.unanswered(places());
      }
      place.window.release(places(), doCallsWait);
      if (waitingCount.get() > 0) { // Again, for a call that has just found no place.
        wake();
      }
    }

    private int places() {
      return CallWindow.placesFor(bytes);
    }

    private long deadline() {
      return WaitRule.deadline(firstDeadline, timeoutNanos, kind.hasHardTimeout(), answeredAt);
    }

    @Override
    public int compareTo(Ticket other) {
      long later = firstDeadline - other.firstDeadline;
      return later != 0 ? Long.signum(later) : Long.compare(number, other.number);
    }
  }

  /**
   * gRPC has monitors that callers share with the threads of the network, and a virtual thread that
   * waits for one can hold those threads up. So such a thread enters gRPC only if it has the
   * client's only call. A member in this JVM is called without gRPC.
   */
  private boolean maySendHere(boolean isAlone) {
    return isAlone || !Thread.currentThread().isVirtual() || transport.pool().prefersLocal();
  }

  /** Returns null if no window has room. A forced call gets a place anyway. */
  private @Nullable Place takePlace(Ticket ticket, boolean isForced) {
    int places = ticket.places();
    EndpointPool pool = transport.pool();
    Endpoint first = Prerequisites.areMet(transport, pool, true) ? pool.pick() : null;
    CallWindow window = first == null ? unassigned : first.window(kind);
    if (window.tryTake(places)) {
      return new Place(first, window, now());
    }
    if (first != null) {
      for (Endpoint other : pool.alternativesTo(first)) {
        if (other.window(kind).tryTake(places)) {
          return new Place(other, other.window(kind), now());
        }
      }
    }
    if (!isForced) {
      return null;
    }
    window.take(places);
    return new Place(first, window, now());
  }

  /** See {@code CallBacklog}. */
  long nanosSinceProgress() {
    OptionalLong at = progressAt;
    return at.isPresent() ? now() - at.getAsLong() : Long.MAX_VALUE;
  }

  /** Lets the loop look at the waiting calls. */
  void wake() {
    if (!isTurnDue.get() && isTurnDue.compareAndSet(false, true)) {
      try {
        transport.seams().loop().execute(this::turn);
      } catch (OutOfMemoryError e) {
        isTurnDue.set(false); // Otherwise the line would never move again.
        throw e;
      }
    }
  }

  /** Runs on the client loop, as do the methods below. */
  private void turn() {
    isTurnDue.set(false);
    timer.cancel();
    for (int i = 0; i < TURN_MAX; i++) {
      takeChanges();
      if (waiting.isEmpty()) {
        isBlocked = false;
      }
      if (waiting.isEmpty() ? changed.isEmpty() : !advance(waiting.first())) {
        if (!changed.isEmpty()) {
          wake();
        }
        return;
      }
    }
    wake();
  }

  private void takeChanges() {
    for (int i = 0; i < TURN_MAX && !changed.isEmpty(); i++) {
      Ticket ticket = changed.remove();
      if (ticket.state.get() != Phase.WAITING) {
        waiting.remove(ticket);
      } else {
        movedAt = waiting.isEmpty() ? now() : movedAt;
        ticket.number = nextNumber++;
        waiting.add(ticket);
      }
    }
  }

  /** Sends or refuses the first call. Returns false, and sets the timer, if it must wait. */
  private boolean advance(Ticket first) {
    long now = now();
    long deadline = first.deadline();
    if (transport.isClosed()) {
      return refuse(first, CLOSED);
    }
    Failure late = kind.hasHardTimeout() ? TOO_LATE : UNANSWERED;
    if (deadline - now <= 0) {
      return refuse(first, late);
    }
    boolean hasTime = deadline - now >= WaitRule.neededNanos(first.timeoutNanos, kind.isWrite());
    long silentSince = answeredAt - movedAt > 0 ? answeredAt : movedAt;
    long testAt = silentSince + WaitRule.silenceNanos(first.timeoutNanos);
    Place place = takePlace(first, hasTime && testAt - now <= 0);
    if (place == null) {
      isBlocked = true;
      long wait = hasTime ? Math.min(testAt - now, deadline - now) : deadline - now;
      timer = transport.seams().loop().schedule(wait, this::wake);
      return false;
    }
    if (!hasTime || !first.state.compareAndSet(Phase.WAITING, place)) {
      place.window.release(first.places(), true);
      return refuse(first, late);
    }
    waiting.remove(first);
    movedAt = now;
    try {
      first.call.send(place.endpoint, deadline);
    } finally {
      first.stopWaiting(); // Only now, so that no new call overtakes it.
    }
    return true;
  }

  private boolean refuse(Ticket ticket, Failure failure) {
    waiting.remove(ticket);
    if (ticket.state.get() == Phase.WAITING) {
      ticket.call.refuse(failure);
    }
    return true;
  }

  private long now() {
    return transport.seams().clock().nanos();
  }
}

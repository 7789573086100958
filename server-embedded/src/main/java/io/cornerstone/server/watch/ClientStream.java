package io.cornerstone.server.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.env.ServerLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One client stream: its watchers and its queue of outgoing responses.
 *
 * <p>Both executors add responses to a short queue. One {@link WatchSink#runSender sender} at a
 * time drains it, so the sink receives them in order and never concurrently. Events are accepted
 * only while the sink is ready and the queue is short. Answers to requests are always accepted,
 * since the RPC layer stops reading requests from a client that does not read responses.
 *
 * <p>etcd's clients expect nothing between the fragments of a response. So while one watcher gets
 * {@link Fragments}, the others are blocked, and answers are held back.
 */
final class ClientStream implements WatchStream {
  /** Events are accepted while the queue is smaller than this. */
  static final int QUEUE_BYTES_MAX = 128 << 10;

  /** Overhead of a response, in addition to its events. */
  private static final int RESPONSE_BYTES = 64;

  private static final ServerLog LOG = ServerLog.of(ClientStream.class);

  /** The result of offering events. */
  enum Offer {
    SENT,
    /** The client does not read fast enough. Offer again after {@link #ready}. */
    BLOCKED,
    /** The watcher or the stream has ended. */
    ENDED
  }

  /** A response, and what it counts for the limit and the metrics. */
  private record Queued(WatchResponse response, int events, long bytes) {
    /** An event computes its size once for all its watchers. */
    static Queued of(WatchResponse response, List<Event> events) {
      long bytes = events.isEmpty() ? 0 : RESPONSE_BYTES;
      for (int i = 0; i < events.size(); i++) {
        bytes += events.get(i).getSerializedSize();
      }
      return new Queued(response, events.size(), bytes);
    }

    static Queued of(WatchResponse response) {
      return of(response, response.getEventsList());
    }
  }

  private final WatchHub hub;
  private final WatchSink sink;

  /** By watch id. Apply executor only. */
  final TreeMap<Long, Watcher> watchers = new TreeMap<>();

  /** The next id to assign, unless it is taken. Apply executor only. */
  private long nextId;

  /** Watchers that wait for {@link #ready}. Catch-up executor only. */
  private List<Watcher> parked = List.of();

  private final Object lock = new Object();

  @GuardedBy("lock")
  private final ArrayDeque<Queued> queue = new ArrayDeque<>(2);

  @GuardedBy("lock")
  private long queuedBytes; // Of responses with events.

  @GuardedBy("lock")
  private boolean draining;

  /**
   * Whether events were rejected because the queue was full. The sink signals only its own
   * readiness, so the draining thread must report when the queue is empty.
   */
  @GuardedBy("lock")
  private boolean rejectedEvents;

  @GuardedBy("lock")
  private boolean closed;

  /** The watcher that has got some but not all fragments of a response; else null. */
  @GuardedBy("lock")
  private @Nullable Watcher unfinished;

  /** Answers that follow the last fragment. */
  @GuardedBy("lock")
  private List<Queued> heldAnswers = List.of();

  /** Requests that are reported as done after the last fragment, which bounds those answers. */
  @GuardedBy("lock")
  private int heldRequests;

  ClientStream(WatchHub hub, WatchSink sink) {
    this.hub = hub;
    this.sink = sink;
  }

  @Override
  public void request(WatchRequest request, RangeGuard guard) {
    hub.onRequest(this, request, guard);
  }

  @Override
  public void ready() {
    hub.onReady(this);
  }

  @Override
  public void close() {
    synchronized (lock) {
      if (!closed) {
        closed = true;
        hub.counts().streams.decrement();
      }
      queue.forEach(this::left);
      queue.clear();
      queuedBytes = 0;
    }
    hub.onClose(this);
  }

  /** Reports to the sink that a request was handled. Apply executor only. */
  void requestDone() {
    synchronized (lock) {
      if (unfinished != null) {
        heldRequests++;
        return;
      }
    }
    sink.requestDone();
  }

  ResponseHeader header(long revision) {
    return sink.header(revision);
  }

  /** Assigns an id to a new watcher. Apply executor only. */
  long pickId() {
    while (watchers.containsKey(nextId)) {
      nextId++;
    }
    return nextId++;
  }

  boolean isClosed() {
    synchronized (lock) {
      return closed;
    }
  }

  /** Whether responses may still be sent for this watcher. */
  boolean isLive(Watcher watcher) {
    synchronized (lock) {
      return !closed && !watcher.ended;
    }
  }

  /** Whether events of this watcher would be accepted now. */
  boolean isWritable(Watcher watcher) {
    synchronized (lock) {
      if (queuedBytes >= QUEUE_BYTES_MAX || waitsForOther(watcher)) {
        rejectedEvents = true;
        return false;
      }
    }
    return sink.isReady();
  }

  @GuardedBy("lock")
  private boolean waitsForOther(Watcher watcher) {
    return unfinished != null && unfinished != watcher;
  }

  /** Sends the answer to a request, even if the client is slow. */
  void answer(WatchResponse response) {
    synchronized (lock) {
      if (closed) {
        return;
      }
      addAnswer(response);
    }
    drain();
  }

  @GuardedBy("lock")
  private void addAnswer(WatchResponse response) {
    if (unfinished == null) {
      queue.add(Queued.of(response));
      return;
    }
    if (heldAnswers.isEmpty()) {
      heldAnswers = new ArrayList<>();
    }
    heldAnswers.add(Queued.of(response));
  }

  /**
   * Ends a watcher with a last response.
   *
   * @return false if the watcher had already ended; nothing is sent then
   */
  boolean end(Watcher watcher, WatchResponse last) {
    int requests = 0;
    synchronized (lock) {
      if (watcher.ended) {
        return false;
      }
      watcher.ended = true;
      if (closed) {
        return true;
      }
      if (unfinished == watcher) {
        queue.add(Queued.of(last));
        requests = finishFragments();
      } else {
        addAnswer(last);
      }
    }
    drainAndResume(requests);
    return true;
  }

  /**
   * Sends events to one watcher unless the client is slow. Only the watcher's current owner may
   * call this.
   */
  Offer offerEvents(Watcher watcher, long revision, List<Event> events) {
    return isWritable(watcher)
        ? offer(watcher, Queued.of(Responses.events(watcher.id, header(revision), events), events))
        : refused(watcher);
  }

  /** Like {@link #offerEvents}, for a part of a response. The caller has checked for room. */
  Offer offerFragment(Watcher watcher, ResponseHeader header, List<Event> events, boolean hasMore) {
    WatchResponse response = Responses.events(watcher.id, header, events);
    return offer(watcher, Queued.of(response.toBuilder().setFragment(hasMore).build()));
  }

  private Offer refused(Watcher watcher) {
    return isLive(watcher) ? Offer.BLOCKED : Offer.ENDED;
  }

  private Offer offer(Watcher watcher, Queued whole) {
    if (!sink.reserve(whole.bytes(), this)) {
      return refused(watcher);
    }
    try {
      return enqueue(watcher, whole);
    } finally {
      sink.queued(whole.bytes());
    }
  }

  private Offer enqueue(Watcher watcher, Queued whole) {
    List<Queued> parts =
        watcher.wantsFragments() && watcher.fragments == null
            ? Responses.fragments(whole.response(), hub.responseBytesMax()).stream()
                .map(Queued::of)
                .toList()
            : List.of(whole);
    int requests = 0;
    synchronized (lock) {
      if (closed || watcher.ended) {
        return Offer.ENDED;
      }
      if (waitsForOther(watcher)) {
        rejectedEvents = true;
        return Offer.BLOCKED;
      }
      for (Queued part : parts) {
        queue.add(part);
        queuedBytes += part.bytes();
      }
      hub.counts().waitingEvents.add(whole.events());
      hub.counts().sentEvents.add(whole.events());
      if (whole.response().getFragment()) {
        unfinished = watcher;
      } else if (unfinished != null) {
        requests = finishFragments();
      }
    }
    drainAndResume(requests);
    return Offer.SENT;
  }

  /** Returns the number of requests that the caller must report as done. */
  @GuardedBy("lock")
  private int finishFragments() {
    int requests = heldRequests;
    queue.addAll(heldAnswers);
    unfinished = null;
    heldAnswers = List.of();
    heldRequests = 0;
    return requests;
  }

  private void drainAndResume(int requests) {
    drain();
    for (int i = 0; i < requests; i++) {
      sink.requestDone();
    }
  }

  /** Parks a watcher until the client reads again. Catch-up executor only. */
  void park(Watcher watcher) {
    if (parked.isEmpty()) {
      parked = new ArrayList<>();
    }
    parked.add(watcher);
  }

  /** Removes and returns the parked watchers. Catch-up executor only. */
  List<Watcher> unpark() {
    List<Watcher> waiting = parked;
    parked = List.of();
    return waiting;
  }

  private void drain() {
    synchronized (lock) {
      if (draining || queue.isEmpty()) {
        return; // The running sender also sends this thread's responses.
      }
      draining = true;
    }
    try {
      sink.runSender(this::sendQueued);
    } catch (RejectedExecutionException e) {
      close(); // The thread of the connection has ended.
    }
  }

  private void sendQueued() {
    try {
      for (Queued first = next(); first != null; first = next()) {
        left(first);
        sink.send(first.response());
      }
      sink.flush();
    } catch (RuntimeException e) {
      // Close only this stream; the calling thread also serves all others.
      LOG.warn("closing a watch stream after a failure", e);
      close();
    }
  }

  private @Nullable Queued next() {
    Queued response;
    boolean acceptsAgain;
    synchronized (lock) {
      response = queue.poll();
      queuedBytes -= response == null ? 0 : response.bytes();
      draining = response != null;
      acceptsAgain = !draining && rejectedEvents;
      rejectedEvents &= draining;
    }
    if (acceptsAgain) {
      hub.onReady(this);
    }
    return response;
  }

  /** Updates the metrics after a response was removed from the queue. */
  private void left(Queued response) {
    hub.counts().waitingEvents.add(-response.events());
  }
}

package io.cornerstone.client.internal.history;

import com.google.protobuf.MessageLite;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.HistoryTracker.Verdict;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Compares a long-lived stream with the known history, and holds its messages back while the {@link
 * HistoryTracker} verifies a suspicion. Runs on the client loop.
 *
 * <p>A stream can reconnect to a cluster that was restored from a backup meanwhile. Its users must
 * not take the messages of that cluster for a continuation. Three kinds of header are suspicious:
 *
 * <ul>
 *   <li>The header has another cluster id.
 *   <li>Its revision is lower than one that the client saw before it opened the stream. The cluster
 *       may have been restored, or the member may only lag. A linearizable read decides that.
 *   <li>Its revision is more than {@link #REVISIONS_MIN} above the one at which the oldest user
 *       began. A restore may have raised it, or the cluster may only be busy. The length of the
 *       Raft log decides that.
 * </ul>
 *
 * <p>Suppose that the client has seen revision 500, and a new stream begins with 480. The gate
 * holds the messages back. If the read returns 503, the member only lags, and the messages pass. If
 * it returns 480 too, the history has changed, and the users of the stream end. But if another
 * endpoint still serves the known history, the stream only moves away from this one.
 *
 * <p>A member does not change its history while it runs, so only the first revision of a stream is
 * compared with what the client saw elsewhere. A member that lags therefore costs one read per
 * stream. If the verification gets no answer, the messages pass and it is repeated. Messages with
 * another cluster id do not pass then; the stream is replaced instead.
 *
 * @param <P> the type of the messages
 */
public final class HistoryGate<P extends MessageLite> {
  /**
   * Bounds the memory of the held messages. Above this size they pass, and the verification
   * continues. A lower limit would more often deliver messages before their verdict.
   */
  private static final long HELD_BYTES_MAX = 8 << 20;

  /**
   * A growth of at most this many revisions is not worth a request. The check could only notice it
   * in a Raft log of fewer than eight entries, since the log must be too short by half.
   */
  private static final long REVISIONS_MIN = 16;

  /**
   * The pause before a verification without an answer is repeated. Messages pass unverified
   * meanwhile, so it trades that time against requests to a member that does not answer.
   */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The stream and its users. */
  public interface Owner<P> {
    /** The header of a message; an empty one if it says nothing about the store. */
    ResponseHeader header(P message);

    /** Whether the message overtakes held ones, because a delay could do harm. */
    boolean isUrgent(P message);

    /**
     * Whether a member sends headers in order of revisions. A lower one is then suspicious too: the
     * stream may end at a proxy, and outlive the members.
     */
    boolean hasOrderedHeaders();

    void deliver(P message);

    /** Ends all users that depend on the previous history. */
    void historyChanged(HistoryChange change);

    /** The endpoint of the current stream. */
    Optional<String> endpoint();

    /** Replaces the current stream, and avoids its endpoint. */
    void restart(String reason);

    /** Replaces the current stream, although its endpoint works. */
    void replace(String reason);
  }

  private final HistoryTracker tracker;
  private final Loop loop;
  private final Owner<P> owner;
  private final Deque<P> held = new ArrayDeque<>();
  private long heldBytes;
  private Stream stream;

  /**
   * A revision from the time when the oldest user began, or 0 if none is known. The Raft log must
   * be long enough for all revisions after it.
   */
  private long since;

  /** Whether {@link #since} is final, because a header has arrived or a stream was lost. */
  private boolean isSinceFixed;

  /** The state of one stream. Verdicts for an earlier one are dropped. */
  private final class Stream {
    boolean hasHeader;
    boolean isVerifying;
    boolean isHolding;
    boolean hasOtherId;
    long lastRevision;
    Runnable verification = () -> {};

    /** The highest revision that the client had seen before this stream was opened. */
    final long floor = tracker.current().revision();
  }

  public HistoryGate(HistoryTracker tracker, Loop loop, Owner<P> owner) {
    this.tracker = tracker;
    this.loop = loop;
    this.owner = owner;
    this.stream = new Stream();
    tracker.onChange(this::historyChanged);
  }

  /** The stream had no users and gets one. A restore before this moment does not concern it. */
  public void firstUserAdded() {
    since = tracker.current().revision();
    isSinceFixed = false;
  }

  /** A new stream is open. */
  public void streamOpened() {
    reset();
  }

  /** The stream is gone. Its held messages are dropped, like those that were still under way. */
  public void streamEnded() {
    isSinceFixed = since > 0;
    reset();
  }

  /** Delivers a message, now or after a verification. */
  public void pass(P message) {
    Stream from = stream;
    if (!from.isVerifying) {
      inspect(from, owner.header(message));
    }
    if (from != stream) {
      return; // The stream was replaced.
    }
    if (!from.isHolding || (owner.isUrgent(message) && !from.hasOtherId)) {
      owner.deliver(message);
      return;
    }
    held.add(message);
    heldBytes += message.getSerializedSize();
    if (heldBytes > HELD_BYTES_MAX) {
      stopHolding(from);
    }
  }

  /** Starts a verification if a header is suspicious, and otherwise notes its revision. */
  private void inspect(Stream from, ResponseHeader header) {
    if (header.getClusterId() == 0 || header.getRevision() == 0) {
      return;
    }
    History known = tracker.current();
    long revision = header.getRevision();
    boolean isFirst = !from.hasHeader;
    long floor = isFirst ? from.floor : owner.hasOrderedHeaders() ? from.lastRevision : 0;
    from.hasHeader = true;
    from.lastRevision = revision;
    from.hasOtherId = !known.isOfCluster(header);
    if (!isSinceFixed && !from.hasOtherId) {
      since = Math.max(since, revision);
      isSinceFixed = true;
    }
    if (from.hasOtherId || revision < floor) {
      verify(from, endpoint -> tracker.verify(endpoint, verdict -> verified(from, verdict)));
    } else if (isFirst && revision - since > REVISIONS_MIN) {
      long oldest = since;
      verify(from, at -> tracker.verifyLog(at, oldest, verdict -> verified(from, verdict)));
    } else {
      known.saw(revision);
    }
  }

  private void verify(Stream from, Consumer<String> request) {
    owner
        .endpoint()
        .ifPresent(endpoint -> {
          from.isVerifying = true;
          from.isHolding = true;
          from.verification = () -> request.accept(endpoint);
          from.verification.run();
        });
  }

  private void verified(Stream from, Verdict verdict) {
    if (from != stream) {
      return;
    }
    if (verdict == Verdict.FOREIGN || from.hasOtherId) {
      owner.restart("the endpoint belongs to another cluster");
      return;
    }
    if (verdict == Verdict.UNKNOWN) {
      loop.schedule(PAUSE_NANOS, () -> verifyAgain(from));
    } else {
      from.isVerifying = false;
      tracker.current().saw(from.lastRevision);
    }
    stopHolding(from);
  }

  private void verifyAgain(Stream from) {
    if (from == stream) {
      from.verification.run();
    }
  }

  private void stopHolding(Stream from) {
    if (from.hasOtherId) {
      owner.restart("the endpoint belongs to another cluster");
      return;
    }
    from.isHolding = false;
    passAgain(from);
  }

  private void historyChanged(HistoryChange change) {
    owner.historyChanged(change);
    firstUserAdded();
    if (stream.hasHeader && !stream.isHolding) {
      owner.replace(change.reason()); // It may still carry messages of the previous history.
    } else {
      stream = new Stream();
      passAgain(stream);
    }
  }

  /** Passes the held messages. Each may begin another verification, or end the stream. */
  private void passAgain(Stream from) {
    List<P> messages = new ArrayList<>(held);
    held.clear();
    heldBytes = 0;
    for (int i = 0; i < messages.size() && from == stream; i++) {
      pass(messages.get(i));
    }
  }

  private void reset() {
    stream = new Stream();
    held.clear();
    heldBytes = 0;
  }
}

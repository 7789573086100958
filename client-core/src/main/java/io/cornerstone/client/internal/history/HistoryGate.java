package io.cornerstone.client.internal.history;

import com.google.protobuf.MessageLite;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.HistoryTracker.Verdict;
import io.cornerstone.protocol.ResponseHeader;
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
 * <p>A member does not change its history while it runs, so only the first header of a stream is
 * compared with what the client saw elsewhere. A member that lags therefore costs one read per
 * stream. If the verification gets no answer, the messages pass, and it is repeated.
 *
 * @param <P> the type of the messages
 */
public final class HistoryGate<P extends MessageLite> {
  /** Above this size the held messages pass, and the verification continues. */
  private static final long HELD_BYTES_MAX = 8 << 20;

  /** No Raft log is too short for fewer revisions, so they are not worth a request. */
  private static final long REVISIONS_MIN = 16;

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

  /** A revision from the time when the oldest user began; 0 if there is none. */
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
    final long floor = tracker.current().revision(); // From before the stream was opened.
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
        .ifPresent(
            endpoint -> {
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

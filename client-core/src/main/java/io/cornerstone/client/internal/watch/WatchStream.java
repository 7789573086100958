package io.cornerstone.client.internal.watch;

import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.history.HistoryChange;
import io.cornerstone.client.internal.history.HistoryGate;
import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.client.internal.transport.ConnectionCheck;
import io.cornerstone.client.internal.transport.MessageStream;
import io.cornerstone.client.internal.transport.StreamKeeper;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.ByteStrings;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.internal.wire.WatchWire;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC stream that carries many watchers. The {@link WatchMux} makes the decisions, and this
 * class connects it to the stream, the timers and the {@linkplain WatcherHandle handles} of the
 * users.
 *
 * <p>A response passes four stages. The {@link HistoryGate} holds it back if the cluster may have
 * been restored. {@link WatchIds} translates its watch id. The multiplexer finds its watcher, and
 * drops the events that were delivered before. The handle then queues the rest for the listener.
 *
 * <p>The stream is replaced if a create request gets no answer within the call timeout. After each
 * loss or replacement, the multiplexer creates all watchers again where they had stopped.
 */
final class WatchStream {
  private static final Log LOG = Log.of(WatchStream.class);

  /**
   * A revision that is too large causes a warning at each try, so the stream limits its warnings.
   */
  private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * A watcher that finds no memory for a large revision pauses as a call does after this many
   * failures. Each try sends that revision again, so the short first pauses of the backoff would
   * waste traffic.
   */
  private static final int POSTPONED_STEP = 6;

  private final Transport transport;
  private final Loop loop;
  private final AtomicLong lastId = new AtomicLong();
  private final AtomicInteger load = new AtomicInteger();
  private final Handles users = new Handles();

  // The fields below are accessed on the client loop only.
  private final LongMap<WatcherHandle> handles = new LongMap<>();
  private final WatchMux mux;
  private final VersionQuestion version;
  private final MessageStream<WatchRequest> stream;
  private final HistoryGate<WatchResponse> gate;
  private WatchIds ids;
  private ProgressRequests progress = new ProgressRequests(this::requestProgress);
  private Loop.Timer answerTimer = Loop.Timer.NONE;
  private boolean answerTimed;

  /** How many watchers have ended for another reason than a close. */
  private long failed;

  private long nextWarningNanos;
  private @Nullable WatchEnd lastEnd;

  /** Is set when the multiplexer asks for another stream, until its call has returned. */
  private @Nullable String restartReason;

  private boolean closed;

  WatchStream(Transport transport) {
    this(
        transport,
        handler -> transport.stream(WatchGrpc.getWatchMethod(), handler),
        CompactionRule.UNKNOWN);
  }

  /**
   * Creates a stream with another implementation than gRPC.
   *
   * @param streams creates the stream for a handler of its messages
   */
  WatchStream(
      Transport transport,
      Function<StreamKeeper.Handler<WatchResponse>, MessageStream<WatchRequest>> streams) {
    this(transport, streams, CompactionRule.KEEPS_DELETIONS);
  }

  private WatchStream(
      Transport transport,
      Function<StreamKeeper.Handler<WatchResponse>, MessageStream<WatchRequest>> streams,
      CompactionRule rule) {
    this.transport = transport;
    this.loop = transport.seams().loop();
    this.mux = new WatchMux(new MuxOutput(), rule);
    this.nextWarningNanos = transport.seams().clock().nanos();
    this.version = new VersionQuestion(transport, this::versionAnswered);
    this.stream = streams.apply(new StreamHandler());
    this.gate = new HistoryGate<>(transport.history(), loop, new GatedResponses());
    this.ids = newIds(stream, transport);
  }

  private static WatchIds newIds(MessageStream<WatchRequest> stream, Transport transport) {
    return new WatchIds(stream::send, transport.seams().random()::nextLong);
  }

  /** The number of watchers that have not ended. Thread-safe. */
  int load() {
    return load.get();
  }

  /**
   * Starts a watcher. Start revision 0 means the current revision. Thread-safe.
   *
   * @param history the one that the start revision belongs to
   */
  Watcher start(
      KeyRange range,
      WatchOptions options,
      long startRevision,
      History history,
      WatchListener listener) {
    WatcherHandle handle =
        new WatcherHandle(lastId.incrementAndGet(), history, options, listener, users);
    handle.movedTo(startRevision);
    load.incrementAndGet();
    loop.execute(() -> add(handle, range, options, startRevision));
    if (transport.isClosed()) {
      handle.onEnded(new WatchEnd.Closed()); // The loop may have ended.
    }
    return handle;
  }

  /** The state of the stream. Runs on the client loop. */
  Diagnosis.Stream diagnose() {
    return stream.diagnose();
  }

  /** Counts of the watchers. Runs on the client loop. */
  Diagnosis.Watchers diagnoseWatchers() {
    return new Diagnosis.Watchers(
        handles.size(), mux.waiting(), mux.paused(), failed, Optional.ofNullable(lastEnd));
  }

  /** Ends all watchers. Runs on the client loop. */
  void close() {
    closed = true;
    answerTimer.cancel();
    version.cancel();
    mux.closeAll();
    stream.close();
  }

  private void add(WatcherHandle handle, KeyRange range, WatchOptions options, long start) {
    if (closed) {
      handle.onEnded(new WatchEnd.Closed());
      return;
    }
    if (handles.size() == 0) {
      gate.firstUserAdded();
    }
    handles.put(handle.id(), handle);
    transport.observers().report(ClientObserver::watcherStarted);
    mux.add(handle.id(), range, options, start);
    stream.ensureOpen();
    timeAnswer();
    transport.history().mayRead(ByteStrings.of(range.key()));
    checkStart(handle, start);
  }

  /** Ends a new watcher if its start revision comes from before a restore. */
  private void checkStart(WatcherHandle handle, long start) {
    long id = handle.id();
    HistoryChange missed = handle.history().end();
    if (missed != null) {
      mux.endOutdated(id, missed);
    } else {
      transport
          .history()
          .checkAbandoned(
              start - 1, () -> handles.get(id) != null, change -> mux.endOutdated(id, change));
    }
  }

  /**
   * Limits the time for the answer to a create request to the call timeout. A server that does not
   * answer in time is considered dead, even if its connection works.
   */
  private void timeAnswer() {
    if (mux.awaitsAnswer() && !answerTimed && !closed) {
      answerTimed = true;
      long nanos = transport.config().callTimeout().toNanos();
      answerTimer = loop.schedule(nanos, this::answerOverdue);
    }
  }

  /** Asks for the server's version when the first watcher resumes. The answer is kept. */
  private void askVersionIfNeeded() {
    if (mux.needsRule()) {
      stream.diagnose().endpoint().ifPresent(version::ask);
    }
  }

  private void versionAnswered(CompactionRule rule) {
    if (rule == CompactionRule.UNKNOWN) {
      stream.restart("the server does not answer");
    } else {
      mux.ruleKnown(rule);
      timeAnswer();
    }
  }

  private void requestProgress() {
    mux.progressRequested();
    stream.send(WatchWire.progress());
  }

  private void answerOverdue() {
    answerTimed = false;
    if (mux.awaitsAnswer()) {
      stream.restart("the server does not answer");
    }
  }

  private void answered() {
    if (answerTimed) {
      answerTimer.cancel();
      answerTimed = false;
    }
    timeAnswer();
  }

  private boolean isWarningDue() {
    long now = transport.seams().clock().nanos();
    boolean isDue = now - nextWarningNanos >= 0;
    if (isDue) {
      nextWarningNanos = now + WARNING_INTERVAL_NANOS;
    }
    return isDue;
  }

  /** Passes stream events to the multiplexer. */
  private final class StreamHandler implements StreamKeeper.Handler<WatchResponse> {
    @Override
    public void onOpened() {
      gate.streamOpened();
      ids = newIds(stream, transport);
      progress = new ProgressRequests(WatchStream.this::requestProgress);
      mux.streamOpened();
      askVersionIfNeeded();
      timeAnswer();
    }

    @Override
    public void onMessage(WatchResponse message) {
      gate.pass(message);
    }

    @Override
    public void onLost() {
      version.cancel();
      progress.close();
      gate.streamEnded();
      mux.streamLost();
      answered();
    }

    @Override
    public void onTooLarge(String reason) {
      if (mux.hasAskedForFragments() && isWarningDue()) {
        LOG.warn(
            "a message of a watcher is too large, even in fragments; the watcher cannot continue"
                + " until this limit is raised or its revision is compacted: {}",
            reason);
      }
      mux.askForFragments();
    }

    @Override
    public void onReplaced() {
      version.cancel();
      progress.close();
      gate.streamEnded();
      mux.streamReplaced();
      answered();
    }

    @Override
    public Optional<EtcdError> refusalIn(WatchResponse message) {
      return message.getCanceled()
          ? CancelReasons.error(message.getCancelReason())
          : Optional.empty();
    }

    @Override
    public boolean mayBeSilent() {
      return true;
    }

    @Override
    public boolean hasData(WatchResponse message) {
      return message.getEventsCount() > 0;
    }

    @Override
    public void onMemberWorks(ConnectionCheck check, long revision) {
      // etcd's proxy does not answer a progress request, and logs an error for each.
      if (ids.areOfClient() && mux.lookForQuietWatchers(revision)) {
        progress.request(check);
      }
    }

    @Override
    public int users() {
      return handles.size();
    }
  }

  /** Passes responses to the multiplexer, and ends the watchers when the history changes. */
  private final class GatedResponses implements HistoryGate.Owner<WatchResponse> {
    /** A proxy makes up the header of a cancellation from what it has seen earlier. */
    @Override
    public ResponseHeader header(WatchResponse response) {
      return response.getCanceled() ? ResponseHeader.getDefaultInstance() : response.getHeader();
    }

    @Override
    public boolean isUrgent(WatchResponse response) {
      return false;
    }

    @Override
    public boolean hasOrderedHeaders() {
      return false; // Some watchers may be catching up.
    }

    @Override
    public void deliver(WatchResponse response) {
      WatchResponse translated = ids.receive(response);
      if (translated != null) {
        mux.onResponse(translated);
      }
      String reason = restartReason;
      if (reason != null) {
        restartReason = null;
        stream.restart(reason); // At once, because a later restart could affect the next stream.
      }
      if (response.getCreated() || !ids.isBlocked()) {
        answered(); // Events must not hide a lost request that holds up all later ones.
      }
    }

    @Override
    public void historyChanged(HistoryChange change) {
      handles.values().forEach(handle -> mux.endOutdated(handle.id(), change));
    }

    @Override
    public Optional<String> endpoint() {
      return stream.diagnose().endpoint();
    }

    @Override
    public void restart(String reason) {
      stream.restart(reason);
    }

    @Override
    public void replace(String reason) {
      stream.replace(reason);
    }
  }

  /** Passes requests of the handles to the multiplexer. */
  private final class Handles implements WatcherHandle.Owner {
    @Override
    public Executor callbacks() {
      return transport.callbacks();
    }

    @Override
    public void close(WatcherHandle handle) {
      loop.execute(() -> mux.close(handle.id()));
    }

    @Override
    public void queueChanged(WatcherHandle handle) {
      loop.execute(() -> {
        if (handle.isFull()) {
          mux.pause(handle.id());
        } else if (handle.hasRoom()) {
          mux.resume(handle.id());
          askVersionIfNeeded();
          timeAnswer();
        }
      });
    }
  }

  /** Passes the output of the multiplexer to the stream and the handles. */
  private final class MuxOutput implements WatchMux.Output {
    @Override
    public void send(WatchRequest request) {
      ids.send(request);
    }

    @Override
    public boolean withdraw(long watchId) {
      return ids.withdraw(watchId);
    }

    @Override
    public void created(long watcher, long revision) {
      moved(watcher).onCreated(revision);
    }

    @Override
    public void events(long watcher, ResponseHeader header, List<Event> events) {
      handle(watcher).onEvents(header, events); // It moves as it delivers them.
    }

    @Override
    public void progress(long watcher, long revision) {
      moved(watcher).onProgress(revision);
    }

    @Override
    public void advanced(long watcher) {
      moved(watcher);
    }

    @Override
    public void connectionChanged(long watcher, boolean isConnected) {
      moved(watcher).onConnectionChange(isConnected);
    }

    @Override
    public void ended(long watcher, WatchEnd end) {
      WatcherHandle handle = handles.remove(watcher);
      if (handle != null) {
        load.decrementAndGet();
        if (!(end instanceof WatchEnd.Closed)) {
          failed++;
          lastEnd = end;
        }
        handle.onEnded(end);
        transport.observers().report(o -> o.watcherEnded(end));
      }
    }

    @Override
    public void postponed(long watcher) {
      WatcherHandle handle = moved(watcher);
      if (isWarningDue()) {
        LOG.warn(
            "a watcher waits, since its next revision does not fit beside others into {}",
            JoinBudget.OF_JVM.describe());
      }
      transport.afterPause(
          POSTPONED_STEP, transport.config().backoffMax(), () -> users.queueChanged(handle));
    }

    @Override
    public void restart(String reason) {
      restartReason = reason; // The multiplexer must not be called from its output.
    }

    /** The handle of a watcher, after updating its next revision. */
    private WatcherHandle moved(long watcher) {
      WatcherHandle handle = handle(watcher);
      handle.movedTo(mux.next(watcher));
      return handle;
    }

    private WatcherHandle handle(long watcher) {
      WatcherHandle handle = handles.get(watcher);
      if (handle == null) {
        throw new IllegalStateException("no watcher " + watcher);
      }
      return handle;
    }
  }
}

package io.cornerstone.server.watch;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.watch.ClientStream.Offer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Delivers every event to the watchers that match it.
 *
 * <p>A watcher is in one of three states:
 *
 * <ul>
 *   <li><b>synced</b>: it has received all published events. An index finds the matching watchers
 *       of an event in O(log n + matches). Owned by the apply executor.
 *   <li><b>catching up</b>: it reads past events from the store in bounded steps. Owned by the
 *       catch-up executor ({@link CatchUp}).
 *   <li><b>blocked</b>: its client does not read fast enough. Only its next revision is kept; it
 *       catches up once the client reads again.
 * </ul>
 *
 * <p>No event is lost or repeated. A watcher that leaves the index remembers the first revision
 * that it did not receive. A watcher that returns has read everything up to some revision; if more
 * was published meanwhile, it reads the difference on the apply executor, which also publishes,
 * before it enters the index.
 *
 * <p>Client requests also run on the apply executor, so a watcher that starts "now" starts at a
 * well-defined revision.
 */
public final class WatchHub implements AutoCloseable {
  /** etcd's minimum interval between progress notifications. */
  private static final Duration PROGRESS_INTERVAL_MIN = Duration.ofMillis(100);

  private static final String EMPTY_RANGE = "mvcc: watcher range is empty";
  private static final String DUPLICATE_ID = "mvcc: duplicate watch ID provided on the WatchStream";

  /**
   * @param requestBytesMax etcd's max-request-bytes. For watchers that allow fragments, a response
   *     that exceeds it by more than 512 KiB is split
   * @param progressInterval interval between progress notifications; 10 minutes in etcd
   * @param memory limits the watchers, and the events of one revision
   */
  public record Options(int requestBytesMax, Duration progressInterval, MemoryBudget memory) {
    public static final Options DEFAULT = new Options(1_572_864, Duration.ofMinutes(10));

    /** With the default memory budget. */
    public Options(int requestBytesMax, Duration progressInterval) {
      this(requestBytesMax, progressInterval, MemoryBudget.ofHeap());
    }
  }

  private final Executor apply;
  private final SerialExecutor catchUpExecutor;
  private final Options options;
  private final EventLimit limit;
  private final ClientMemory clients;
  private final CatchUp catchUp;
  private final WatchCounts counts = new WatchCounts();

  // The fields below belong to the apply executor.
  private final WatcherIndex synced = new WatcherIndex();
  private final Set<ClientStream> streams = new LinkedHashSet<>();
  private final Set<Watcher> progressWatchers = new LinkedHashSet<>();
  private MvccStore store;

  /** The last revision whose events were delivered to the synced watchers. */
  private long published;

  private volatile boolean closed;

  private WatchHub(MvccStore store, Executor apply, SerialExecutor catchUp, Options options) {
    this.store = store;
    this.published = store.currentRevision();
    this.apply = apply;
    this.catchUpExecutor = catchUp;
    this.options = options;
    this.clients = options.memory().clients();
    this.limit = EventLimit.of(options.memory(), responseBytesMax());
    this.catchUp = new CatchUp(catchUp, store, limit, responseBytesMax(), new FromCatchUp());
  }

  /**
   * Creates a hub and starts its progress timer.
   *
   * @param apply the executor that calls {@link #publish}; owns the synced watchers
   * @param catchUp the executor that reads past events for watchers that are behind
   */
  public static WatchHub create(
      MvccStore store, Executor apply, SerialExecutor catchUp, Options options) {
    WatchHub hub = new WatchHub(store, apply, catchUp, options);
    hub.scheduleProgress();
    return hub;
  }

  /** Metrics of this hub. */
  public WatchCounts counts() {
    return counts;
  }

  /** Opens the watch stream of one client. Any thread. */
  public WatchStream open(WatchSink sink) {
    counts.streams.increment();
    return new ClientStream(this, sink);
  }

  /**
   * Delivers all events of one revision, right after the store has published it. Apply thread only.
   */
  public void publish(long revision, List<Event> events) {
    if (closed) {
      return;
    }
    Invariant.check(revision > published, "revision %s after %s", revision, published);
    published = revision;
    Collector collector = new Collector(synced, limit, null);
    for (Event event : events) {
      collector.collect(new SharedEvent(store, event));
    }
    List<Watcher> blocked = new ArrayList<>();
    for (Watcher watcher : collector.touched()) {
      if (!give(watcher, revision)) {
        leaveSynced(watcher, revision);
        blocked.add(watcher);
      }
    }
    startCatchUp(blocked);
  }

  /**
   * Sends the collected events. Returns false if the watcher must catch up instead, which also
   * handles a revision that is too large.
   */
  private static boolean give(Watcher watcher, long revision) {
    Collected collected = watcher.collected;
    watcher.collected = null;
    watcher.active = true;
    return collected == null
        || (collected.stop() == Collected.Stop.NONE
            && watcher.stream.offerEvents(watcher, revision, collected.events()) != Offer.BLOCKED);
  }

  /**
   * Continues with another store, after a snapshot has replaced the old one. Watchers catch up from
   * their next revision. Apply thread only.
   */
  public void replaceStore(MvccStore replacement) {
    long next = published + 1;
    store = replacement;
    published = replacement.currentRevision();
    List<Watcher> behind = new ArrayList<>();
    for (ClientStream stream : streams) {
      for (Watcher watcher : stream.watchers.values()) {
        if (watcher.synced && watcher.from <= published) {
          leaveSynced(watcher, Math.max(watcher.from, next));
          behind.add(watcher);
        }
      }
    }
    catchUpExecutor.execute(() -> catchUp.replaceStore(replacement));
    startCatchUp(behind);
  }

  /** Stops the timer and all deliveries. Any thread. */
  @Override
  public void close() {
    closed = true;
    catchUp.close();
  }

  int responseBytesMax() {
    return options.requestBytesMax() + 524_288;
  }

  void onRequest(ClientStream stream, WatchRequest request, RangeGuard guard) {
    apply.execute(() -> serve(stream, request, guard));
  }

  void onReady(ClientStream stream) {
    catchUpExecutor.execute(() -> catchUp.ready(stream));
  }

  void onClose(ClientStream stream) {
    apply.execute(() -> forget(stream));
    catchUpExecutor.execute(() -> catchUp.closed(stream));
  }

  private void serve(ClientStream stream, WatchRequest request, RangeGuard guard) {
    if (closed || stream.isClosed()) {
      return;
    }
    switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST -> create(stream, request.getCreateRequest(), guard);
      case CANCEL_REQUEST -> cancel(stream, request.getCancelRequest().getWatchId());
      case PROGRESS_REQUEST -> reportProgress(stream);
      default -> {} // Unknown request types are ignored, as in etcd.
    }
    stream.requestDone();
  }

  private void create(ClientStream stream, WatchCreateRequest request, RangeGuard guard) {
    String forbidden = guard.refusal(Watcher.keyOf(request), request.getRangeEnd());
    String refusal = forbidden == null ? refusal(stream, request) : forbidden;
    if (refusal == null && !reserve(request, guard)) {
      refusal = clients.refusal(Use.WATCHER);
    }
    if (refusal != null) {
      stream.answer(Responses.rejected(refusal, stream.header(published)));
      return;
    }
    long id = request.getWatchId() == 0 ? stream.pickId() : request.getWatchId();
    Watcher watcher = new Watcher(stream, id, request);
    streams.add(stream);
    stream.watchers.put(id, watcher);
    counts.watchers.increment();
    if (watcher.wantsProgress()) {
      progressWatchers.add(watcher);
    }
    stream.answer(Responses.created(id, stream.header(published)));
    start(watcher, request.getStartRevision());
  }

  private boolean reserve(WatchCreateRequest request, RangeGuard guard) {
    long bytes = Watcher.heapBytes(Watcher.keyOf(request), Watcher.rangeEndOf(request));
    if (guard != RangeGuard.NONE) {
      return clients.tryReserve(Use.WATCHER, bytes);
    }
    clients.reserve(Use.WATCHER, bytes);
    return true;
  }

  private static @Nullable String refusal(ClientStream stream, WatchCreateRequest request) {
    if (request.getStartRevision() < 0) {
      return EtcdError.COMPACTED.message();
    }
    ByteString end = Watcher.rangeEndOf(request);
    if (end != null && !end.isEmpty() && Keys.compare(Watcher.keyOf(request), end) >= 0) {
      return EMPTY_RANGE;
    }
    return stream.watchers.containsKey(request.getWatchId()) && request.getWatchId() != 0
        ? DUPLICATE_ID
        : null;
  }

  private void start(Watcher watcher, long startRevision) {
    watcher.from = startRevision;
    if (startRevision == 0 || startRevision > published) {
      enterSynced(watcher);
    } else {
      startCatchUp(List.of(watcher));
    }
  }

  private void cancel(ClientStream stream, long watchId) {
    Watcher watcher = stream.watchers.get(watchId);
    if (watcher != null
        && stream.end(watcher, Responses.canceled(watchId, stream.header(published)))) {
      remove(watcher);
    }
  }

  /** Answers only if every watcher of the stream has received all published events. */
  private void reportProgress(ClientStream stream) {
    if (!stream.watchers.isEmpty()
        && stream.watchers.values().stream().allMatch(this::isUpToDate)) {
      stream.answer(Responses.progressOfAll(stream.header(published)));
    }
  }

  private boolean isUpToDate(Watcher watcher) {
    return watcher.synced && watcher.from <= published;
  }

  private void remove(Watcher watcher) {
    if (watcher.stream.watchers.remove(watcher.id, watcher)) {
      counts.watchers.decrement();
      clients.release(Use.WATCHER, Watcher.heapBytes(watcher.key, watcher.rangeEnd));
    }
    progressWatchers.remove(watcher);
    if (watcher.synced) {
      takeOut(watcher);
    }
  }

  private void forget(ClientStream stream) {
    streams.remove(stream);
    for (Watcher watcher : List.copyOf(stream.watchers.values())) {
      remove(watcher);
    }
  }

  private void enterSynced(Watcher watcher) {
    watcher.synced = true;
    synced.add(watcher);
    counts.synced.increment();
  }

  private void takeOut(Watcher watcher) {
    watcher.synced = false;
    synced.remove(watcher);
    counts.synced.decrement();
  }

  /**
   * Enters the index after all published events were read; {@code from} is then no longer a start
   * in the future.
   */
  private void joinSynced(Watcher watcher) {
    if (watcher.from == published + 1) {
      watcher.from = 0;
    }
    enterSynced(watcher);
  }

  private void leaveSynced(Watcher watcher, long next) {
    takeOut(watcher);
    watcher.from = next;
  }

  private void startCatchUp(List<Watcher> watchers) {
    if (!watchers.isEmpty()) {
      catchUpExecutor.execute(() -> catchUp.add(watchers));
    }
  }

  /** Passes watchers from the catch-up executor back to the apply executor. */
  private final class FromCatchUp implements CatchUp.Listener {
    @Override
    public void caughtUp(List<Watcher> watchers) {
      apply.execute(() -> arrive(watchers));
    }

    @Override
    public void ending(Watcher watcher) {
      apply.execute(() -> remove(watcher));
    }
  }

  private void arrive(List<Watcher> watchers) {
    List<Watcher> late = new ArrayList<>();
    for (Watcher watcher : watchers) {
      if (!watcher.stream.isLive(watcher)) {
        continue;
      }
      watcher.active = true;
      if (watcher.from > published) {
        joinSynced(watcher);
      } else {
        late.add(watcher);
      }
    }
    if (!late.isEmpty()) {
      closeGap(late);
    }
  }

  /**
   * Handles watchers that missed events while returning. A small gap is closed here on the apply
   * executor, where nothing can be published meanwhile. Sending them back to the catch-up executor
   * could repeat this forever.
   */
  private void closeGap(List<Watcher> late) {
    long from = late.stream().mapToLong(watcher -> watcher.from).min().orElseThrow();
    if (published - from >= Replay.REVISIONS_MAX || from < store.compactRevision()) {
      startCatchUp(late);
      return;
    }
    Replay replay = new Replay(store, late, limit, this::remove);
    replay.read(from, published);
    List<Watcher> behind = new ArrayList<>();
    for (Watcher watcher : late) {
      Offer offer = replay.deliver(watcher, published);
      if (offer == Offer.SENT && watcher.from > published) {
        joinSynced(watcher);
      } else if (offer != Offer.ENDED) {
        behind.add(watcher);
      }
    }
    startCatchUp(behind);
  }

  private void scheduleProgress() {
    Duration interval = options.progressInterval();
    Duration pause =
        interval.compareTo(PROGRESS_INTERVAL_MIN) < 0 ? PROGRESS_INTERVAL_MIN : interval;
    catchUpExecutor.schedule(pause, this::onProgressTime);
  }

  private void onProgressTime() {
    if (!closed) {
      apply.execute(this::notifyProgress);
      scheduleProgress();
    }
  }

  private void notifyProgress() {
    for (Watcher watcher : progressWatchers) {
      if (!watcher.active && isUpToDate(watcher) && watcher.stream.isWritable(watcher)) {
        WatchResponse response = Responses.progress(watcher.id, watcher.stream.header(published));
        watcher.stream.answer(response);
      }
      watcher.active = false;
    }
  }
}

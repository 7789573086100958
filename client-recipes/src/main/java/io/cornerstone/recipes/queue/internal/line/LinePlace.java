package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.internal.watch.WatchRetry;
import io.cornerstone.recipes.queue.internal.line.LineView.Zone;
import io.cornerstone.recipes.queue.internal.scan.RangeWatch;
import io.cornerstone.recipes.session.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The key of a waiting consumer, and its way to the front of the line. Belongs to the executor of
 * {@code Takers}.
 *
 * <p>As a waiter of a semaphore does, a consumer far from the front watches as many keys ahead as
 * the front has places. So it needs no action of the others, which may be dead or of any release.
 *
 * <pre>
 * ENTERING   at the front                                  FOLLOWING
 *            behind it                                     FAR
 *            a repeated request, which has read nothing    READING
 * FAR        a watched key is deleted, or events are lost  READING
 * READING    all keys ahead are known                      FOLLOWING
 *            otherwise                                     FAR
 * FOLLOWING  moveToEnd                                     MOVING
 * MOVING     the request is answered or refused            FOLLOWING
 * any        leave                                         LEFT
 * </pre>
 */
final class LinePlace {
  private final SerialExecutor owner;
  private final Session session;
  private final Client client;
  private final Bytes folder;
  private final Listener listener;
  private final Map<Bytes, Registration> keyWatchers = new LinkedHashMap<>();
  private final Slot lineWatcher = new Slot();
  private final List<WatchEvent> duringRequest = new ArrayList<>();

  private State state = State.ENTERING;
  private ContenderKey key;

  /** A transaction cannot delete and create the same key, so moves alternate between two. */
  private @Nullable ContenderKey spareKey;

  private CompletableFuture<?> lastMove = ParkingFuture.completedFuture(null);
  private LineView view;
  private long createRevision;

  private enum State {
    ENTERING,
    FAR,
    READING,
    FOLLOWING,
    MOVING,
    LEFT
  }

  /** Called in steps of the owner, and not after {@link #leave}. */
  interface Listener {
    /**
     * The key exists.
     *
     * @param isAtFront if true, the listener must pass the changes of the line after this revision
     *     to {@link #changed}
     */
    void onEntered(long revision, boolean isAtFront);

    /** The keys ahead of the consumer may have changed. */
    void onMoved();

    /** The place is of no more use: after a failure, or since events or the key are gone. */
    void onBroken(@Nullable Throwable failure);
  }

  LinePlace(Bytes folder, SerialExecutor owner, Session session, Listener listener) {
    this.owner = owner;
    this.session = session;
    this.client = session.client();
    this.folder = folder;
    this.listener = listener;
    this.key = new ContenderKey(session, folder, Bytes.EMPTY);
    this.view = LineView.atEntry(folder, key.key(), 0, List.of());
  }

  LineView view() {
    return view;
  }

  /** Ends with a call of the listener, before which the consumer must not leave. */
  void enter() {
    owner.whenDone(
        key.enter(List.of(LineView.readAtEntry(folder)), failure -> session.state().isFinal()),
        this::entered,
        this::broken);
  }

  private void entered(TxnResult entry) {
    createRevision = ContenderKey.createRevision(entry);
    if (!entry.succeeded()) {
      read();
    } else {
      view = LineView.atEntry(folder, key.key(), entry.revision(), entry.get(0).kvs());
      if (view.zone() == Zone.FAR) {
        watchNearest();
      } else {
        state = State.FOLLOWING;
      }
    }
    listener.onEntered(entry.revision(), state == State.FOLLOWING);
  }

  /** Keeps the watchers that it still needs, since etcd is slow to start one in the past. */
  private void watchNearest() {
    state = State.FAR;
    List<Bytes> nearest = view.nearest();
    for (Bytes watched : List.copyOf(keyWatchers.keySet())) {
      if (!nearest.contains(watched)) {
        stopWatching(watched);
      }
    }
    nearest.forEach(ahead -> keyWatchers.computeIfAbsent(ahead, this::watchKey));
    listener.onMoved();
  }

  private Registration watchKey(Bytes ahead) {
    Runnable wake = () -> owner.execute(() -> mayBeGone(ahead));
    Watch watch = client.watch().key(ahead).withoutPuts().from(view.revision() + 1);
    return RangeWatch.start(client, watch, events -> wake.run(), wake);
  }

  private void stopWatching(Bytes ahead) {
    Registration watcher = keyWatchers.remove(ahead);
    if (watcher != null) {
      watcher.close();
    }
  }

  /** If a read is under way and still finds the key, its next watcher reports the deletion. */
  private void mayBeGone(Bytes ahead) {
    stopWatching(ahead);
    if (state == State.FAR) {
      read();
    }
  }

  /** The watcher starts first, so that it need not start in the past. */
  private void read() {
    state = State.READING;
    Deletions deletions = new Deletions();
    Watcher watcher =
        client
            .watch()
            .range(ContenderNames.range(folder))
            .withoutPuts()
            .listen(new WatchRetry(client, deletions));
    lineWatcher.put(() -> {
      deletions.isClosed = true;
      watcher.close();
    });
    owner.whenDone(watcher.created(), revision -> sendRead(), reportedByTheWatcher -> {});
  }

  private void sendRead() {
    if (state == State.READING) {
      Txn txn = client.txn().then(LineView.readLater(folder, createRevision));
      owner.whenDone(
          Retry.untilAnswered(client, txn::commit, failure -> session.state().isFinal()),
          this::wasRead,
          this::broken);
    }
  }

  private void wasRead(TxnResult answer) {
    if (state != State.READING) {
      return;
    }
    view = LineView.later(folder, key.key(), answer.revision(), answer.get(0).kvs());
    List<WatchEvent> events = takeEventsDuringRequest();
    if (view.zone() == Zone.FAR && !view.isRemoved()) {
      lineWatcher.put(() -> {});
      watchNearest();
    } else {
      state = State.FOLLOWING;
      closeKeyWatchers();
      follow(events);
    }
  }

  private List<WatchEvent> takeEventsDuringRequest() {
    List<WatchEvent> events = List.copyOf(duringRequest);
    duringRequest.clear();
    return events;
  }

  private void follow(List<WatchEvent> events) {
    if (state == State.READING) {
      duringRequest.addAll(events);
      return;
    }
    changed(events);
    if (state == State.FOLLOWING) {
      listener.onMoved();
    }
  }

  /** Takes changes of the line, among other events. */
  void changed(List<WatchEvent> events) {
    if (state == State.MOVING) {
      duringRequest.addAll(events);
    } else if (state == State.FOLLOWING) {
      view.apply(events);
      if (view.isRemoved()) {
        broken(null);
      }
    }
  }

  /** Whether the view is outdated by a move that is under way. */
  boolean isMoving() {
    return state == State.MOVING;
  }

  /**
   * Exchanges the key for one at the end of the line, in one request. Only for a consumer that has
   * entered at the front, since it must go on passing all changes of the line.
   */
  void moveToEnd() {
    if (state != State.FOLLOWING) {
      return;
    }
    state = State.MOVING;
    ContenderKey next =
        spareKey == null ? new ContenderKey(session, folder, Bytes.EMPTY) : spareKey;
    spareKey = next;
    List<Op> before =
        List.of(LineView.removal(key.key(), createRevision), LineView.readAtEntry(folder));
    CompletableFuture<TxnResult> entry = next.enter(before, failure -> session.state().isFinal());
    lastMove = entry;
    owner.whenDone(entry, answer -> moved(next, answer), refusal -> endMove());
  }

  private void moved(ContenderKey next, TxnResult entry) {
    if (state != State.MOVING) {
      return;
    }
    if (!entry.succeeded()) { // A repeated request has read nothing.
      broken(null);
      return;
    }
    spareKey = key;
    key = next;
    createRevision = entry.revision();
    view = LineView.atEntry(folder, key.key(), entry.revision(), entry.get(1).kvs());
    if (view.zone() == Zone.FRONT) {
      endMove();
    } else {
      broken(null); // The line has grown, and a place behind the front needs other watchers.
    }
  }

  /** After a refusal, the consumer keeps the place that it had. */
  private void endMove() {
    if (state == State.MOVING) {
      state = State.FOLLOWING;
      follow(takeEventsDuringRequest());
    }
  }

  /**
   * Removes the consumers ahead from the line. Those that are alive join it again. After a failure,
   * the next cause tries again.
   */
  void evictAhead() {
    List<Op> evictions = view.evictions();
    if (!evictions.isEmpty()) {
      var _ = client.txn().then(evictions).commit();
    }
  }

  private void broken(@Nullable Throwable failure) {
    if (state != State.LEFT) {
      listener.onBroken(failure);
    }
  }

  private void closeKeyWatchers() {
    keyWatchers.values().forEach(Registration::close);
    keyWatchers.clear();
  }

  /** Completes when the key is gone. */
  CompletableFuture<Void> leave() {
    state = State.LEFT;
    closeKeyWatchers();
    lineWatcher.close();
    List<ContenderKey> keys = spareKey == null ? List.of(key) : List.of(key, spareKey);
    // A key that a move is still creating could not be deleted yet.
    return lastMove.handle((entry, failure) -> keys).thenCompose(LinePlace::abandon);
  }

  private static CompletableFuture<Void> abandon(List<ContenderKey> keys) {
    return ParkingFuture.allOf(
        keys.stream().map(ContenderKey::abandon).toArray(CompletableFuture<?>[]::new));
  }

  private final class Deletions implements WatchListener {
    private boolean isClosed; // Only steps use it.

    @Override
    public void onEvents(WatchBatch batch) {
      whileOpen(() -> follow(batch.events()));
    }

    @Override
    public void onClosed(WatchEnd end) {
      whileOpen(() -> broken(KeyWatch.refusal(end).orElse(null)));
    }

    private void whileOpen(Runnable step) {
      owner.execute(() -> {
        if (!isClosed) {
          step.run();
        }
      });
    }
  }
}

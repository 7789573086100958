package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.internal.watch.WatchRetry;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The place of a consumer among those that wait for an item. Belongs to the executor of {@link
 * Takers}.
 *
 * <p>All waiting consumers watch the queue. With n free items, the first n of them act at once. The
 * others act only if items stay free for a time that grows with their rank, since those before them
 * may be dead. The line only reduces the number of requests; claims are correct without it.
 */
final class TakerLine {
  private static final Duration PATIENCE = Duration.ofMillis(200);
  private static final Duration PATIENCE_PER_RANK = Duration.ofMillis(50);

  private static final long REPLAYED_REVISIONS_MAX = 1000;

  /** A timer follows the monotonic clock, so it looks this often whether the wall clock jumped. */
  private static final long CHECK_MILLIS = 1_000;

  private final QueueSpec<?> spec;
  private final SerialExecutor owner;
  private final Session session;
  private final Listener listener;
  private final ContenderKey place;

  /** The events since the consumer began to take, some of which its last read may have missed. */
  private final List<WatchEvent> unseen = new ArrayList<>();

  private State state = State.JOINING;
  private Arrivals arrivals;
  private long seenRevision; // All events up to this revision have arrived.
  private long readRevision; // Of the last read that found no free item.
  private @Nullable Watcher watcher;
  private @Nullable Registration sessionEnd;
  private @Nullable Registration clockMoves;
  private @Nullable Registration timer;
  private long timerMillis = Arrivals.NEVER;
  private long freeSinceMillis = Arrivals.NEVER;

  private enum State {
    JOINING,
    TAKING,
    WAITING,
    LEFT
  }

  /** Called in steps of the owner, and not after {@link #leave}. */
  interface Listener {
    /** The consumer has joined the line, or an item may be free for it. */
    void onTurn();

    /** The line is of no more use: after a failure, or since events or the session are gone. */
    void onBroken(@Nullable Throwable failure);
  }

  TakerLine(QueueSpec<?> spec, SerialExecutor owner, Session session, Listener listener) {
    this.spec = spec;
    this.owner = owner;
    this.session = session;
    this.listener = listener;
    this.place = new ContenderKey(session, spec.layout().takersInLine(), Bytes.EMPTY);
    this.arrivals = new Arrivals(spec.layout(), 0);
  }

  Session session() {
    return session;
  }

  /** Ends with a call of the listener, before which the consumer must not leave. */
  void join() {
    Op ahead =
        Op.get(KeyRange.prefix(spec.layout().takersInLine()), GetOptions.DEFAULT.withCountOnly());
    owner.whenDone(
        place.enter(List.of(ahead), failure -> session.state().isFinal()),
        this::joined,
        listener::onBroken);
  }

  private void joined(TxnResult entered) {
    state = State.TAKING;
    arrivals = new Arrivals(spec.layout(), entered.succeeded() ? entered.get(0).count() : 0);
    sessionEnd = session.onEnded(last -> owner.execute(() -> broken(null)));
    clockMoves = JobClock.onMoved(() -> owner.execute(this::checkClock));
    seenRevision = entered.revision();
    watch();
    listener.onTurn();
  }

  private void watch() {
    Client client = session.client();
    watcher =
        client
            .watch()
            .range(spec.layout().takeable())
            .from(seenRevision + 1)
            .listen(new WatchRetry(client, new Changes(), () -> owner.execute(this::poll)));
  }

  /**
   * The watcher was refused. The consumer keeps its key, so that polling writes nothing, unless the
   * next watcher would have to replay a long history.
   */
  private void poll() {
    if (state == State.LEFT || readRevision - seenRevision > REPLAYED_REVISIONS_MAX) {
      broken(null);
      return;
    }
    watch();
    if (state == State.WAITING) {
      listener.onTurn();
    }
  }

  /** The consumer is about to read the queue, and will see all changes that have arrived. */
  void beginTaking() {
    state = State.TAKING;
    unseen.clear();
    setTimer(Arrivals.NEVER);
  }

  /** Waits for a turn after a read that found no free item. */
  void await(ClaimResult.Empty<?> read) {
    state = State.WAITING;
    readRevision = read.revision();
    freeSinceMillis = Arrivals.NEVER;
    arrivals.reset(read);
    arrivals.itemsChanged(unseen);
    unseen.clear();
    decide();
  }

  private void changed(List<WatchEvent> events) {
    if (!events.isEmpty()) {
      seenRevision = events.get(events.size() - 1).modRevision();
    }
    arrivals.lineChanged(events);
    if (state == State.TAKING) {
      unseen.addAll(events);
    } else if (state == State.WAITING) {
      arrivals.itemsChanged(events);
      decide();
    }
  }

  private void decide() {
    long now = spec.clock().millis();
    freeSinceMillis = arrivals.free() == 0 ? Arrivals.NEVER : Math.min(freeSinceMillis, now);
    long since = Math.min(freeSinceMillis, arrivals.dueMillis());
    long rank = arrivals.rank();
    long patience = rank == 0 ? 0 : PATIENCE.plus(PATIENCE_PER_RANK.multipliedBy(rank)).toMillis();
    if (arrivals.free() > rank || since <= now - patience) {
      listener.onTurn();
    } else {
      setTimer(since > Arrivals.NEVER - patience ? Arrivals.NEVER : since + patience);
    }
  }

  private void setTimer(long atMillis) {
    if (atMillis == timerMillis) {
      return;
    }
    if (timer != null) {
      timer.close();
    }
    timerMillis = atMillis;
    long delay = Math.max(1, Math.min(CHECK_MILLIS, atMillis - spec.clock().millis()));
    timer =
        atMillis == Arrivals.NEVER
            ? null
            : owner.schedule(Duration.ofMillis(delay), this::checkClock);
  }

  private void checkClock() {
    if (state == State.WAITING) {
      setTimer(Arrivals.NEVER);
      decide();
    }
  }

  private void broken(@Nullable Throwable failure) {
    if (state != State.LEFT) {
      listener.onBroken(failure);
    }
  }

  /** Completes when the key in the line is gone. */
  CompletableFuture<Void> leave() {
    state = State.LEFT;
    setTimer(Arrivals.NEVER);
    if (watcher != null) {
      watcher.close();
    }
    if (sessionEnd != null) {
      sessionEnd.close();
    }
    if (clockMoves != null) {
      clockMoves.close();
    }
    return place.abandon();
  }

  private final class Changes implements WatchListener {
    @Override
    public void onEvents(WatchBatch batch) {
      owner.execute(() -> changed(batch.events()));
    }

    @Override
    public void onClosed(WatchEnd end) {
      owner.execute(() -> broken(KeyWatch.refusal(end).orElse(null)));
    }
  }
}

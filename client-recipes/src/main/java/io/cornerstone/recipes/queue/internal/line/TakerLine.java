package io.cornerstone.recipes.queue.internal.line;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.internal.watch.WatchRetry;
import io.cornerstone.recipes.queue.internal.line.LineView.Zone;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Claim;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Items;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Place;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Step;
import io.cornerstone.recipes.queue.internal.line.TurnRule.Turn;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tells a waiting consumer when it is its turn. Belongs to the executor of {@code Takers}.
 *
 * <p>The first {@link LineView#FRONT} consumers in the line watch the queue, and so does one that
 * waits behind that many keys of one other session. The others only wait for a {@linkplain
 * LinePlace place} at the front. {@link TurnRule} makes the decisions; this class watches, and sets
 * the timer. Claims are correct without the line.
 *
 * <pre>
 * JOINING  the key in the line exists            TAKING
 * TAKING   a read has found no item: await       WAITING
 * WAITING  the consumer reads: beginTaking       TAKING
 * any      leave                                 LEFT
 * </pre>
 *
 * <p>A consumer that watches the queue may sleep only if its watcher reports all changes since its
 * last read, or it could miss an item. So one whose watcher has started after that read gets a turn
 * at once, and reads again; see {@link Coverage}.
 */
public final class TakerLine implements LinePlace.Listener {
  /**
   * A refused watcher starts again where it had stopped. If that is more than this many revisions
   * ago, the consumer joins the line anew, so that a long refusal does not end with all consumers
   * replaying a long history. A lower value would cost more writes for joining.
   */
  private static final long REPLAYED_REVISIONS_MAX = 1000;

  /**
   * Due times follow the wall clock, and a timer follows the monotonic clock. So the timer fires at
   * least this often, which bounds the delay after a jump of the wall clock.
   */
  private static final long CHECK_MILLIS = 1_000;

  private final QueueKeys layout;
  private final InstantSource clock;
  private final SerialExecutor owner;
  private final Session session;
  private final Listener listener;
  private final LinePlace place;
  private final Arrivals arrivals;
  private final HeadSilence silence = new HeadSilence();

  /**
   * The free items that this consumer could not take when it joined; see {@link
   * TurnRule#afterEmptyRead}.
   */
  private final Set<KeyValue> heldBackAtEntry;

  /** The events since the consumer began to take, some of which its last read may have missed. */
  private final List<WatchEvent> unseen = new ArrayList<>();

  private State state = State.JOINING;
  private Coverage coverage = Coverage.NONE;

  /** Whether the consumer has watched the queue without an item since it joined. */
  private boolean hasWaited;

  private boolean mustMoveToEnd;
  private boolean isOverdue; // The turn has come because nobody ahead has acted.
  private long seenRevision; // All events up to this revision have arrived.

  /** The revision of the last read that has found no free item. */
  private long readRevision;

  private @Nullable Changes watcher;
  private @Nullable Registration sessionEnd;
  private @Nullable Registration clockMoves;
  private @Nullable Registration timer;
  private long timerMillis = EmptyRead.NEVER;

  /** The time since which this consumer has seen a free item without a break. */
  private long freeSinceMillis = EmptyRead.NEVER;

  private enum State {
    JOINING,
    TAKING,
    WAITING,
    LEFT
  }

  /** How much of the changes of the items the watcher reports. */
  private enum Coverage {
    /** The consumer has no watcher, or that has not started yet. */
    NONE,

    /** The watcher has started after the last read began, so changes may be missing. */
    GAP,

    /** The watcher reports all changes since the last read. */
    WHOLE
  }

  /** Called in steps of the owner, and not after {@link #leave}. */
  public interface Listener {
    /** The consumer has reached the front of the line, or an item may be free for it. */
    void onTurn();

    /** The consumer has joined the line behind the front, so it need not read the queue. */
    void onQueued();

    /** The line is of no more use: after a failure, or since events or the session are gone. */
    void onBroken(@Nullable Throwable failure);
  }

  /**
   * @param read the read that has found no item for this consumer
   */
  public TakerLine(
      QueueKeys layout, SerialExecutor owner, Session session, EmptyRead read, Listener listener) {
    this.layout = layout;
    this.clock = JobClock.of(session.client());
    this.owner = owner;
    this.session = session;
    this.listener = listener;
    this.place = new LinePlace(layout.takersInLine(), owner, session, this);
    this.arrivals = new Arrivals(layout);
    this.heldBackAtEntry = read.heldBack();
  }

  public Session session() {
    return session;
  }

  /** Ends with a call of the listener, before which the consumer must not leave. */
  public void join() {
    place.enter();
  }

  /** Whether other consumers may be waiting for a place at the front. */
  public boolean isCrowded() {
    return place.view().isCrowded();
  }

  /** How many consumers have the first right to the free items. None has if they are late. */
  public int ahead() {
    return isCrowded() && !isOverdue ? Math.min(LineView.FRONT, place.view().rank()) : 0;
  }

  @Override
  public void onEntered(long revision, boolean isAtFront) {
    state = State.TAKING;
    sessionEnd = session.onEnded(last -> owner.execute(() -> onBroken(null)));
    clockMoves = JobClock.onMoved(() -> owner.execute(this::checkClock));
    if (isAtFront) {
      coverage = Coverage.GAP;
      seenRevision = revision;
      watch();
      listener.onTurn();
    } else {
      listener.onQueued();
    }
  }

  @Override
  public void onMoved() {
    if (!place.view().watchesQueue()) {
      stopWatching();
    } else if (watcher == null) {
      watchItems();
    } else if (state == State.WAITING && coverage == Coverage.WHOLE) {
      decide(/* isWokenByClock= */ false);
    }
  }

  /**
   * Starts the watcher of a consumer that has moved up. It leaves out the keys of the line, since
   * the place already follows those ahead, and those who join behind it do not matter.
   */
  private void watchItems() {
    Client client = session.client();
    Changes changes = new Changes();
    watcher = changes;
    Watcher started =
        changes.start(
            client
                .watch()
                .range(KeyRange.between(layout.allLater().key(), layout.allTaken().rangeEnd())),
            new WatchRetry(client, changes));
    owner.whenDone(
        started.created(),
        revision -> changes.unlessClosed(this::watchStarted),
        reportedByTheWatcher -> {});
  }

  private void watchStarted() {
    coverage = Coverage.GAP;
    if (state == State.WAITING) {
      listener.onTurn();
    }
  }

  /**
   * Starts the watcher of a consumer that has entered at the front. It covers the items and the
   * line.
   */
  private void watch() {
    Client client = session.client();
    Changes changes = new Changes();
    watcher = changes;
    changes.start(
        client.watch().range(layout.takeable()).from(seenRevision + 1),
        new WatchRetry(client, changes, () -> owner.execute(this::poll)));
  }

  private void stopWatching() {
    if (watcher != null) {
      watcher.close();
      watcher = null;
    }
    coverage = Coverage.NONE;
    freeSinceMillis = EmptyRead.NEVER;
    setTimer(EmptyRead.NEVER);
  }

  /**
   * The watcher was refused. The consumer keeps its key, so that polling writes nothing, unless the
   * next watcher would have to replay a long history.
   */
  private void poll() {
    if (state == State.LEFT || readRevision - seenRevision > REPLAYED_REVISIONS_MAX) {
      onBroken(null);
      return;
    }
    watch();
    if (state == State.WAITING) {
      listener.onTurn();
    }
  }

  /** The consumer is about to read the queue, and will see all changes that have arrived. */
  public void beginTaking() {
    state = State.TAKING;
    coverage = coverage == Coverage.NONE ? Coverage.NONE : Coverage.WHOLE;
    unseen.clear();
    silence.pause();
    setTimer(EmptyRead.NEVER);
  }

  /**
   * Takes note of a claim that has won items, and returns whether the consumer must leave.
   *
   * @param overlaps whether an item of an earlier claim is still in progress, and the consumer has
   *     no {@linkplain ExtraTurns extra turn}
   */
  public boolean mustLeaveAfterClaim(boolean leavesBacklog, boolean overlaps) {
    LineView view = place.view();
    boolean isHeadSilent = TurnRule.isSilentTooLong(view.rank(), silence.millisOf(view.head()));
    Claim won = new Claim(isOverdue || isHeadSilent, leavesBacklog, hasWaited, overlaps);
    isOverdue = false;
    freeSinceMillis = EmptyRead.NEVER;
    if (TurnRule.evictsAfter(won, standing())) {
      place.evictAhead();
    }
    return mustLeaveFor(TurnRule.afterClaim(won, standing()));
  }

  /** Returns whether the consumer must join the line again after a read that found no item. */
  public boolean mustLeaveAfter(EmptyRead read) {
    boolean holdsBackNewItem = !heldBackAtEntry.containsAll(read.heldBack());
    return mustLeaveFor(TurnRule.afterEmptyRead(holdsBackNewItem, standing()));
  }

  /** Takes note of a failed attempt, and returns whether the consumer must leave. */
  public boolean mustLeaveAfterFailure() {
    return mustLeaveFor(TurnRule.afterFailure(standing()));
  }

  private Place standing() {
    LineView view = place.view();
    return new Place(view.zone() == Zone.FRONT, view.isCrowded(), view.hasOthersBehind());
  }

  /** Carries out a step, except for leaving, which is up to the caller. */
  private boolean mustLeaveFor(Step step) {
    mustMoveToEnd |= step == Step.MOVE_TO_END && !place.isMoving();
    moveIfWaiting();
    return step == Step.LEAVE;
  }

  /** A consumer that finds further items moves only after the last, so a backlog costs one move. */
  private void moveIfWaiting() {
    if (mustMoveToEnd && state == State.WAITING) {
      mustMoveToEnd = false;
      place.moveToEnd();
    }
  }

  /** Waits for a turn after a read that found no free item. */
  public void await(EmptyRead read) {
    state = State.WAITING;
    isOverdue = false;
    if (coverage == Coverage.NONE) {
      return;
    } else if (coverage == Coverage.GAP) {
      listener.onTurn();
      return;
    }
    hasWaited = true;
    readRevision = read.revision();
    freeSinceMillis = read.yielded() == 0 ? EmptyRead.NEVER : freeSinceMillis;
    arrivals.reset(read);
    arrivals.itemsChanged(unseen);
    unseen.clear();
    moveIfWaiting();
    decide(/* isWokenByClock= */ false);
  }

  private void changed(List<WatchEvent> events) {
    if (!events.isEmpty()) {
      seenRevision = events.getLast().modRevision();
    }
    silence.changed(events);
    place.changed(events);
    if (state == State.TAKING) {
      unseen.addAll(events);
    } else if (state == State.WAITING && coverage == Coverage.WHOLE) {
      arrivals.itemsChanged(events);
      decide(/* isWokenByClock= */ false);
    }
  }

  /** Gives the consumer its turn, or sets the timer for it, as {@link TurnRule#next} decides. */
  private void decide(boolean isWokenByClock) {
    long now = clock.millis();
    freeSinceMillis = arrivals.free() == 0 ? EmptyRead.NEVER : Math.min(freeSinceMillis, now);
    silence.look(place.view().head(), arrivals.free() > 0, now);
    if (place.isMoving()) {
      return; // The end of the move brings the new rank.
    }
    Items items = new Items(arrivals.free(), Math.min(freeSinceMillis, arrivals.dueMillis()));
    Turn turn = TurnRule.next(place.view().rank(), items, now, isWokenByClock);
    switch (turn) {
      case Turn.At(long millis) -> setTimer(millis);
      case Turn.Now(), Turn.Overdue() -> {
        isOverdue = turn instanceof Turn.Overdue;
        listener.onTurn();
      }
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
    long delay = Math.max(1, Math.min(CHECK_MILLIS, atMillis - clock.millis()));
    timer =
        atMillis == EmptyRead.NEVER
            ? null
            : owner.schedule(Duration.ofMillis(delay), this::checkClock);
  }

  private void checkClock() {
    if (state == State.WAITING && coverage == Coverage.WHOLE) {
      setTimer(EmptyRead.NEVER);
      decide(/* isWokenByClock= */ true);
    }
  }

  @Override
  public void onBroken(@Nullable Throwable failure) {
    if (state != State.LEFT) {
      listener.onBroken(failure);
    }
  }

  /** Completes when the key in the line is gone. */
  public CompletableFuture<Void> leave() {
    state = State.LEFT;
    stopWatching();
    if (sessionEnd != null) {
      sessionEnd.close();
    }
    if (clockMoves != null) {
      clockMoves.close();
    }
    return place.leave();
  }

  /** One watcher. What it reports after its close has no effect. Only steps use the fields. */
  private final class Changes implements WatchListener {
    private Registration running = () -> {};
    private boolean isClosed;

    @CanIgnoreReturnValue
    Watcher start(Watch watch, WatchRetry retrying) {
      Watcher started = watch.listen(retrying);
      running = started::close;
      return started;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      owner.execute(() -> unlessClosed(() -> changed(batch.events())));
    }

    @Override
    public void onClosed(WatchEnd end) {
      owner.execute(() -> unlessClosed(() -> onBroken(KeyWatch.refusal(end).orElse(null))));
    }

    void unlessClosed(Runnable step) {
      if (!isClosed) {
        step.run();
      }
    }

    void close() {
      isClosed = true;
      running.close();
    }
  }
}

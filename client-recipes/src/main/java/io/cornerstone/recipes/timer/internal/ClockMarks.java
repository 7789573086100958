package io.cornerstone.recipes.timer.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.Fields;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.layout.schedule.DueTimes;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Corrects the due times that an instance has stored while its clock was ahead.
 *
 * <p>Such an instance stores the next times of timers by its clock, and cannot know that they are
 * wrong. So each instance that stores such times also writes a <i>mark</i>, which is a key with the
 * time of its clock. It renews the mark as time passes. Every worker watches the marks.
 *
 * <p>If a mark is far ahead, a worker reads all timers once and corrects them. It waits with that
 * until the wrong clock has been corrected, or the session that wrote the mark has ended. Otherwise
 * the two instances would undo each other's writes without end.
 *
 * <p>A worker whose own clock is slow does the same, and cannot know that. The other workers undo
 * its correction without a run; see {@link TimerState#restored}.
 */
final class ClockMarks implements RangeFollower.Listener, Registration {
  private static final Log LOG = Log.of(ClockMarks.class);

  /** While marks exist, they are compared with the clock this often. That needs no request. */
  private static final Duration CHECK_PERIOD = Duration.ofSeconds(10);

  /** A mark outlasts its session, since the next process on that host may have the same clock. */
  private static final Duration MARK_AGE_MAX = Duration.ofDays(1);

  private final SessionKeeper sessions;
  private final Client client;
  private final TimerKeys keys;
  private final Duration backoffMax;
  private final SerialExecutor owner;
  private final Slot follower = new Slot();
  private final Slot check = new Slot();
  private final Set<Bytes> warned = new HashSet<>();

  private List<Mark> marks = List.of();
  private boolean isWriting;
  private boolean isRemoving;
  private volatile boolean isClosed;

  /**
   * @param isLive whether the session that has written it still exists
   */
  private record Mark(KeyValue stored, Instant time, boolean isLive) {}

  ClockMarks(SessionKeeper sessions, TimerKeys keys, Duration backoffMax) {
    this.sessions = sessions;
    this.client = sessions.client();
    this.keys = keys;
    this.backoffMax = backoffMax;
    this.owner = new SerialExecutor(Environment.of(client));
  }

  void start() {
    follower.put(RangeFollower.start(client, keys.clocks(), this));
  }

  /**
   * Writes the mark of this instance unless it is recent. The worker calls this before it stores a
   * due time or a back-off that it has computed from its clock.
   */
  void note(Instant now) {
    owner.execute(() -> {
      boolean isMarked =
          marks.stream().anyMatch(mark -> isOwn(mark) && !DueTimes.isFarAhead(now, mark.time()));
      if (!isWriting && !isMarked) {
        sessions.current().ifPresent(session -> write(session, now));
      }
    });
  }

  private void write(Session session, Instant now) {
    Bytes mark = keys.clock(session.leaseId());
    Txn txn =
        client
            .txn()
            .then(
                Op.put(mark, new Fields().with("time", now).encodeVersioned()),
                Op.put(
                    TimerKeys.sessionOf(mark),
                    Bytes.EMPTY,
                    PutOptions.DEFAULT.withLease(session.leaseId())));
    isWriting = true;
    owner.whenDone(
        Retry.untilAnswered(client, txn::commit, failure -> session.state().isFinal()),
        () -> isWriting = false);
  }

  private boolean isOwn(Mark mark) {
    return sessions
        .current()
        .filter(own -> keys.clock(own.leaseId()).equals(mark.stored().key()))
        .isPresent();
  }

  @Override
  public void onKeys(Map<Bytes, KeyValue> all) {
    List<Mark> found = new ArrayList<>();
    for (KeyValue stored : all.values()) {
      boolean isLive = all.containsKey(TimerKeys.sessionOf(stored.key()));
      Fields.decodeVersioned(stored.value(), fields -> fields.time("time"))
          .ifPresent(time -> found.add(new Mark(stored, time, isLive)));
    }
    owner.execute(() -> {
      marks = found;
      warned.retainAll(found.stream().map(mark -> mark.stored().key()).toList());
      review();
    });
  }

  @Override
  public boolean continuesAfter(EtcdException refusal) {
    return true; // The worker reports a refusal, and tries again too.
  }

  @Override
  public void onEnded(EtcdException cause) {
    close();
  }

  private void review() {
    if (isClosed || marks.isEmpty()) {
      return;
    }
    Instant now = JobClock.now(client);
    for (Mark mark : marks) {
      boolean isAhead = DueTimes.isFarAhead(mark.time(), now);
      if (isAhead && warned.add(mark.stored().key())) {
        LOG.warn(
            "timers have run at {}, which is far ahead of this instance's clock ({}): timers={}. One"
                + " of the clocks is or was wrong. Recurring timers return to this clock when the"
                + " other one is corrected or its instance stops, so times may run again",
            mark.time(),
            now,
            keys.name());
      }
      boolean isOld = mark.time().isBefore(now.minus(MARK_AGE_MAX));
      if (!isRemoving && (isAhead ? !mark.isLive() || isOwn(mark) : !mark.isLive() && isOld)) {
        remove(mark.stored(), isAhead);
      }
    }
    check.put(owner.schedule(CHECK_PERIOD, this::review));
  }

  /**
   * Deletes a mark, and first corrects all timers if {@code mustRewind} is set. After a failure the
   * mark stays, so the next review tries again.
   */
  private void remove(KeyValue mark, boolean mustRewind) {
    Txn deletion =
        client
            .txn()
            .when(Compare.modRevision(mark.key(), Relation.EQUAL, mark.modRevision()))
            .then(Op.delete(mark.key()), Op.delete(TimerKeys.sessionOf(mark.key())));
    CompletableFuture<?> rewound =
        mustRewind
            ? new TimerStore(client, keys).rewindAll(backoffMax, () -> isClosed)
            : ParkingFuture.completedFuture(null);
    isRemoving = true;
    owner.whenDone(
        rewound.thenCompose(done -> deletion.commit()),
        deleted -> isRemoving = false,
        failure -> {
          isRemoving = false;
          LOG.debug("the mark of a clock was not removed: timers={}", keys.name(), failure);
        });
  }

  @Override
  public void close() {
    isClosed = true;
    follower.close();
    check.close();
  }
}

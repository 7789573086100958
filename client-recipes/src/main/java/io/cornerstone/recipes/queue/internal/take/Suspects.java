package io.cornerstone.recipes.queue.internal.take;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import io.cornerstone.recipes.queue.internal.delivery.TakenItem;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the items apart that have returned because their process died, so that an item which kills
 * its process does not use up the deliveries of the others. All queues and timers of a session
 * keeper share one object, since they die together. Thread-safe.
 *
 * <p>A worker needs a <i>seat</i> to take such an item. A {@linkplain DeliveryCount#isSuspect
 * suspect} gets a seat only if there is no other one, and no further seat is given while it has
 * that seat. Items without a death need no seat, so the workers go on with new items. If a suspect
 * kills one of those, that item needs a seat from then on, and never meets the suspect again.
 *
 * <p>An item without a seat is not claimed, because a claim counts as a delivery. It stays free for
 * the other instances.
 *
 * <p>A delivery keeps its seat for a limited time. Otherwise one handler that hangs, or that waits
 * for an item without a seat, would stop items of all other queues for ever.
 */
final class Suspects {
  private static final Log LOG = QueueAccess.workerLog();

  private static final Duration SEAT_TIME_MAX = Duration.ofMinutes(5);

  @GuardedBy("this")
  private final Set<Runnable> waiting = new LinkedHashSet<>();

  @GuardedBy("this")
  private int seats;

  @GuardedBy("this")
  private boolean hasSuspect;

  static Suspects of(SessionKeeper sessions) {
    return SessionAccess.get().attachment(sessions, Suspects.class, Suspects::new);
  }

  private static boolean needsSeat(KeyValue entry) {
    return DeliveryCount.unreportedIn(entry.value()) > 0;
  }

  private static boolean isSuspect(KeyValue entry, WorkerTakes worker) {
    return DeliveryCount.of(entry.value()).isSuspect(worker.attempts()::isLast);
  }

  /**
   * Whether a free item must stay in the queue for now.
   *
   * @param onRoom runs once when that may have changed, if the result is true
   */
  boolean mustWait(KeyValue entry, WorkerTakes worker, Runnable onRoom) {
    if (!needsSeat(entry)) {
      return false;
    }
    synchronized (this) {
      if (hasRoom(isSuspect(entry, worker))) {
        return false;
      }
      waiting.add(onRoom);
      return true;
    }
  }

  private synchronized boolean hasRoom(boolean isSuspect) {
    return isSuspect ? seats == 0 : !hasSuspect;
  }

  private synchronized boolean enter(boolean isSuspect) {
    if (!hasRoom(isSuspect)) {
      return false;
    }
    seats++;
    hasSuspect = isSuspect;
    return true;
  }

  /** Frees a seat, and returns whether that has ended the wait of other items. */
  @CanIgnoreReturnValue
  private boolean leave() {
    List<Runnable> woken;
    synchronized (this) {
      if (--seats > 0) {
        return false;
      }
      hasSuspect = false;
      woken = List.copyOf(waiting);
      waiting.clear();
    }
    woken.forEach(Runnable::run);
    return !woken.isEmpty();
  }

  /** Returns a seat that is freed when it is closed, or else when its time is over. */
  private Registration limited(Bytes item, Environment environment) {
    AtomicBoolean isKept = new AtomicBoolean(true);
    Registration timer =
        environment.after(
            SEAT_TIME_MAX,
            () -> {
              if (isKept.getAndSet(false) && leave()) {
                LOG.warn(
                    "an item has run for {} since it returned from a death; the other such items no longer wait for it: key={}",
                    Durations.text(SEAT_TIME_MAX),
                    item.utf8());
              }
            });
    return () -> {
      timer.close();
      if (isKept.getAndSet(false)) {
        leave();
      }
    };
  }

  /** The seats for the candidates of one claim. Belongs to the executor of that claim. */
  final class Seats implements Registration {
    private final Set<Bytes> seated = new HashSet<>();

    /** Returns the candidates that have got a seat or need none. */
    List<KeyValue> reserve(List<KeyValue> candidates, WorkerTakes worker) {
      List<KeyValue> admitted = new ArrayList<>(candidates.size());
      for (KeyValue entry : candidates) {
        if (!needsSeat(entry)) {
          admitted.add(entry);
        } else if (enter(isSuspect(entry, worker))) {
          seated.add(entry.key());
          admitted.add(entry);
        } else if (worker.keepsOrder()) {
          break;
        }
      }
      return admitted;
    }

    /** Passes the seat of an item that was won, if it has one, to its delivery. */
    void handOver(KeyValue entry, WorkerTakes worker, TakenItem<?> delivery) {
      if (seated.isEmpty() || !seated.remove(entry.key())) {
        return;
      }
      delivery.keepSeat(limited(entry.key(), Environment.of(delivery.client())));
      if (isSuspect(entry, worker)) {
        LOG.warn(
            "an item is suspected of ending its process, and is kept apart from the other items"
                + " whose process has died or lost its session: key={}, deliveries={}",
            entry.key().utf8(),
            delivery.deliveries());
      }
    }

    /** Frees the seats of the items that were not won. */
    @Override
    public void close() {
      seated.forEach(_ -> leave());
      seated.clear();
    }
  }
}

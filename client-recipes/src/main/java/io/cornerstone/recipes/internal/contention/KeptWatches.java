package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.QuickListener;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.internal.watch.WatchRetry;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shares watchers among the waiters of one process, and keeps them between two waits. Thread-safe.
 *
 * <p>Waiters with the same {@link Scope} share one watcher. It stays open for a moment after the
 * last of them has left, so a process that contends again and again creates no new ones.
 *
 * <p>A watcher starts at the current revision, for the reason that {@link KeyWatch} gives. It also
 * remembers its last events, and gives them to each new subscriber. {@link Update#after} tells from
 * which revision on the events are complete. Suppose that a waiter has read its queue at revision
 * 100. If {@code after} is 90, the events cover all that has happened since the read. If it is 105,
 * some may be missing, and the waiter has to read again.
 */
final class KeptWatches {
  /**
   * How long a watcher stays open without a subscriber. A process that contends less often than
   * this pays little for new watchers.
   */
  private static final Duration IDLE = Duration.ofMillis(250);

  /**
   * A watcher without subscribers ends after more than this many messages. By then they have cost
   * as much as a new watcher would.
   */
  private static final int UNUSED_MESSAGES_MAX = 4;

  /**
   * Bounds the watchers without subscribers, for a process that uses many names. At the limit, a
   * watcher ends with its last subscription.
   */
  private static final int IDLE_MAX = 64;

  /**
   * How many events a watcher remembers for later subscribers. They only have to cover the moment
   * between a read and the subscription. If they do not, that costs one more read.
   */
  private static final int RECENT_EVENTS_MAX = 16;

  /**
   * Bounds the memory for a subscriber that is slow to take its events. Older events are dropped,
   * and the subscriber sees the gap in {@link Update#after}.
   */
  private static final int UNTAKEN_EVENTS_MAX = 1_000;

  /**
   * Selects the events of a watcher. Deletions are always among them.
   *
   * @param session keeps the watchers of two sessions apart. A later session may live in a restored
   *     cluster, where old revisions mean nothing
   */
  record Scope(Session session, KeyRange range, boolean hasPuts, boolean hasPrevKvs) {}

  /**
   * What a subscriber has not taken yet.
   *
   * @param after no event of a later revision is left out; 0 until a server has accepted the
   *     watcher
   * @param end why no further events follow; never that the client was closed
   */
  record Update(long after, List<WatchEvent> events, @Nullable WatchEnd end) {}

  private final Environment environment;
  private final Object lock = new Object(); // Guards all state, also of the inner classes.
  private final Map<Scope, Kept> byScope = new HashMap<>();
  private final Set<Kept> idle = new HashSet<>();

  private KeptWatches(Environment environment) {
    this.environment = environment;
  }

  static KeptWatches of(Session session) {
    return SessionAccess.get()
        .attachment(
            session, KeptWatches.class, () -> new KeptWatches(Environment.of(session.client())));
  }

  /**
   * Subscribes to a scope. The subscription may have an update at once.
   *
   * @param onUpdate runs at most once until the next {@link Subscription#take}, possibly on the
   *     client loop, so it must only pass a task to another thread
   */
  Subscription subscribe(Scope scope, Runnable onUpdate) {
    Subscription added;
    boolean isNew;
    synchronized (lock) {
      isNew = !byScope.containsKey(scope);
      added = new Subscription(byScope.computeIfAbsent(scope, Kept::new), onUpdate);
      added.watch.subscriptions.add(added);
      idle.remove(added.watch);
    }
    if (isNew) {
      added.watch.start();
    }
    return added;
  }

  /** The interest of one waiter in a scope. */
  final class Subscription implements Registration {
    private final Kept watch;
    private final Runnable onUpdate;
    private final Backlog untaken = new Backlog(UNTAKEN_EVENTS_MAX);
    private boolean isNotified;

    private Subscription(Kept watch, Runnable onUpdate) {
      this.watch = watch;
      this.onUpdate = onUpdate;
      untaken.droppedUntil = watch.recent.droppedUntil;
      untaken.events.addAll(watch.recent.events);
    }

    Update take() {
      synchronized (lock) {
        isNotified = false;
        if (watch.startedAt == 0) {
          return new Update(0, List.of(), watch.end);
        }
        List<WatchEvent> events = List.copyOf(untaken.events);
        untaken.events.clear();
        return new Update(Math.max(watch.startedAt, untaken.droppedUntil), events, watch.end);
      }
    }

    @Override
    public void close() {
      leave(watch::becomeIdle);
    }

    /** Closes the subscription, and does not keep the watcher for a later one. */
    void discard() {
      leave(watch::remove);
    }

    private void leave(Runnable ifLast) {
      synchronized (lock) {
        if (watch.subscriptions.remove(this) && watch.subscriptions.isEmpty()) {
          ifLast.run();
        }
      }
      watch.closeIfRemoved();
    }
  }

  /** A bounded list of events, which drops the oldest when it is full. */
  private static final class Backlog {
    final Deque<WatchEvent> events = new ArrayDeque<>();
    final int sizeMax;
    long droppedUntil; // The revision of the last event that did not fit.

    Backlog(int sizeMax) {
      this.sizeMax = sizeMax;
    }

    void add(WatchBatch batch) {
      events.addAll(batch.events());
      while (events.size() > sizeMax) {
        droppedUntil = events.remove().modRevision();
      }
    }
  }

  /** One watcher with its subscriptions. */
  private final class Kept implements QuickListener {
    final Client client;
    final Scope scope;
    final Slot watcher = new Slot();
    final Set<Subscription> subscriptions = new LinkedHashSet<>();
    final Backlog recent = new Backlog(RECENT_EVENTS_MAX);

    /** The revision at which a server has accepted the watcher. It is 0 until then. */
    long startedAt;

    @Nullable WatchEnd end;
    volatile boolean isRemoved; // It gets no further subscriptions.
    long idleSinceNanos;
    int unusedMessages;
    boolean hasTimer;

    Kept(Scope scope) {
      this.client = scope.session().client();
      this.scope = scope;
    }

    void start() {
      Watch watch = client.watch().range(scope.range());
      watch = scope.hasPuts() ? watch : watch.withoutPuts();
      watch = scope.hasPrevKvs() ? watch.withPrevKv() : watch;
      Watcher started = watch.listen(this);
      watcher.put(started::close);
      var _ = started.created().thenAccept(revision -> update(() -> startedAt = revision));
    }

    @Override
    public void onEvents(WatchBatch batch) {
      update(() -> add(batch));
      if (isRemoved) {
        environment.execute(watcher::close); // The watcher may be a wrapper of the user.
      }
    }

    @Override
    public void onClosed(WatchEnd reason) {
      WatchRetry.report(client, reason, later -> update(() -> ended(later)));
    }

    private void ended(WatchEnd reason) {
      remove();
      end = reason instanceof WatchEnd.Closed ? null : reason; // The session ends with its client.
    }

    /** Makes a change under the lock, and then tells the subscribers. */
    void update(Runnable change) {
      List<Subscription> due;
      synchronized (lock) {
        change.run();
        due = subscriptions.stream().filter(one -> !one.isNotified).toList();
        due.forEach(one -> one.isNotified = true);
      }
      due.forEach(one -> one.onUpdate.run());
    }

    void add(WatchBatch batch) {
      recent.add(batch);
      subscriptions.forEach(one -> one.untaken.add(batch));
      if (subscriptions.isEmpty() && ++unusedMessages > UNUSED_MESSAGES_MAX) {
        remove();
      }
    }

    void becomeIdle() {
      unusedMessages = 0;
      idleSinceNanos = environment.nanos();
      if (isRemoved || idle.size() >= IDLE_MAX) {
        remove();
        return;
      }
      idle.add(this);
      if (!hasTimer) { // A running timer finds that time is left.
        hasTimer = true;
        environment.after(IDLE, this::removeIfIdle);
      }
    }

    private void removeIfIdle() {
      synchronized (lock) {
        Duration left = IDLE.minusNanos(environment.nanos() - idleSinceNanos);
        hasTimer = subscriptions.isEmpty() && left.compareTo(Duration.ZERO) > 0;
        if (hasTimer) {
          environment.after(left, this::removeIfIdle);
        } else if (subscriptions.isEmpty()) {
          remove();
        }
      }
      closeIfRemoved();
    }

    void remove() {
      isRemoved = true;
      byScope.remove(scope, this);
      idle.remove(this);
    }

    void closeIfRemoved() {
      if (isRemoved) {
        watcher.close();
      }
    }
  }
}

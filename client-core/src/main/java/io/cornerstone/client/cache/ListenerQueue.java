package io.cornerstone.client.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.client.internal.flow.Backlogs;
import io.cornerstone.internal.environment.ListenerCalls;
import io.cornerstone.internal.text.Log;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The pending calls to one listener. Calls are added while the cache holds its lock, which defines
 * their order, and delivered after it is released, so that no listener runs under the lock.
 *
 * <p>When too much waits, all of it becomes one {@link Difference}, which also takes what follows
 * until the listener is free again. The next notice does not count, so one large revision is no
 * reason for that.
 */
final class ListenerQueue<V> {
  static final int CHANGES_MAX = 10_000;

  private static final Log LOG = Log.of(Cache.class);

  private final CacheListener<V> listener;
  private final SerialTasks tasks;
  private final AtomicBoolean isDeliveryQueued = new AtomicBoolean();
  private final AtomicBoolean isWarningDue = new AtomicBoolean();

  @GuardedBy("this")
  private @Nullable CacheSnapshot<V> content;

  /** Empty while there is a difference. */
  @GuardedBy("this")
  private final Queue<Notice<V>> notices = new ArrayDeque<>();

  @GuardedBy("this")
  private @Nullable Difference<V> difference;

  @GuardedBy("this")
  private long waitingCount;

  @GuardedBy("this")
  private long waitingBytes;

  ListenerQueue(CacheListener<V> listener, Executor executor) {
    this.listener = listener;
    this.tasks = new SerialTasks(executor);
  }

  /** Adds the first call. */
  synchronized void addContent(CacheSnapshot<V> snapshot) {
    content = snapshot;
  }

  void addChanges(
      List<CacheChange<V>> changes, List<CacheContent.Undecodable> undecodable, long bytes) {
    if (!changes.isEmpty() || !undecodable.isEmpty()) {
      add(new Notice<>(changes, undecodable, null, bytes));
    }
  }

  void addState(CacheState state) {
    add(new Notice<>(List.of(), List.of(), state, 0));
  }

  private synchronized void add(Notice<V> notice) {
    if (isFull()) {
      Difference<V> merged = new Difference<>();
      while (!notices.isEmpty()) {
        merged.add(removeNotice());
      }
      difference = merged;
      isWarningDue.set(true);
    }
    if (difference != null) {
      difference.add(notice);
    } else {
      notices.add(notice);
      waitingCount += notice.count();
      waitingBytes += notice.bytes();
    }
  }

  private synchronized boolean isFull() {
    Notice<V> next = notices.peek();
    return next != null
        && (waitingCount - next.count() > CHANGES_MAX
            || waitingBytes - next.bytes() > Backlogs.BYTES_MAX);
  }

  private synchronized Notice<V> removeNotice() {
    Notice<V> notice = notices.remove();
    waitingCount -= notice.count();
    waitingBytes -= notice.bytes();
    return notice;
  }

  /** Delivers the pending calls on the executor. */
  void flush() {
    if (isWarningDue.getAndSet(false)) {
      LOG.warn(
          "a listener of a cache is far behind, and will get one difference instead of each change:"
              + " listener={}",
          listener.getClass().getName());
    }
    if (!isDeliveryQueued.getAndSet(true)) {
      tasks.execute(this::deliverAll);
    }
  }

  private void deliverAll() {
    isDeliveryQueued.set(false);
    for (Runnable delivery = next(); delivery != null; delivery = next()) {
      delivery.run();
    }
  }

  private synchronized @Nullable Runnable next() {
    CacheSnapshot<V> snapshot = content;
    if (snapshot != null) {
      content = null;
      return () -> call(() -> listener.onContent(snapshot));
    }
    Difference<V> merged = difference;
    if (merged != null) {
      difference = null;
      return () -> deliver(merged.toNotice());
    }
    if (notices.isEmpty()) {
      return null;
    }
    Notice<V> notice = removeNotice();
    return () -> deliver(notice);
  }

  private void deliver(Notice<V> notice) {
    if (!notice.changes().isEmpty()) {
      call(() -> listener.onChanges(notice.changes()));
    }
    for (CacheContent.Undecodable version : notice.undecodable()) {
      call(() -> listener.onUndecodable(version.key(), version.modRevision(), version.cause()));
    }
    CacheState state = notice.state();
    if (state != null) {
      call(() -> listener.onState(state));
    }
  }

  private static void call(Runnable call) {
    ListenerCalls.runLogged(LOG, "a listener of a cache", call);
  }
}

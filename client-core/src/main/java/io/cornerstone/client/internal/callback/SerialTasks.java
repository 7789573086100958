package io.cornerstone.client.internal.callback;

import io.cornerstone.internal.text.Log;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on another executor, one at a time and in order. Tasks that are added while another
 * one runs need no further call of that executor.
 *
 * <p>The tasks form a linked list of which only the last element is stored. Adding a task to the
 * empty list submits a run to the executor. The run follows the links and ends when it has removed
 * the last element. Each watcher has an instance, so an idle one is a single small object.
 */
public final class SerialTasks implements Executor {
  private static final Log LOG = Log.of(SerialTasks.class);
  private static final AtomicReferenceFieldUpdater<SerialTasks, @Nullable Link> LAST =
      AtomicReferenceFieldUpdater.newUpdater(SerialTasks.class, Link.class, "last");
  private static final Runnable NOTHING = () -> {};

  private final Executor delegate;
  private final int turnMax;

  @SuppressWarnings("UnusedVariable") // Accessed through the updater.
  private volatile @Nullable Link last; // Null exactly while no run is active or submitted.

  private static final class Link {
    Runnable task;
    volatile @Nullable Link next;

    Link(Runnable task) {
      this.task = task;
    }

    /** The executor refers to the first link until the run ends, so it must not keep any task. */
    void clear() {
      task = NOTHING;
      next = null;
    }
  }

  public SerialTasks(Executor delegate) {
    this(delegate, Integer.MAX_VALUE);
  }

  /**
   * Creates an instance that returns its thread to the executor from time to time, for executors
   * with other work.
   *
   * @param turnMax after how many tasks; the executor must not run tasks on the submitting thread
   */
  public SerialTasks(Executor delegate, int turnMax) {
    this.delegate = delegate;
    this.turnMax = turnMax;
  }

  @Override
  public void execute(Runnable task) {
    Link link = new Link(task);
    @Nullable Link before = LAST.getAndSet(this, link);
    if (before == null) {
      try {
        delegate.execute(() -> run(link));
      } catch (OutOfMemoryError e) {
        LAST.compareAndSet(this, link, null); // Later tasks would wait for this run for ever.
        throw e;
      }
    } else {
      before.next = link;
    }
  }

  private void run(Link first) {
    Link link = first;
    for (int done = 0; done < turnMax; done++) {
      runLogged(link.task);
      if (link.next == null && LAST.compareAndSet(this, link, null)) {
        return;
      }
      Link finished = link;
      link = next(finished);
      finished.clear();
    }
    Link rest = link;
    delegate.execute(() -> run(rest));
  }

  /** Waits for the next element, which another thread may have added but not linked yet. */
  private static Link next(Link link) {
    Link next = link.next;
    while (next == null) {
      Thread.onSpinWait();
      next = link.next;
    }
    return next;
  }

  /** Logs whatever a task throws. Kotlin and Lombok throw checked exceptions from any lambda. */
  public static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (Throwable e) {
      try {
        LOG.error("a task threw an exception; later tasks still run", e);
      } catch (Throwable again) {
        // The later tasks matter more than the line.
      }
    }
  }
}

package io.cornerstone.recipes.lock.internal.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.lock.internal.thread.ThreadHabits.Tracker;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ThreadHabitsTest {
  private final ThreadHabits habits = new ThreadHabits();

  private static void awaitCollection(Reference<?> reference) throws InterruptedException {
    while (!reference.refersTo(null)) {
      System.gc();
      Thread.sleep(10);
    }
  }

  private Reference<Thread> trackOnNewThread(List<Tracker> trackers) throws InterruptedException {
    Runnable acquireAndWait =
        () -> {
          Tracker tracker = habits.track();
          var _ = tracker.beginNestedWait();
          trackers.add(tracker);
        };
    Thread thread = new Thread(acquireAndWait);
    thread.start();
    thread.join();
    return new WeakReference<>(thread);
  }

  @Test
  @Timeout(60)
  void keepsNoThreadThatHasEnded() throws InterruptedException {
    List<Tracker> trackers = new ArrayList<>();
    awaitCollection(trackOnNewThread(trackers));

    trackers.get(0).onRelease();

    assertThat(trackers.get(0).isNoted()).isFalse();
  }

  @Test
  @Timeout(60)
  void keepsNoTrackerOfALiveThread() throws InterruptedException {
    awaitCollection(new WeakReference<>(habits.track()));

    assertThat(habits.track().isNoted()).isTrue();
  }
}

package io.cornerstone.internal.environment;

import io.cornerstone.internal.text.Log;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Warns once when a blocking call waits on a thread of Reactor that must not block. Thread-safe.
 */
final class EventLoopWarning {
  private static final Log LOG = Log.of(EventLoopWarning.class);

  /** Reactor marks the event loops of WebFlux, and the threads of its parallel schedulers. */
  private static final String MARKER = "reactor.core.scheduler.NonBlocking";

  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** Reports that the calling thread is about to wait. */
  void noteWait() {
    Thread thread = Thread.currentThread();
    if (isMarked(thread.getClass()) && hasWarned.compareAndSet(false, true)) {
      LOG.warn(
          "a blocking call waits for the cluster on the event loop {}, which stalls unrelated"
              + " requests; move it to Schedulers.boundedElastic(), return a Mono from the method"
              + " with @UnderLock, or use async(). This is logged once.",
          thread.getName(),
          new Throwable("the stack of the call"));
    }
  }

  private static boolean isMarked(Class<?> type) {
    for (Class<?> each = type; each != null && each != Thread.class; each = each.getSuperclass()) {
      for (Class<?> implemented : each.getInterfaces()) {
        if (implemented.getName().equals(MARKER)) {
          return true;
        }
      }
    }
    return false;
  }
}

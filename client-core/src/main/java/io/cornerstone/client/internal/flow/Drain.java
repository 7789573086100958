package io.cornerstone.client.internal.flow;

import io.cornerstone.internal.text.Log;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs a step on one thread at a time. A call while the step runs does not wait: it makes the
 * running thread repeat the step.
 */
public final class Drain implements Runnable {
  private static final Log LOG = Log.of(Drain.class);

  private final Runnable step;
  private final Consumer<Throwable> onThrow;
  private final AtomicInteger wanted = new AtomicInteger();

  /**
   * Creates a drain. If a step throws, the exception is logged and passed to {@code onThrow}, and
   * no further step runs.
   */
  public Drain(Runnable step, Consumer<Throwable> onThrow) {
    this.step = step;
    this.onThrow = onThrow;
  }

  @Override
  public void run() {
    if (wanted.getAndIncrement() != 0) {
      return;
    }
    int seen = 1;
    do {
      try {
        step.run();
      } catch (Throwable e) {
        LOG.error("a subscriber threw an exception; its subscription is cancelled", e);
        onThrow.accept(e);
        return;
      }
      seen = wanted.addAndGet(-seen);
    } while (seen != 0);
  }
}

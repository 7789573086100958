package io.cornerstone.client.internal.flow;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a step on one thread at a time. A call while the step runs does not wait: it makes the
 * running thread repeat the step.
 */
public final class Drain implements Runnable {
  private final Runnable step;
  private final Runnable onThrow;
  private final AtomicInteger wanted = new AtomicInteger();

  /**
   * Creates a drain. If a step throws, {@code onThrow} runs, the exception is rethrown, and no
   * further step runs.
   */
  public Drain(Runnable step, Runnable onThrow) {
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
        onThrow.run();
        throw e;
      }
      seen = wanted.addAndGet(-seen);
    } while (seen != 0);
  }
}

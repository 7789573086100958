package io.cornerstone.recipes.internal.work;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Offers the handlers of one worker to its executor. Thread-safe.
 *
 * <p>With a prefetch, the next item is ready when a handler ends, but the thread of that handler is
 * not back in its pool yet. A pool without a queue then rejects the item. No executor says when its
 * thread is free, so the offer is repeated until a second after the end of that handler.
 */
final class HandlerOffers {
  /** A thread is expected back in its pool within this time after the end of its handler. */
  private static final Duration RETURN_TIME = Duration.ofSeconds(1);

  private static final Duration PAUSE_FIRST = Duration.ofMillis(1);

  /** A close does not end a pause, so it can wait for about this time. */
  private static final Duration PAUSE_MAX = Duration.ofMillis(20);

  private final Environment environment;
  private final BooleanSupplier mayRepeat;

  /** When the thread of the last handler is back at the latest. */
  private volatile long returnNanos;

  /**
   * @param mayRepeat is false without a prefetch, and after the close of the worker
   */
  HandlerOffers(Environment environment, BooleanSupplier mayRepeat) {
    this.environment = environment;
    this.mayRepeat = mayRepeat;
    this.returnNanos = environment.nanos();
  }

  /** The thread of a handler calls this before the worker learns of the end. */
  void onHandlerEnded() {
    returnNanos = environment.nanos() + RETURN_TIME.toNanos();
  }

  /**
   * @param timeout is that of the item. It limits the repetitions too
   * @param onFailure gets the last exception of the executor, if the handler gets no thread
   */
  void offer(
      Executor executor,
      Runnable handler,
      Optional<Duration> timeout,
      Consumer<Throwable> onFailure) {
    long now = environment.nanos();
    Duration left = Duration.ofNanos(returnNanos - now);
    Duration limit = timeout.filter(own -> own.compareTo(left) < 0).orElse(left);
    new Offer(executor, handler, now + limit.toNanos(), onFailure).run();
  }

  /** The offers of one handler. Handlers that end later do not move its deadline. */
  private final class Offer {
    private final Executor executor;
    private final Runnable handler;
    private final long untilNanos;
    private final Consumer<Throwable> onFailure;
    private final Backoff pauses = new Backoff(environment, PAUSE_FIRST, PAUSE_MAX);

    Offer(Executor executor, Runnable handler, long untilNanos, Consumer<Throwable> onFailure) {
      this.executor = executor;
      this.handler = handler;
      this.untilNanos = untilNanos;
      this.onFailure = onFailure;
    }

    void run() {
      try {
        executor.execute(handler);
      } catch (RejectedExecutionException full) {
        continueOrFail(
            full, () -> environment.after(pause(), () -> continueOrFail(full, this::run)));
      } catch (Throwable noThread) {
        onFailure.accept(noThread);
      }
    }

    private Duration pause() {
      long left = Math.max(0, untilNanos - environment.nanos());
      return Duration.ofNanos(Math.min(pauses.next().toNanos(), left));
    }

    private void continueOrFail(RejectedExecutionException rejection, Runnable next) {
      if (mayRepeat.getAsBoolean() && untilNanos - environment.nanos() > 0) {
        next.run();
      } else {
        onFailure.accept(rejection);
      }
    }
  }
}

package io.cornerstone.testkit.history;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records operations of concurrent processes, and checks whether a model can explain their results.
 *
 * <pre>{@code
 * History<Invocation> history = new History<>(Registers.MODEL);
 * // In any number of threads:
 * history.run("anna", Registers.write("x", 1), () -> service.set(1));
 * history.call("bert", Registers.read("x"), () -> service.get());
 * // After the test:
 * history.check();
 * }</pre>
 *
 * <p>An operation that throws an exception has an unknown outcome: it may have taken effect, or may
 * still do so later. This is always correct. If exceptions of some kinds prove that an operation
 * had no effect, pass them to the constructor, so that the check is stricter and faster.
 *
 * <p>Thread-safe. An operation takes about 100 bytes, plus its arguments and its result.
 *
 * @param <I> the type of the operations
 */
public final class History<I> {
  private static final Duration LIMIT_DEFAULT = Duration.ofSeconds(10);

  private final Model<?, I> model;
  private final Predicate<? super Throwable> hadNoEffect;
  private final LongSupplier clock;
  private final long start;
  private final Queue<Running<I>> recorded = new ConcurrentLinkedQueue<>();
  private final Set<Timeline.Source> sources = new CopyOnWriteArraySet<>();

  /** Code that returns a result. */
  @FunctionalInterface
  public interface Code<T extends @Nullable Object, E extends Exception> {
    /** Runs the operation. */
    T run() throws E;
  }

  /** Code without a result. */
  @FunctionalInterface
  public interface VoidCode<E extends Exception> {
    /** Runs the operation. */
    void run() throws E;
  }

  /** An operation that has begun. Until it ends, its outcome is unknown. */
  public static final class Running<I> {
    private final History<I> history;
    private final String process;
    private final I operation;
    private final long begin;
    private long end;
    private volatile @Nullable Outcome outcome; // Written after the end.

    private Running(History<I> history, String process, I operation) {
      this.history = history;
      this.process = requireNonNull(process, "process");
      this.operation = requireNonNull(operation, "operation");
      this.begin = history.elapsedNanos();
    }

    /** The operation has returned a result, possibly null. */
    public void returned(@Nullable Object result) {
      end(Outcome.returned(result));
    }

    /** The operation has taken effect; its result says nothing. */
    public void done() {
      end(Outcome.DONE);
    }

    /** The operation has had no effect, and never will. */
    public void failed() {
      end(Outcome.FAILED);
    }

    private void threw(Throwable failure) {
      Throwable cause = unwrapped(failure);
      // A cancelled operation may still run.
      if (!(cause instanceof CancellationException) && history.hadNoEffect.test(cause)) {
        failed();
      }
    }

    private void end(Outcome outcome) {
      this.end = history.elapsedNanos();
      this.outcome = outcome;
    }

    private Call<I> call(long now) {
      Outcome known = outcome;
      return known == null || end > now
          ? new Call<>(process, operation, begin, Long.MAX_VALUE, Outcome.UNKNOWN)
          : new Call<>(process, operation, begin, end, known);
    }
  }

  /** Creates an empty history. The outcome of an operation that throws is unknown. */
  public History(Model<?, I> model) {
    this(model, failure -> false);
  }

  /**
   * Creates an empty history.
   *
   * @param hadNoEffect whether an exception proves that its operation had no effect and never will
   */
  public History(Model<?, I> model, Predicate<? super Throwable> hadNoEffect) {
    this(model, hadNoEffect, System::nanoTime);
  }

  /**
   * Creates an empty history with another clock.
   *
   * @param hadNoEffect whether an exception proves that its operation had no effect and never will
   * @param clock returns nanoseconds, which must increase with each call
   */
  public History(Model<?, I> model, Predicate<? super Throwable> hadNoEffect, LongSupplier clock) {
    this.model = requireNonNull(model, "model");
    this.hadNoEffect = requireNonNull(hadNoEffect, "hadNoEffect");
    this.clock = requireNonNull(clock, "clock");
    this.start = clock.getAsLong();
  }

  /**
   * Runs an operation and records its result.
   *
   * @param process the name of the client or thread that runs it: a lane of the timeline
   */
  public <T extends @Nullable Object, E extends Exception> T call(
      String process, I operation, Code<T, E> code) throws E {
    Running<I> running = begin(process, operation);
    try {
      T result = code.run();
      running.returned(result);
      return result;
    } catch (Throwable e) {
      running.threw(e);
      throw e;
    }
  }

  /** Runs an operation whose result says nothing, and records that it took effect. */
  public <E extends Exception> void run(String process, I operation, VoidCode<E> code) throws E {
    Running<I> running = begin(process, operation);
    try {
      code.run();
      running.done();
    } catch (Throwable e) {
      running.threw(e);
      throw e;
    }
  }

  /**
   * Starts an operation and records its result when it completes. Use the returned future instead
   * of the original one: it completes after the end is recorded. Cancelling it cancels the original
   * one.
   */
  public <T extends @Nullable Object> CompletableFuture<T> callAsync(
      String process, I operation, Supplier<? extends CompletableFuture<T>> code) {
    return follow(begin(process, operation), code, Running::returned);
  }

  /** Like {@link #callAsync}, for an operation whose result says nothing. */
  public <T extends @Nullable Object> CompletableFuture<T> runAsync(
      String process, I operation, Supplier<? extends CompletableFuture<T>> code) {
    return follow(begin(process, operation), code, (running, result) -> running.done());
  }

  private static <I, T extends @Nullable Object> CompletableFuture<T> follow(
      Running<I> running,
      Supplier<? extends CompletableFuture<T>> code,
      BiConsumer<Running<I>, T> onSuccess) {
    CompletableFuture<T> original;
    try {
      original = code.get();
    } catch (RuntimeException | Error e) {
      running.threw(e);
      throw e;
    }
    CompletableFuture<T> recorded = original.newIncompleteFuture();
    original.whenComplete((result, failure) -> {
      if (failure == null) {
        onSuccess.accept(running, result);
        recorded.complete(result);
      } else {
        try {
          running.threw(failure);
        } finally { // Also if the predicate of the history throws.
          recorded.completeExceptionally(unwrapped(failure));
        }
      }
    });
    recorded.whenComplete((result, failure) -> {
      if (failure != null) {
        original.cancel(false); // Has no effect if the original one has failed.
      }
    });
    return recorded;
  }

  private static Throwable unwrapped(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }

  /**
   * Records the begin of an operation, for code that the other methods do not fit. If it is never
   * ended, it may take effect at any later time: this also describes events that may happen, such
   * as the expiry of a session.
   */
  public Running<I> begin(String process, I operation) {
    Running<I> running = new Running<>(this, process, operation);
    recorded.add(running);
    return running;
  }

  /**
   * The operations so far, in the order of their begins. Times count from {@link #elapsedNanos}.
   */
  public List<Call<I>> calls() {
    return calls(elapsedNanos());
  }

  /**
   * The operations as they were at a moment. The result of one that ended later may show the effect
   * of another that is not in the list yet.
   */
  List<Call<I>> calls(long now) {
    return recorded.stream().map(running -> running.call(now)).toList();
  }

  /** The time since the history was created. */
  public long elapsedNanos() {
    return clock.getAsLong() - start;
  }

  /**
   * Checks the operations so far, for at most ten seconds.
   *
   * @throws AssertionError if their results cannot be explained, with the smallest part that
   *     contradicts itself; or if there is no answer in time
   */
  public void check() {
    verdict(LIMIT_DEFAULT).orThrow();
  }

  /**
   * Checks the operations so far.
   *
   * @param limit the time after which to give up
   */
  public Verdict verdict(Duration limit) {
    Verdict verdict = Linearizability.check(model, calls(), limit);
    return verdict instanceof Verdict.Unexplained unexplained
        ? new Verdict.Unexplained(unexplained.timeline().with(surroundings()))
        : verdict;
  }

  /**
   * Shows further events in the timeline, for instance the faults of a cluster: {@code
   * history.show(cluster.faults())}.
   */
  public void show(Timeline.Source source) {
    sources.add(requireNonNull(source, "source"));
  }

  /** The events of all sources since the history was created. */
  public List<Timeline.Bar> surroundings() {
    return sources.stream()
        .flatMap(source -> source.bars().stream())
        .filter(bar -> !bar.hasEnd() || bar.end() - start >= 0)
        .map(bar ->
            new Timeline.Bar(
                bar.lane(),
                bar.text(),
                Math.max(0, bar.begin() - start),
                bar.hasEnd() ? bar.end() - start : Long.MAX_VALUE,
                bar.mark()))
        .toList();
  }
}

package io.cornerstone.recipes.coordinator.internal;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners.Immediate;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A service or a configuration in memory, with its listeners. When the cluster refuses the
 * asynchronous recipe, this object keeps the last value and opens the recipe again. Until it has
 * read a valid value itself, it shows the latest one of the copies that it {@linkplain #fallBackOn
 * falls back on}.
 *
 * @param <V> the asynchronous recipe
 * @param <T> its value
 */
public final class LiveCopy<V, T> implements Registration {
  private static final Logger LOG = LoggerFactory.getLogger(LiveCopy.class);

  /** While a copy is read again, its callers wait this long for it, and then use the old one. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final Client client;
  private final String subject;
  private final Source<V, T> source;
  private final SerialExecutor steps;
  private final Refusals refusals;
  private final Deadline patience;
  private final ChangeListeners<T> changes;
  private final ChangeListeners<T> readings; // Also gets a value that equals the previous one.
  private final Slot attempt = new Slot(); // The newest recipe, or the pause before the next one.
  private final CompletableFuture<Void> answered = new ParkingFuture<>();
  private final CompletableFuture<Void> read = new ParkingFuture<>();

  private volatile V recipe; // The last one that was read, or else the first.
  private volatile boolean isClosed;
  private volatile @Nullable Reading<V, T> last; // Of this copy, or else of an earlier one.
  private @Nullable T value; // What the listeners got last. Only steps use it.

  @GuardedBy("this")
  private boolean hasOwnReading;

  /** A valid value, the recipe that has read it, and when. */
  record Reading<V, T>(V recipe, T value, long nanos) {}

  /** The operations of one kind of recipe. None of them blocks. */
  public interface Source<V, T> {
    V open();

    /** Completes when the recipe has read its keys; fails if the cluster refuses that. */
    CompletableFuture<?> ready(V recipe);

    /** Completes before the recipe reports anything but a stand-in for an invalid value. */
    CompletableFuture<?> valid(V recipe);

    /** Fails when the recipe gives up. */
    CompletableFuture<?> ended(V recipe);

    /** The value that callers get now, also before the recipe is ready. */
    T get(V recipe);

    /** Whether the first value that was read counts as a change. */
    boolean isChange(T first);

    Registration listen(V recipe, Consumer<T> listener);

    void close(V recipe);
  }

  private LiveCopy(Client client, String subject, Source<V, T> source) {
    this.client = client;
    this.subject = subject;
    this.source = source;
    this.steps = new SerialExecutor(Environment.of(client));
    this.refusals = new Refusals(client, subject);
    this.patience = Deadline.after(PATIENCE, client);
    this.changes = newListeners();
    this.readings = newListeners();
    this.recipe = source.open();
  }

  static <V, T> LiveCopy<V, T> open(Client client, String subject, Source<V, T> source) {
    LiveCopy<V, T> copy = new LiveCopy<>(client, subject, source);
    copy.new Opening(copy.recipe).start();
    return copy;
  }

  private ChangeListeners<T> newListeners() {
    return new ChangeListeners<>(client.callbackExecutor(), LOG, subject);
  }

  V recipe() {
    return recipe;
  }

  /** The recipe with the value to show to an object that has an earlier reading. */
  V shown(@Nullable Reading<V, T> earlier) {
    Reading<V, T> reading = latest(earlier);
    return reading != null ? reading.recipe() : recipe;
  }

  synchronized boolean hasOwnReading() {
    return hasOwnReading;
  }

  @Nullable Reading<V, T> last() {
    return last;
  }

  /** The reading of another copy, unless this one has its own or a later one. */
  synchronized @Nullable Reading<V, T> latest(@Nullable Reading<V, T> other) {
    return other == null || hasOwnReading || (last != null && other.nanos() - last.nanos() <= 0)
        ? last
        : other;
  }

  /** Takes the {@link #latest} reading. Only for a copy that no object shows yet. */
  void fallBackOn(@Nullable Reading<V, T> other) {
    synchronized (this) {
      last = latest(other);
    }
    if (other != null) {
      steps.execute(() -> value = requireNonNull(last).value());
    }
  }

  private synchronized void takeOwn(Reading<V, T> reading) {
    hasOwnReading = true;
    last = reading;
  }

  /** Completes with the first answer of the cluster; fails if that is a refusal. */
  CompletableFuture<Void> answered() {
    return answered;
  }

  /** Completes when the keys were read, also after refusals. Never fails. */
  CompletableFuture<Void> read() {
    return read;
  }

  /** Waits for the first answer, until this copy is a second old. */
  void awaitAnswer() {
    if (!answered.isDone() && Environment.of(client).mayBlock()) {
      patience.awaitUninterruptibly(answered);
    }
  }

  /** Reports each later change of what is {@linkplain #shown shown}. */
  synchronized Registration onChange(
      @Nullable Reading<V, T> earlier, Consumer<? super T> listener) {
    if (earlier == null || latest(earlier) == last) {
      return changes.add(listener);
    }
    ChangeListeners<T> calls = newListeners();
    Registration calling = calls.add(listener);
    Registration relaying = readings.add(new Distinct<>(calls, earlier.value()));
    return () -> {
      relaying.close();
      calling.close();
    };
  }

  /**
   * Reports the current value, and then each other one.
   *
   * @param unread the current value if the keys have not been read yet
   */
  Registration follow(@Nullable Reading<V, T> earlier, T unread, Consumer<? super T> listener) {
    ChangeListeners<T> calls = newListeners();
    Registration calling = calls.add(listener);
    Slot relaying = new Slot();
    steps.execute(
        () -> {
          Distinct<T> relay = new Distinct<>(calls, null);
          Reading<V, T> reading = latest(earlier);
          relay.accept(reading != null ? reading.value() : unread);
          relaying.put(readings.add(relay));
        });
    return () -> {
      relaying.close();
      calling.close();
    };
  }

  @Override
  public void close() {
    isClosed = true;
    attempt.close();
    changes.close();
    readings.close();
    answered.cancel(false);
  }

  private void report(T next) {
    boolean isChange = value == null ? source.isChange(next) : !next.equals(value);
    value = next;
    if (isChange) {
      changes.report(next);
    }
    readings.report(next);
  }

  /** Passes on each value that differs from the previous one. */
  private static final class Distinct<T> implements Immediate<T> {
    private final ChangeListeners<T> calls;
    private @Nullable T last;

    Distinct(ChangeListeners<T> calls, @Nullable T last) {
      this.calls = calls;
      this.last = last;
    }

    @Override
    public void accept(T next) {
      if (!next.equals(last)) {
        last = next;
        calls.report(next);
      }
    }
  }

  /** One recipe, from its start until the cluster refuses it. */
  private final class Opening {
    private final V opened;
    private boolean hasValue;

    Opening(V opened) {
      this.opened = opened;
    }

    void start() {
      attempt.put(() -> source.close(opened));
      CompletableFuture<?> valid = source.valid(opened);
      Immediate<T> listener =
          next -> {
            if (valid.isDone()) {
              steps.execute(() -> changed(next));
            }
          };
      Registration unused = source.listen(opened, listener); // It ends with the recipe.
      // The value is taken outside of a step, because that can run the user's codec.
      steps.whenDone(
          source.ready(opened).thenApply(ready -> takeFirst(valid)), this::ready, this::refused);
    }

    /** Returns what the recipe shows now, and passes on its first valid value when there is one. */
    private T takeFirst(CompletableFuture<?> valid) {
      steps.whenDone(valid.thenApply(any -> source.get(opened)), this::first, this::refused);
      return source.get(opened);
    }

    private void changed(T next) {
      hasValue = true;
      recipe = opened;
      takeOwn(new Reading<>(opened, next, Environment.of(client).nanos()));
      report(next);
    }

    /** The recipe does not report an empty service, or what it has read before the listener. */
    private void first(T first) {
      if (!hasValue) {
        changed(first);
      }
    }

    private void ready(T shown) {
      recipe = opened;
      if (value == null && last == null) { // The stored value is invalid, and none came before.
        value = shown;
        changes.report(shown);
      }
      steps.deliver(
          () -> {
            read.complete(null);
            answered.complete(null);
          });
      steps.whenDone(source.ended(opened), closed -> {}, this::refused);
    }

    private void refused(Throwable refusal) {
      steps.deliver(() -> answered.completeExceptionally(refusal));
      if (!isClosed && !Failures.isClientClosed(refusal)) {
        attempt.put(refusals.retry(refusal.getMessage(), () -> new Opening(source.open()).start()));
      }
    }
  }
}

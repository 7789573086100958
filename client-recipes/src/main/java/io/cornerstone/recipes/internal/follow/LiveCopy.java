package io.cornerstone.recipes.internal.follow;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners.Backlog;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners.Immediate;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A service or a configuration in memory, with its listeners. An asynchronous recipe follows the
 * keys, and this class keeps a value available while that recipe cannot:
 *
 * <ul>
 *   <li>When the cluster refuses the recipe, this object keeps the last value, and opens the recipe
 *       again after a pause. The listeners stay, and are called only for values that differ.
 *   <li>When a name is looked up again, the new copy shows the value of the earlier one until it
 *       has read the keys itself. So a lookup during an outage still has a value.
 * </ul>
 *
 * @param <V> the asynchronous recipe
 * @param <T> its value
 */
public final class LiveCopy<V, T> implements Registration {
  private static final Log LOG = Log.of(LiveCopy.class);

  /**
   * While a copy is read again, its callers wait this long for it, and then use the old one. A
   * longer time would return an old value less often, and block callers longer in an outage.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final Client client;
  private final String subject;
  private final Source<V, T> source;
  private final SerialExecutor steps;
  private final Refusals refusals;
  private final Deadline patience;
  private final ChangeListeners<T> changes;

  /**
   * Gets each value that is read, whereas {@link #changes} gets only those that differ from the
   * last.
   */
  private final ChangeListeners<T> readings;

  /** Holds the newest recipe, or the pause before the next one. */
  private final Slot attempt = new Slot();

  private final CompletableFuture<Void> answered = new ParkingFuture<>();
  private final CompletableFuture<Void> read = new ParkingFuture<>();

  /** The last recipe that has read its keys. Until one has, it is the first that was opened. */
  private volatile V recipe;

  private volatile boolean isClosed;

  /**
   * The same as {@link #recipe}, except that it can be the earlier copy's until the keys are read.
   */
  private volatile V shown;

  /** The last value. It is null until this or an earlier copy has read its keys. */
  private volatile @Nullable T value;

  /** The operations of one kind of recipe. None of them blocks. */
  public interface Source<V, T> {
    /**
     * @param earlier has the value that stands in if the first one that is read is invalid
     */
    V open(@Nullable V earlier);

    /** Completes when the recipe has read its keys; fails if the cluster refuses that. */
    CompletableFuture<?> ready(V recipe);

    /** Throws if the recipe has read a value that a new lookup must not start with. */
    default void requireValid(V recipe) {}

    /** Fails when the recipe gives up. */
    CompletableFuture<?> ended(V recipe);

    /** The value that callers get now, also before the recipe is ready. */
    T get(V recipe);

    /** Whether the first value that was read counts as a change. */
    boolean isChange(T first);

    default Backlog backlog() {
      return Backlog.EACH;
    }

    Registration listen(V recipe, Consumer<T> listener);

    void close(V recipe);
  }

  private LiveCopy(Client client, String subject, Source<V, T> source, @Nullable V earlier) {
    this.client = client;
    this.subject = subject;
    this.source = source;
    this.steps = new SerialExecutor(Environment.of(client));
    this.refusals = new Refusals(client, subject);
    this.patience = Deadline.after(PATIENCE, client);
    this.changes = newListeners();
    this.readings = newListeners();
    this.recipe = source.open(earlier);
    this.shown = recipe;
  }

  /**
   * @param earlier the open copy of an earlier lookup, whose value this one shows at first
   */
  static <V, T> LiveCopy<V, T> open(
      Client client, String subject, Source<V, T> source, @Nullable LiveCopy<V, T> earlier) {
    T last = earlier == null ? null : earlier.value;
    V shown = earlier == null ? null : earlier.shown;
    LiveCopy<V, T> copy = new LiveCopy<>(client, subject, source, shown);
    if (shown != null && last != null) {
      copy.value = last;
      copy.shown = shown;
    }
    return copy.started();
  }

  /**
   * Opens the successor of a closed copy. Other objects may share it and know a later value, so it
   * uses the last value of this copy only in place of an invalid one.
   */
  LiveCopy<V, T> reopen() {
    return new LiveCopy<>(client, subject, source, shown).started();
  }

  private LiveCopy<V, T> started() {
    new Opening(recipe).start();
    return this;
  }

  private ChangeListeners<T> newListeners() {
    return new ChangeListeners<>(client.callbackExecutor(), LOG, subject, source.backlog());
  }

  V recipe() {
    return recipe;
  }

  /** The recipe whose value callers get. It may be closed. */
  V shown() {
    return shown;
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

  /** Reports each later change. */
  Registration onChange(Consumer<? super T> listener) {
    return changes.add(listener);
  }

  /**
   * Reports the current value, and then each other one.
   *
   * @param unread the current value if the keys have not been read yet
   */
  Registration follow(T unread, Consumer<? super T> listener) {
    ChangeListeners<T> calls = newListeners();
    Registration calling = calls.add(listener);
    Slot relaying = new Slot();
    steps.execute(() -> {
      Distinct<T> relay = new Distinct<>(calls);
      relay.accept(value != null ? value : unread);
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

    Distinct(ChangeListeners<T> calls) {
      this.calls = calls;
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
      Immediate<T> listener = next -> steps.execute(() -> changed(next));
      Registration _ = source.listen(opened, listener); // It ends with the recipe.
      // The value is taken outside of a step, because that can run the user's codec.
      steps.whenDone(
          source.ready(opened).thenApply(ready -> source.get(opened)), this::ready, this::refused);
    }

    private void changed(T next) {
      hasValue = true;
      recipe = opened;
      shown = opened;
      report(next);
    }

    /**
     * Runs when the recipe has read its keys. It reports the first value if the listener has had
     * none, since the recipe reports neither an empty service nor what it has read before the
     * listener was added.
     */
    private void ready(T first) {
      if (!hasValue) {
        changed(first);
      }
      steps.deliver(() -> {
        read.complete(null);
        answered.complete(null);
      });
      steps.whenDone(source.ended(opened), closed -> {}, this::refused);
    }

    private void refused(Throwable refusal) {
      steps.deliver(() -> answered.completeExceptionally(refusal));
      if (!isClosed && !Failures.isClientClosed(refusal)) {
        attempt.put(
            refusals.retry(refusal.getMessage(), () -> new Opening(source.open(opened)).start()));
      }
    }
  }
}

package io.cornerstone.recipes.internal.context;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says that some work of a thread was told to stop. Unlike the interrupt that comes with it, the
 * work cannot clear it. Signals nest as work does, and each also stops the work inside its own.
 */
public final class StopSignal {
  private static final Logger LOG = LoggerFactory.getLogger(StopSignal.class);

  private final Environment environment;
  private volatile boolean isRaised;
  private volatile boolean hasStartedAction;

  /** Of this work and of the work inside it. */
  @GuardedBy("this")
  private final Set<Listener> listeners = new LinkedHashSet<>();

  public StopSignal(Environment environment) {
    this.environment = environment;
  }

  /**
   * Applies to the calling thread until it closes the result, which also ends the listeners. Does
   * nothing if it applies already, as under a lock that is entered again.
   */
  public Registration enter() {
    if (ofThisThread().contains(this)) {
      return () -> {};
    }
    Registration applied = WorkContext.current().with(this).enter();
    return () -> {
      end();
      applied.close();
    };
  }

  /** Ends the listeners. */
  public void end() {
    snapshot().forEach(Listener::close);
  }

  /** Tells the work to stop. The user's actions start first, because one of ours may interrupt. */
  public void raise() {
    isRaised = true;
    List<Listener> all = snapshot();
    all.stream().filter(Listener::isOfUser).forEach(Listener::fire);
    all.forEach(Listener::fire);
  }

  /** Completes when the user's actions that any signal has started for this work have returned. */
  CompletableFuture<Void> actionsEnded() {
    return CompletableFuture.allOf(
        snapshot().stream()
            .filter(listener -> listener.isOver.get())
            .map(listener -> listener.ended)
            .filter(Objects::nonNull)
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Whether a stop has started an action that this work has given to {@code CurrentWork}. */
  public boolean hasStartedAction() {
    return hasStartedAction;
  }

  public boolean isRaised() {
    return isRaised;
  }

  /** The signal of the innermost work, which the calling thread must be in. */
  public static StopSignal innermost() {
    return requireNonNull(WorkContext.current().innermost(StopSignal.class));
  }

  /** Whether any work of the calling thread was told to stop. */
  public static boolean isRaisedHere() {
    return countRaisedHere() > 0;
  }

  /** It grows when further work of the calling thread is told to stop. */
  public static long countRaisedHere() {
    return ofThisThread().stream().filter(StopSignal::isRaised).count();
  }

  /** Runs a short action once, on any thread, when the work of the calling thread is stopped. */
  @CanIgnoreReturnValue
  public static Registration onStop(Runnable action) {
    return listen(new Listener(ofThisThread(), action, null));
  }

  private static Registration listen(Listener listener) {
    listener.signals.forEach(signal -> signal.add(listener));
    if (isRaisedHere()) {
      listener.fire();
    }
    return listener;
  }

  /** As {@link #onStop}, for code of the user, which may block and throw. */
  public static Registration closeOnStop(AutoCloseable resource) {
    StopSignal innermost = WorkContext.current().innermost(StopSignal.class);
    if (innermost == null) {
      return () -> {};
    }
    String name = Thread.currentThread().getName() + "-stop";
    var threads = innermost.environment.threads(name); // Here, for the context class loader.
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Runnable start = () -> threads.execute(() -> close(resource, ended));
    return listen(new Listener(ofThisThread(), start, ended));
  }

  private static void close(AutoCloseable resource, CompletableFuture<Void> ended) {
    try {
      resource.close();
    } catch (Exception e) {
      LOG.warn("a resource of work that has to stop could not be closed", e);
    } finally {
      ended.complete(null);
    }
  }

  private static List<StopSignal> ofThisThread() {
    return WorkContext.current().all(StopSignal.class);
  }

  private synchronized void add(Listener listener) {
    listeners.add(listener);
  }

  private synchronized void remove(Listener listener) {
    listeners.remove(listener);
  }

  private synchronized List<Listener> snapshot() {
    return List.copyOf(listeners);
  }

  private static final class Listener implements Registration {
    private final List<StopSignal> signals;
    private final Runnable action;
    private final AtomicBoolean isOver = new AtomicBoolean();

    /** Completes when the user's action has returned. It is null for an action of ours. */
    private final @Nullable CompletableFuture<Void> ended;

    Listener(List<StopSignal> signals, Runnable action, @Nullable CompletableFuture<Void> ended) {
      this.ended = ended;
      this.signals = signals;
      this.action = action;
    }

    boolean isOfUser() {
      return ended != null;
    }

    void fire() {
      if (isOver.compareAndSet(false, true)) {
        if (isOfUser()) {
          signals.forEach(signal -> signal.hasStartedAction = true);
        }
        action.run();
      }
    }

    @Override
    public void close() {
      isOver.set(true);
      signals.forEach(signal -> signal.remove(this));
    }
  }
}

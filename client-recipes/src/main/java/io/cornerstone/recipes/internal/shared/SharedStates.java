package io.cornerstone.recipes.internal.shared;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the state that recipe objects need only while they are in use, such as watchers, the key of
 * a producer, or requests that callers share. Thread-safe.
 *
 * <p>Each recipe object has a {@link Handle}, and handles with the same key share one state. The
 * state is closed after an idle time, and opened again at the next use. So an object needs no
 * close, and a name that is no longer used takes no memory.
 *
 * <p>For example, a state that is used once is closed 10 s later. If the same object uses it again
 * after a minute, it is opened again, and then stays for 10 idle minutes.
 *
 * <p>A limited number of {@linkplain Handle#adopt adopted} states stay open even when they are
 * idle. These are copies of services and configurations, which must be current at their next use.
 */
public final class SharedStates {
  /**
   * The idle time of a state at first. A longer time would reopen fewer states, and keep more
   * memory and watchers for names that are used only once.
   */
  private static final Duration IDLE = Duration.ofSeconds(10);

  /**
   * The idle time of a state that an object has opened again. The application evidently keeps that
   * object, for example in a field, so further uses are likely.
   */
  private static final Duration IDLE_IF_KEPT = Duration.ofMinutes(10);

  /**
   * Bounds the total weight of the adopted states that stay open when idle. A copy weighs 256 plus
   * the length of its name, so somewhat more than 200 copies with usual names fit.
   */
  private static final int PERMANENT_WEIGHT_MAX = 1 << 16;

  private final Environment environment;
  private final Object lock =
      new Object(); // Guards these collections, the entries and the handles.
  private final Map<Object, Entry<?>> byKey = new HashMap<>();

  /** All open states, including those that another one has replaced in {@link #byKey}. */
  private final Set<Entry<?>> open = new LinkedHashSet<>();

  private int permanentWeight;
  private boolean hasTimers = true;
  private volatile boolean isClosed;

  private SharedStates(Environment environment) {
    this.environment = environment;
  }

  /** The states of all recipes on a keeper. */
  public static SharedStates of(SessionKeeper sessions) {
    return SessionAccess.get()
        .attachment(
            sessions,
            SharedStates.class,
            () -> {
              SharedStates states = new SharedStates(Environment.of(sessions.client()));
              Registration _ = sessions.onEnded(states::stopTimers);
              return states;
            });
  }

  /**
   * Opens nothing yet.
   *
   * @param key equal for all handles that share the state, whose type must be the same
   * @param opener must not block
   * @param closer must not block; it is called once for each state
   */
  public <V> Handle<V> handle(
      Object key, Supplier<V> opener, Function<V, CompletableFuture<?>> closer) {
    return new Handle<>(key, opener, closer);
  }

  /** As {@link #handle(Object, Supplier, Function)}, for a state that needs no closing. */
  public <V> Handle<V> handle(Object key, Supplier<V> opener) {
    return handle(key, opener, idle -> ParkingFuture.completedFuture(null));
  }

  /** The state that the handles of this key share, without opening it. */
  @SuppressWarnings("unchecked") // The key determines the type.
  public <V> Optional<V> shared(Object key) {
    synchronized (lock) {
      return Optional.ofNullable(byKey.get(key)).map(entry -> (V) entry.state);
    }
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Whether the keeper has ended, or the states are closed. */
  public boolean hasEnded() {
    synchronized (lock) {
      return isClosed || !hasTimers;
    }
  }

  /** Closes all states, also those in use. A state that is opened later is closed at once. */
  public CompletableFuture<Void> close() {
    List<Entry<?>> all;
    synchronized (lock) {
      isClosed = true;
      all = List.copyOf(open);
    }
    return ParkingFuture.allOf(all.stream().map(Entry::close).toArray(CompletableFuture<?>[]::new));
  }

  /** Runs when the keeper has ended. A timer would keep a closed client in memory. */
  private void stopTimers() {
    synchronized (lock) {
      hasTimers = false;
      open.forEach(Entry::stopTimer);
    }
  }

  /** A state that stays open until this is closed. */
  public record Use<V>(V state, Registration end) {}

  /** The access of one recipe object to its state. */
  public final class Handle<V> {
    private final Object key;
    private final Supplier<V> opener;
    private final Function<V, CompletableFuture<?>> closer;
    private volatile @Nullable Entry<V> last;
    private boolean isHandleClosed;

    private Handle(Object key, Supplier<V> opener, Function<V, CompletableFuture<?>> closer) {
      this.key = key;
      this.opener = opener;
      this.closer = closer;
    }

    /** The state, for a use that does not mind if it is closed meanwhile. */
    public V get() {
      Entry<V> entry = last;
      if (entry != null && entry.isOpen) {
        entry.usedNanos = environment.nanos();
        return entry.state;
      }
      Use<V> use = use();
      use.end().close();
      return use.state();
    }

    /** Makes a call, and keeps the state open until it completes. */
    public <R> CompletableFuture<R> during(Function<V, CompletableFuture<R>> call) {
      Use<V> use = use();
      try {
        CompletableFuture<R> result = call.apply(use.state());
        var _ = result.whenComplete((value, failure) -> use.end().close());
        return result;
      } catch (Throwable e) {
        use.end().close();
        throw e;
      }
    }

    public Use<V> use() {
      Entry<V> entry;
      boolean isTooLate;
      synchronized (lock) {
        entry = find();
        entry.users++;
        isTooLate = isClosed || isHandleClosed;
      }
      if (isTooLate) {
        entry.close();
      }
      Slot end = new Slot();
      end.put(entry::release);
      return new Use<>(entry.state, end);
    }

    @SuppressWarnings("unchecked") // The key determines the type.
    private Entry<V> find() {
      Entry<V> own = last;
      if (own != null && own.isOpen) {
        return own;
      }
      Entry<V> entry = (Entry<V>) byKey.get(key);
      if (entry == null) {
        entry = new Entry<>(key, opener.get(), closer, own == null ? IDLE : IDLE_IF_KEPT);
        open.add(entry);
        byKey.put(key, entry);
      }
      last = entry;
      return entry;
    }

    /**
     * Takes over a state that the caller has opened. It stays open even when idle, if the total
     * weight of such states allows that.
     *
     * @param replaces whether the other handles move to it, unless their state is in use
     */
    public void adopt(V state, boolean replaces, int weight) {
      Entry<V> entry = new Entry<>(key, state, closer, IDLE);
      Entry<?> unwanted;
      synchronized (lock) {
        last = entry;
        open.add(entry);
        Entry<?> replaced = replaces ? byKey.put(key, entry) : null;
        if (replaced != null) {
          replaced.weigh(0); // If it is in use, it stays until it is idle.
        }
        entry.weigh(permanentWeight + weight <= PERMANENT_WEIGHT_MAX ? weight : 0);
        unwanted = isClosed ? entry : replaced != null && replaced.users == 0 ? replaced : null;
        if (unwanted != null) {
          unwanted.remove();
        }
      }
      if (unwanted != null) {
        unwanted.close();
      }
    }

    /** Offers an adopted state to the other handles, unless they share one already. */
    public void shareIfAbsent() {
      synchronized (lock) {
        Entry<V> own = last;
        if (own != null && own.isOpen) {
          byKey.putIfAbsent(key, own);
        }
      }
    }

    /** The state, without opening it. */
    public Optional<V> ifOpen() {
      return Optional.ofNullable(last).filter(entry -> entry.isOpen).map(entry -> entry.state);
    }

    /** Closes the state now. The next use opens it again. */
    @CanIgnoreReturnValue
    public CompletableFuture<?> discard() {
      Entry<V> entry = last;
      return entry == null ? ParkingFuture.completedFuture(null) : entry.close();
    }

    /** Closes the state for good. For a handle that shares its key with no other. */
    public CompletableFuture<?> close() {
      synchronized (lock) {
        isHandleClosed = true;
      }
      return discard();
    }
  }

  private final class Entry<V> {
    final Object key;
    final V state;
    final Function<V, CompletableFuture<?>> closer;
    final Duration idle;
    final CompletableFuture<Void> closed = new ParkingFuture<>();
    final AtomicBoolean isCloserCalled = new AtomicBoolean();
    volatile boolean isOpen = true;
    volatile long usedNanos = environment.nanos();
    int users;

    /**
     * The share of {@link #PERMANENT_WEIGHT_MAX}. A state with a positive weight is not closed as
     * idle.
     */
    int weight;

    @Nullable Registration timer;

    Entry(Object key, V state, Function<V, CompletableFuture<?>> closer, Duration idle) {
      this.key = key;
      this.state = state;
      this.closer = closer;
      this.idle = idle;
    }

    void weigh(int next) {
      permanentWeight += next - weight;
      weight = next;
      startTimer();
    }

    void release() {
      usedNanos = environment.nanos();
      synchronized (lock) {
        users--;
        startTimer();
      }
    }

    /**
     * Starts the idle timer if nothing keeps the state open. A use does not cancel a running timer.
     * That timer finds that time is left when it fires, and starts again.
     */
    void startTimer() {
      if (timer == null && users == 0 && weight == 0 && isOpen && hasTimers) {
        timer =
            environment.after(idle.minusNanos(environment.nanos() - usedNanos), this::closeIfIdle);
      }
    }

    void stopTimer() {
      if (timer != null) {
        timer.close();
      }
    }

    private void closeIfIdle() {
      synchronized (lock) {
        timer = null;
        if (users > 0 || environment.nanos() - usedNanos < idle.toNanos()) {
          startTimer();
          return;
        }
        remove();
      }
      close();
    }

    void remove() {
      isOpen = false;
      weigh(0);
      open.remove(this);
      byKey.remove(key, this);
      stopTimer();
    }

    @CanIgnoreReturnValue
    CompletableFuture<Void> close() {
      synchronized (lock) {
        remove();
      }
      if (isCloserCalled.compareAndSet(false, true)) {
        var _ = closer.apply(state).whenComplete((done, failure) -> closed.complete(null));
      }
      return closed.copy();
    }
  }
}

package io.cornerstone.recipes.internal.follow;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.CallerLines.Place;
import io.cornerstone.recipes.internal.shared.SharedStates;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A copy of keys in memory, such as a configuration, for an object that users never close. An
 * application usually keeps a few such objects in fields, so a coordinator keeps about its first
 * 200 copies up to date at all times. It closes each further copy when that is idle, and reads it
 * again at the next use. So any number of names takes bounded memory.
 *
 * @param <V> the recipe that has the copy
 * @param <T> its value
 */
public final class Follower<V, T> {
  /** The weight of a copy in the limit of kept copies. The length of its name is added. */
  private static final int WEIGHT = 256;

  /** So many equal lookups read at a time. Further ones share the copy of a later read. */
  private static final int LOOKUPS_MAX = 8;

  private final Context context;
  private final LiveCopy.Source<V, T> source;
  private final SharedStates.Handle<LiveCopy<V, T>> handle;
  private volatile LiveCopy<V, T> known;
  private volatile LiveCopy<V, T> awaited; // It replaces the known copy when its keys are read.

  private Follower(
      Context context, Object key, LiveCopy.Source<V, T> source, LiveCopy<V, T> first) {
    this.context = context;
    this.source = source;
    this.known = first;
    this.awaited = first;
    this.handle = context.states().handle(key, () -> known.reopen(), Follower::close);
  }

  /**
   * Reads the keys, so that the caller sees all earlier writes. The new copy replaces that of
   * earlier lookups with the same key, so their watchers do not pile up. It starts from the last
   * value of that copy.
   *
   * @param kind names the recipe in the log, such as "service"
   */
  public static <V, T> Follower<V, T> open(
      Context context, String kind, String name, Object key, LiveCopy.Source<V, T> source)
      throws InterruptedException {
    context.lifecycle().requireOpen();
    try (Place<Follower<V, T>> place = context.lines().join(key, LOOKUPS_MAX)) {
      Optional<Follower<V, T>> shared = Blocking.get(context.client(), place.outcome());
      if (shared.isPresent()) {
        return shared.get();
      }
      Follower<V, T> follower = read(context, kind, name, key, source);
      place.share(follower);
      return follower;
    }
  }

  private static <V, T> Follower<V, T> read(
      Context context, String kind, String name, Object key, LiveCopy.Source<V, T> source)
      throws InterruptedException {
    context.lifecycle().requireOpen();
    LiveCopy<V, T> earlier = context.states().<LiveCopy<V, T>>shared(key).orElse(null);
    LiveCopy<V, T> first = LiveCopy.open(context.client(), kind + " " + name, source, earlier);
    context.waits().settleRead(first.answered(), first);
    try {
      source.requireValid(first.recipe());
    } catch (RuntimeException e) {
      first.close();
      throw e;
    }
    Follower<V, T> follower = new Follower<>(context, key, source, first);
    follower.handle.adopt(first, first.read().isDone(), WEIGHT + name.length());
    // A copy that was opened in an outage serves later lookups once it has read its keys.
    var _ = first.read().thenRun(follower.handle::shareIfAbsent);
    return follower;
  }

  private static CompletableFuture<?> close(Registration copy) {
    copy.close();
    return ParkingFuture.completedFuture(null);
  }

  /** The current copy, or the last one while the cluster does not answer. */
  public V current() {
    if (!context.states().isClosed()) {
      LiveCopy<V, T> copy = handle.get();
      if (copy != known) {
        awaitRead(copy);
      }
    }
    return known.shown();
  }

  /** The value of the {@linkplain #current current} copy. */
  public T get() {
    return source.get(current());
  }

  private void awaitRead(LiveCopy<V, T> copy) {
    if (copy != awaited) {
      awaited = copy;
      var _ = copy.read().thenRun(() -> known = copy);
    }
    copy.awaitAnswer();
    if (copy.read().isDone()) {
      known = copy;
    }
  }

  /** Keeps the copy open until the coordinator is closed. */
  public V keep() {
    return use().state().recipe();
  }

  private SharedStates.Use<LiveCopy<V, T>> use() {
    SharedStates.Use<LiveCopy<V, T>> use = handle.use();
    awaitRead(use.state());
    return use;
  }

  /** Reports each later change. */
  public Registration onChange(Consumer<? super T> listener) {
    return listen(copy -> copy.onChange(listener));
  }

  /** Reports the current value, and then each change. */
  public Registration follow(Consumer<? super T> listener) {
    context.lifecycle().requireOpen();
    return listen(copy -> copy.follow(source.get(known.shown()), listener));
  }

  /** Adds a listener, and keeps the copy open as long as that. */
  private Registration listen(Function<LiveCopy<V, T>, Registration> listener) {
    SharedStates.Use<LiveCopy<V, T>> use = use();
    Registration listening = listener.apply(use.state());
    return context
        .lifecycle()
        .addListener(() -> {
          listening.close();
          use.end().close();
        });
  }
}

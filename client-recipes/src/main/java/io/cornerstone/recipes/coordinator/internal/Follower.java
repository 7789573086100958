package io.cornerstone.recipes.coordinator.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.shared.SharedStates;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A copy of keys in memory, such as a configuration, for an object that users never close. An
 * application usually keeps a few such objects in fields, so a coordinator keeps about its first
 * 200 copies up to date at all times. It closes each further copy when that is idle, and reads it
 * again at the next use. So any number of names takes bounded memory.
 *
 * @param <V> the recipe that has the copy
 */
public final class Follower<V> {
  /** While a copy is read again, its callers wait this long for it, and then use the old one. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The weight of a copy in the limit of kept copies. The length of its name is added. */
  private static final int WEIGHT = 256;

  private final Context context;
  private final SharedStates.Handle<Copy<V>> handle;
  private volatile Copy<V> known;
  private volatile Copy<V> awaited; // It replaces the known copy when its keys are read.

  /**
   * One opening of the recipe.
   *
   * @param ready completes when the keys were read
   */
  public record Copy<V>(
      V recipe, CompletableFuture<?> ready, Registration closer, Deadline patience) {
    public Copy(Client client, V recipe, CompletableFuture<?> ready, Registration closer) {
      this(recipe, ready, closer, Deadline.after(PATIENCE, client));
    }

    private boolean isRead() {
      return ready.isDone() && !ready.isCompletedExceptionally();
    }

    private CompletableFuture<?> close() {
      closer.close();
      return ParkingFuture.completedFuture(null);
    }
  }

  private Follower(Context context, SharedStates.Handle<Copy<V>> handle, Copy<V> first) {
    this.context = context;
    this.handle = handle;
    this.known = first;
    this.awaited = first;
  }

  /**
   * Reads the keys, so that the caller sees all earlier writes. The new copy replaces that of
   * earlier lookups with the same key, so their watchers do not pile up.
   */
  public static <V> Follower<V> open(
      Context context, String name, Object key, Supplier<Copy<V>> opener)
      throws InterruptedException {
    context.lifecycle().requireOpen();
    Copy<V> first = opener.get();
    context.waits().settleRead(first.ready(), first.closer());
    SharedStates.Handle<Copy<V>> handle = context.states().handle(key, opener, Copy::close);
    handle.adopt(first, first.isRead(), WEIGHT + name.length());
    return new Follower<>(context, handle, first);
  }

  /** The current copy, or the last one while the cluster does not answer. */
  public V current() {
    if (!context.states().isClosed()) {
      Copy<V> copy = handle.get();
      if (copy != known) {
        awaitRead(copy);
      }
    }
    return known.recipe();
  }

  private void awaitRead(Copy<V> copy) {
    if (copy != awaited) {
      awaited = copy;
      var unused = copy.ready().thenRun(() -> known = copy);
    }
    if (!copy.ready().isDone() && Environment.of(context.client()).mayBlock()) {
      copy.patience().awaitUninterruptibly(copy.ready());
    }
    if (copy.isRead()) {
      known = copy;
    } else if (copy.ready().isDone() && copy.patience().leftNanos() == 0) {
      handle.discard(); // The cluster has refused it. The next use asks again.
    }
  }

  /** Keeps the copy open until the result or the coordinator is closed. */
  public SharedStates.Use<V> keep() {
    SharedStates.Use<Copy<V>> use = handle.use();
    awaitRead(use.state());
    return new SharedStates.Use<>(use.state().recipe(), use.end());
  }

  /** Adds a listener, and keeps the copy open as long as that. */
  public Registration listen(Function<V, Registration> listener) {
    SharedStates.Use<V> use = keep();
    Registration listening = listener.apply(use.state());
    return context
        .lifecycle()
        .addListener(
            () -> {
              listening.close();
              use.end().close();
            });
  }
}

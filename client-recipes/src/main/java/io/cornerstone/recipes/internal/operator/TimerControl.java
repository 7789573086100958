package io.cornerstone.recipes.internal.operator;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An operator's reads and changes of the timers with one name. {@link TimerStore} describes them.
 */
public final class TimerControl {
  public static final int PAGE_MAX = TimerStore.PAGE_MAX;

  /** A timer that is set. */
  public record Entry(String key, TimerState state) {}

  private final TimerStore store;

  public TimerControl(Client client, TimerKeys keys) {
    this.store = new TimerStore(client, keys);
  }

  public CompletableFuture<Optional<Entry>> get(String key) {
    return store.get(key).thenApply(found -> found.map(TimerControl::entry));
  }

  public CompletableFuture<List<Entry>> list(String prefix, String afterKey, int count) {
    return store.list(prefix, afterKey, count).thenApply(TimerControl::entries);
  }

  public CompletableFuture<List<Entry>> deadLetters(String prefix, String afterKey, int count) {
    return store.deadLetters(prefix, afterKey, count).thenApply(TimerControl::entries);
  }

  /** The result is false if there is no such timer. */
  public CompletableFuture<Boolean> cancel(String key) {
    return store.cancel(key).thenApply(TimerState::isSet);
  }

  /** The result is false if the timer has no dead letter that can be replayed now. */
  public CompletableFuture<Boolean> replay(String key) {
    return store.replay(key).thenApply(TimerStore::canReplay);
  }

  public CompletableFuture<Boolean> dismiss(String key, Instant scheduledAt) {
    return store.dismiss(key, scheduledAt);
  }

  public CompletableFuture<Boolean> pause(String key) {
    return store.pause(key);
  }

  public CompletableFuture<Boolean> resume(String key) {
    return store.resume(key);
  }

  public CompletableFuture<Boolean> runNow(String key) {
    return store.runNow(key);
  }

  private static List<Entry> entries(List<TimerStore.Entry> page) {
    return page.stream().map(TimerControl::entry).toList();
  }

  private static Entry entry(TimerStore.Entry timer) {
    return new Entry(timer.key(), timer.state());
  }
}

package io.cornerstone.recipes.work;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The recipes that pass items to a handler with {@link QueueOptions}, behind one vocabulary. */
enum HandlerKind {
  QUEUE,
  TIMERS,
  IN_ORDER;

  /** Adds an item, or a timer with this key and payload that is due on all clocks. */
  void add(Coordinator coordinator, String name, String item) throws InterruptedException {
    if (this == TIMERS) {
      Instant now = Environment.of(coordinator.client()).clock().instant();
      coordinator.timers(name, Codec.UTF8).set(item, Schedule.at(now.minusSeconds(5)), item);
    } else {
      coordinator.queue(name, Codec.UTF8).put(item);
    }
  }

  void handle(
      Coordinator coordinator,
      String name,
      QueueOptions options,
      int concurrency,
      CoordinatedQueue.Handler<String> handler) {
    switch (this) {
      case QUEUE -> coordinator.queue(name, Codec.UTF8, options).onItem(concurrency, handler);
      case TIMERS ->
          coordinator
              .timers(name, Codec.UTF8, options)
              .onDue(concurrency, timer -> handler.handle(timer.payload()));
      case IN_ORDER ->
          coordinator.lead(
              name + "-consumer",
              leader -> coordinator.queue(name, Codec.UTF8, options).handleInOrder(handler));
    }
  }

  /** Returns the last failure of each dead letter, by its payload. */
  Map<String, ItemFailure> deadLetters(Coordinator coordinator, String name)
      throws InterruptedException {
    Map<String, ItemFailure> letters = new TreeMap<>();
    ItemFailure none = new ItemFailure("none was stored", Instant.EPOCH, "", 0);
    if (this == TIMERS) {
      for (var letter : coordinator.timers(name, Codec.UTF8).deadLetters("", "", 100)) {
        letters.put(letter.payload(), letter.lastFailure().orElse(none));
      }
    } else {
      for (var letter : coordinator.queue(name, Codec.UTF8).deadLetters(100)) {
        letters.put(letter.payload(), letter.lastFailure().orElse(none));
      }
    }
    return letters;
  }
}

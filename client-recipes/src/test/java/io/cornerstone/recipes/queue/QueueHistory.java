package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What the producers and consumers of a queue have seen, and whether the queue has kept its
 * promises. Each payload is put once.
 */
final class QueueHistory {
  /** In the order in which they were recorded. */
  private final Queue<Event> events = new ConcurrentLinkedQueue<>();

  private final AtomicInteger acks = new AtomicInteger();

  private sealed interface Event {
    String payload();
  }

  private record PutCalled(String payload) implements Event {}

  private record PutDone(String payload) implements Event {}

  private record Delivered(String payload, String itemId, long token, int deliveries)
      implements Event {}

  private record Acked(String payload, long token) implements Event {}

  void putCalled(String payload) {
    events.add(new PutCalled(payload));
  }

  void putDone(String payload) {
    events.add(new PutDone(payload));
  }

  void delivered(Delivery<String> item) {
    events.add(
        new Delivered(item.payload(), item.itemId(), item.fencingToken(), item.deliveries()));
  }

  void acked(Delivery<String> item) {
    events.add(new Acked(item.payload(), item.fencingToken()));
    acks.incrementAndGet();
  }

  int acks() {
    return acks.get();
  }

  private <E extends Event> List<E> all(Class<E> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  int puts() {
    return all(PutDone.class).size();
  }

  int deliveries() {
    return all(Delivered.class).size();
  }

  /** The payloads that were acknowledged in time. */
  Set<String> completed() {
    Set<String> completed = new HashSet<>();
    all(Acked.class).forEach(ack -> completed.add(ack.payload()));
    return completed;
  }

  /** Every acknowledged put was delivered. To be called when the queue is empty. */
  void requireNothingLost() {
    Set<String> delivered = new HashSet<>();
    all(Delivered.class).forEach(event -> delivered.add(event.payload()));
    assertThat(all(PutDone.class)).allMatch(put -> delivered.contains(put.payload()));
  }

  /** A payload is one item, and no delivery follows the one that was acknowledged. */
  void requireNothingTwice() {
    Map<String, String> ids = new HashMap<>();
    Map<String, Long> acked = new HashMap<>();
    for (Acked ack : all(Acked.class)) {
      assertThat(acked.put(ack.payload(), ack.token())).as("second ack of %s", ack).isNull();
    }
    Set<String> seen = new HashSet<>();
    for (Delivered item : all(Delivered.class)) {
      assertThat(ids.merge(item.payload(), item.itemId(), (first, next) -> first))
          .as("item of %s", item)
          .isEqualTo(item.itemId());
      assertThat(seen.add(item.payload() + item.token())).as("second %s", item).isTrue();
      assertThat(item.token())
          .as("%s after its completion", item)
          .isLessThanOrEqualTo(acked.getOrDefault(item.payload(), Long.MAX_VALUE));
    }
  }

  /**
   * An item whose put was done before the put of another one was called is taken first. Items whose
   * first delivery reached no consumer do not count.
   */
  void requireOrder() {
    Map<String, Long> firstTokens = new HashMap<>();
    for (Delivered item : all(Delivered.class)) {
      if (item.deliveries() == 1) {
        firstTokens.put(item.payload(), item.token());
      }
    }
    long last = 0;
    Map<String, Long> lowerBounds = new HashMap<>();
    for (Event event : events) {
      Long token = firstTokens.get(event.payload());
      if (token != null && event instanceof PutDone) {
        last = Math.max(last, token);
      } else if (token != null && event instanceof PutCalled) {
        lowerBounds.put(event.payload(), last);
      }
    }
    lowerBounds.forEach((payload, bound) ->
        assertThat(firstTokens.get(payload)).as(payload).isGreaterThanOrEqualTo(bound));
  }
}

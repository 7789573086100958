package io.cornerstone.cli.inspect;

import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.layout.QueueKeys.SessionPart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Counts what enters and leaves the queues, from the events of a watch. It sends no request.
 * Thread-safe.
 */
public final class QueueRates {
  static final int QUEUES_MAX = 1000;
  static final int WINDOW_SECONDS = 60;

  /**
   * Items per second.
   *
   * @param done acknowledged by a consumer
   * @param dead turned into dead letters
   * @param window the time that they were counted in
   */
  public record Rates(double put, double done, double dead, Duration window) {}

  private static final class Second {
    final long epochSecond;
    int put;
    int done;
    int dead;

    Second(long epochSecond) {
      this.epochSecond = epochSecond;
    }
  }

  /** The queues that were active or shown last. */
  private final SequencedMap<String, Deque<Second>> queues = new LinkedHashMap<>(16, 0.75f, true);

  private Instant start; // All events since then are counted.

  public QueueRates(Instant start) {
    this.start = start;
  }

  /** Starts again, because events may be missing. */
  public synchronized void reset(Instant now) {
    queues.clear();
    start = now;
  }

  /** Counts whole revisions. */
  public synchronized void add(List<? extends WatchEvent> events, Instant now) {
    Set<Long> acks = new HashSet<>(); // A cancel and a drop delete a payload too, but no claim.
    for (WatchEvent event : events) {
      if (event instanceof WatchEvent.Delete
          && QueueKeys.sessionFolder(RecipeKeys.folder(event.key()))
              .filter(folder -> folder.part() == SessionPart.TAKEN)
              .isPresent()) {
        acks.add(event.modRevision());
      }
    }
    for (WatchEvent event : events) {
      switch (event) {
        case WatchEvent.Put put when put.isCreate() -> {
          queueOf(event, ItemPart.BODY).ifPresent(queue -> second(queue, now).put++);
          queueOf(event, ItemPart.DEAD).ifPresent(queue -> second(queue, now).dead++);
        }
        case WatchEvent.Delete _ when acks.contains(event.modRevision()) ->
            queueOf(event, ItemPart.BODY).ifPresent(queue -> second(queue, now).done++);
        case WatchEvent.Put _, WatchEvent.Delete _ -> {}
      }
    }
  }

  private static Optional<String> queueOf(WatchEvent event, ItemPart part) {
    return QueueKeys.itemKey(event.key())
        .filter(item -> item.part() == part)
        .map(QueueKeys.ItemKey::queue);
  }

  private Second second(String queue, Instant now) {
    Deque<Second> seconds = queues.computeIfAbsent(queue, name -> new ArrayDeque<>());
    if (queues.size() > QUEUES_MAX) {
      queues.pollFirstEntry();
    }
    if (seconds.isEmpty() || seconds.getLast().epochSecond != now.getEpochSecond()) {
      seconds.addLast(new Second(now.getEpochSecond()));
    }
    if (seconds.size() > WINDOW_SECONDS + 1) {
      seconds.removeFirst();
    }
    return seconds.getLast();
  }

  /** Returns the averages of about the last minute; empty in the first second. */
  public synchronized Optional<Rates> of(String queue, Instant now) {
    long first = now.getEpochSecond() - WINDOW_SECONDS;
    Instant from = Collections.max(List.of(start, Instant.ofEpochSecond(first)));
    Duration window = Duration.between(from, now);
    if (window.toSeconds() < 1) {
      return Optional.empty();
    }
    List<Second> counted =
        queues.getOrDefault(queue, new ArrayDeque<>()).stream()
            .filter(second -> second.epochSecond >= first)
            .toList();
    double seconds = window.toMillis() / 1000.0;
    return Optional.of(
        new Rates(
            counted.stream().mapToLong(second -> second.put).sum() / seconds,
            counted.stream().mapToLong(second -> second.done).sum() / seconds,
            counted.stream().mapToLong(second -> second.dead).sum() / seconds,
            window));
  }
}

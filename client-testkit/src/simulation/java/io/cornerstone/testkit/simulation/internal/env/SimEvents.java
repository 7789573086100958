package io.cornerstone.testkit.simulation.internal.env;

import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;

/** Simulated time: a queue of events that run in order of their time. */
public final class SimEvents {
  public static final long MILLI = 1_000_000L;
  public static final long SECOND = 1000 * MILLI;

  private record Event(long atNanos, long number, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      final int byTime = Long.compare(atNanos, other.atNanos);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long nowNanos;
  private long count;
  private boolean hasRareDelays = true;

  /** The true time, which no member can read. */
  public long now() {
    return nowNanos;
  }

  /** The number of events scheduled so far. */
  public long count() {
    return count;
  }

  /** Whether a few syncs and messages take hundreds of milliseconds. They do at first. */
  public boolean hasRareDelays() {
    return hasRareDelays;
  }

  /** Gives all further syncs and messages their usual, short times. */
  public void endRareDelays() {
    hasRareDelays = false;
  }

  public void after(long nanos, Runnable action) {
    at(nowNanos + nanos, action);
  }

  public void at(long nanos, Runnable action) {
    events.add(new Event(Math.max(nowNanos, nanos), count++, action));
  }

  /** Makes the events that wait for one of these times due now, in their order. */
  public void bringForward(Set<Long> times) {
    final Predicate<Event> waits = event -> times.contains(event.atNanos());
    final List<Event> moved = events.stream().filter(waits).sorted().toList();
    events.removeIf(waits);
    moved.forEach(event -> at(nowNanos, event.action()));
  }

  /** Can be called from within an event, which then continues at that time or slightly later. */
  public void runUntil(long nanos) {
    while (runNext(nanos)) {}
  }

  /** Runs the next event. If there is none until the given time, advances to it. */
  public boolean runNext(long untilNanos) {
    if (events.isEmpty() || events.peek().atNanos() > untilNanos) {
      nowNanos = Math.max(nowNanos, untilNanos);
      return false;
    }
    final Event event = events.remove();
    nowNanos = event.atNanos();
    event.action().run();
    return true;
  }
}

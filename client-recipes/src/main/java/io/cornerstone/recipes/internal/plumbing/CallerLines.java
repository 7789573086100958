package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;

/**
 * Lines up the callers that want the same from the cluster. Only a few of them have their turn at a
 * time, and the others wait in the order of their arrival. A caller can share its answer with those
 * that wait, which then need no request. A line exists only while it has callers. Thread-safe.
 */
public final class CallerLines {
  @GuardedBy("this")
  private final Map<Object, Line<?>> lines = new HashMap<>();

  /** The monitor of the enclosing object guards all fields, also those of the places. */
  private static final class Line<T> {
    final SequencedSet<Place<T>> waiting = new LinkedHashSet<>();
    int width;
    int extraWidth;
    int turns;
    long arrivals;
  }

  /**
   * Adds the caller to a line. It must close the result.
   *
   * @param key names what the caller wants, and determines the type of the answer
   * @param width is how many callers of this line may have their turn at a time
   */
  @SuppressWarnings("unchecked") // The key determines the type.
  public <T> Place<T> join(Object key, int width) {
    Place<T> place;
    List<Place<T>> admitted;
    synchronized (this) {
      Line<T> line = (Line<T>) lines.computeIfAbsent(key, absent -> new Line<T>());
      line.width = width;
      place = new Place<>(key, line, ++line.arrivals);
      line.waiting.add(place);
      admitted = admit(line);
      place.hasWaited = !place.hasTurn;
    }
    tell(admitted, Optional.empty());
    return place;
  }

  private static <T> List<Place<T>> admit(Line<T> line) {
    List<Place<T>> admitted = new ArrayList<>(1);
    while (!line.waiting.isEmpty() && line.turns < line.width + line.extraWidth) {
      Place<T> next = line.waiting.removeFirst();
      next.hasTurn = true;
      next.arrivalsBeforeTurn = line.arrivals;
      line.turns++;
      admitted.add(next);
    }
    return admitted;
  }

  private static <T> void tell(List<Place<T>> places, Optional<T> outcome) {
    places.forEach(place -> place.outcome.complete(outcome));
  }

  /** The place of one caller. Closing it ends the wait or the turn. */
  public final class Place<T> implements Registration {
    private final Object key;
    private final Line<T> line;
    private final long arrival;
    private final CompletableFuture<Optional<T>> outcome = new ParkingFuture<>();
    private long arrivalsBeforeTurn;
    private boolean hasTurn;
    private boolean hasWaited;

    private Place(Object key, Line<T> line, long arrival) {
      this.key = key;
      this.line = line;
      this.arrival = arrival;
    }

    /** Completes with the answer of another caller, or with none when this one has its turn. */
    public CompletableFuture<Optional<T>> outcome() {
      return outcome;
    }

    /** Whether the line was full when the caller came. */
    public boolean hasWaited() {
      return hasWaited;
    }

    /**
     * Gives an answer to the callers that were already waiting when this turn began. So the cluster
     * has given it during their calls. A later caller may know of a change that it does not show.
     */
    public void share(T answer) {
      share(answer, arrivalsBeforeTurn);
    }

    /** Gives an answer to all callers that wait. It may be a little older than their calls. */
    public void shareWithAll(T answer) {
      share(answer, Long.MAX_VALUE);
    }

    private void share(T answer, long lastArrival) {
      List<Place<T>> served = new ArrayList<>();
      synchronized (CallerLines.this) {
        line.extraWidth = 0;
        while (!line.waiting.isEmpty() && line.waiting.getFirst().arrival <= lastArrival) {
          served.add(line.waiting.removeFirst());
        }
      }
      tell(served, Optional.of(answer));
    }

    /**
     * Reports an answer that is of no use to the others. If some wait, one more may have its turn,
     * until an answer is shared. So the number of turns doubles with each round trip.
     */
    public void widen() {
      synchronized (CallerLines.this) {
        line.extraWidth += line.waiting.isEmpty() ? 0 : 1;
      }
    }

    @Override
    public void close() {
      List<Place<T>> admitted;
      synchronized (CallerLines.this) {
        line.waiting.remove(this);
        line.turns -= hasTurn ? 1 : 0;
        hasTurn = false;
        admitted = admit(line);
        if (line.turns == 0) {
          lines.remove(key, line);
        }
      }
      tell(admitted, Optional.empty());
    }
  }
}

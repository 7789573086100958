package io.cornerstone.client.internal.stm;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lets the conflicting transactions of one client take turns. This only saves attempts: the
 * conditions of a commit keep it correct in any order.
 *
 * <p>Each key or range that a transaction both checks and changes has a line, since only one of two
 * such transactions can commit. A turn begins when it is first in all its lines. It joins them in
 * one step, so turns never wait in a circle. A transaction has at most one turn at a time.
 *
 * <p>A turn that takes too long leaves its lines, and its transaction goes on. The n-th such turn
 * since the last commit gets 1/n of {@link #PATIENCE}. So if all bodies hang, or the cluster is
 * down, a line of 1,000 has started after 8 seconds. A transaction that has overrun its turn takes
 * no other one as long as its attempts last longer than {@link #PATIENCE}.
 */
public final class Turns {
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The values are weak too, because they refer to their keys. */
  private static final Map<Executor, WeakReference<Turns>> OF_CLIENTS = new WeakHashMap<>();

  private final Environment environment;
  // This object's monitor guards the map, the lines and the turns. No line in the map is empty.
  private final Map<KeyRange, Line> lines = new HashMap<>();

  private static final class Line {
    final KeyRange range;
    final Set<Turn> turns = new LinkedHashSet<>();
    int writers;
    int overruns;

    Line(KeyRange range) {
      this.range = range;
    }

    Turn first() {
      return turns.iterator().next();
    }
  }

  /** The place of one attempt in its lines. */
  public static final class Turn {
    private final Set<KeyRange> changed;
    private final Set<Line> lines = new LinkedHashSet<>();
    private final CompletableFuture<Void> begun = new ParkingFuture<>();
    private @Nullable Registration limit;
    private volatile boolean hasOverrun;

    private Turn(Set<KeyRange> changed) {
      this.changed = changed;
    }

    /** Completes when the turn begins, possibly on the thread of the timers. */
    public CompletableFuture<Void> begun() {
      return begun;
    }

    /** Whether a further turn would only delay the others, after an attempt of this length. */
    public boolean isTooShortFor(long attemptNanos) {
      return hasOverrun && attemptNanos > PATIENCE.toNanos();
    }

    private boolean isFirst() {
      return lines.stream().allMatch(line -> line.first().equals(this));
    }
  }

  private Turns(Environment environment) {
    this.environment = environment;
  }

  /** The turns of a client. Its callback executor identifies it in every view and wrapper. */
  public static Turns of(Executor callbacks) {
    synchronized (OF_CLIENTS) {
      WeakReference<Turns> known = OF_CLIENTS.get(callbacks);
      Turns turns = known == null ? null : known.get();
      if (turns == null) {
        turns = new Turns(Environment.around(callbacks));
        OF_CLIENTS.put(callbacks, new WeakReference<>(turns));
      }
      return turns;
    }
  }

  /** Returns a turn that has begun, or null if it would have to wait. */
  public synchronized @Nullable Turn tryTake(Set<KeyRange> changed) {
    return changed.stream().anyMatch(lines::containsKey) ? null : take(changed, Set.of());
  }

  /**
   * Joins the lines of the changed keys. Joins that of a checked key only if another transaction
   * changes it, so a key that all of them only read makes none of them wait.
   */
  public synchronized Turn take(Set<KeyRange> changed, Set<KeyRange> checked) {
    Turn turn = new Turn(changed);
    for (KeyRange range : changed) {
      Line line = lines.computeIfAbsent(range, Line::new);
      line.writers++;
      turn.lines.add(line);
    }
    for (KeyRange range : checked) {
      Line line = lines.get(range);
      if (line != null && line.writers > 0) {
        turn.lines.add(line);
      }
    }
    turn.lines.forEach(line -> line.turns.add(turn));
    if (turn.isFirst()) {
      turn.begun.complete(null); // It needs no limit until another turn waits for it.
    } else {
      turn.lines.forEach(this::serve);
    }
    return turn;
  }

  /** Ends a turn, or its wait. May be repeated. */
  public synchronized void end(Turn turn, boolean hasCommitted) {
    if (turn.limit != null) {
      turn.limit.close();
    }
    for (Line line : turn.lines) {
      if (hasCommitted) {
        line.overruns = 0;
      }
      if (line.turns.remove(turn) && turn.changed.contains(line.range)) {
        line.writers--;
      }
    }
    turn.lines.forEach(this::serve);
  }

  private void serve(Line line) {
    if (line.turns.isEmpty()) {
      lines.remove(line.range, line);
      return;
    }
    Turn turn = line.first();
    if (turn.limit == null && turn.isFirst()) {
      turn.limit = environment.timer(PATIENCE.dividedBy(line.overruns + 1L), () -> overrun(turn));
      // The timer keeps the next body out of this monitor, also with a direct callback executor.
      Registration _ = environment.timer(Duration.ZERO, () -> turn.begun.complete(null));
    }
  }

  private synchronized void overrun(Turn turn) {
    turn.hasOverrun = true;
    turn.lines.forEach(line -> line.overruns++);
    end(turn, false);
  }
}

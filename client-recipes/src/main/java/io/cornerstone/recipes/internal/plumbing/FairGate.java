package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.ParkingFuture;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Admits a number of callers at a time, in the order of their arrival. Unlike a semaphore of the
 * JDK, it blocks no thread, and closing can cancel a wait. Thread-safe.
 */
public final class FairGate {
  @GuardedBy("this")
  private final SequencedSet<CompletableFuture<Boolean>> waiting = new LinkedHashSet<>();

  @GuardedBy("this")
  private int room;

  public FairGate(int room) {
    this.room = room;
  }

  public synchronized boolean tryEnter() {
    boolean hasRoom = room > 0;
    room -= hasRoom ? 1 : 0;
    return hasRoom;
  }

  public synchronized boolean hasWaiters() {
    return !waiting.isEmpty();
  }

  /** Completes when the caller is admitted. Cancelling it ends the wait. */
  public synchronized CompletableFuture<Boolean> enter() {
    if (tryEnter()) {
      return ParkingFuture.completedFuture(true);
    }
    CompletableFuture<Boolean> turn = new ParkingFuture<>();
    waiting.add(turn);
    var _ = turn.whenComplete((admitted, cancelled) -> remove(turn));
    return turn;
  }

  public void leave() {
    CompletableFuture<Boolean> next;
    do {
      next = nextOrFree();
    } while (next != null && !next.complete(true));
  }

  private synchronized @Nullable CompletableFuture<Boolean> nextOrFree() {
    if (waiting.isEmpty()) {
      room++;
      return null;
    }
    CompletableFuture<Boolean> first = waiting.getFirst();
    waiting.remove(first);
    return first;
  }

  private synchronized void remove(CompletableFuture<Boolean> turn) {
    waiting.remove(turn);
  }
}

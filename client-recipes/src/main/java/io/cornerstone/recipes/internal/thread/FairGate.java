package io.cornerstone.recipes.internal.thread;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Admits one thread at a time, in the order of their arrival. Unlike a lock of the JDK, it can be
 * left on behalf of a dead thread, and closing can cancel a wait.
 */
final class FairGate {
  @GuardedBy("this")
  private final Set<CompletableFuture<Boolean>> waiting = new LinkedHashSet<>();

  @GuardedBy("this")
  private boolean isTaken;

  synchronized boolean tryEnter() {
    boolean wasFree = !isTaken;
    isTaken = true;
    return wasFree;
  }

  /** Completes when the caller is admitted. Cancelling it ends the wait. */
  synchronized CompletableFuture<Boolean> enter() {
    if (tryEnter()) {
      return CompletableFuture.completedFuture(true);
    }
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    waiting.add(turn);
    var unused = turn.whenComplete((admitted, cancelled) -> remove(turn));
    return turn;
  }

  void leave() {
    CompletableFuture<Boolean> next;
    do {
      next = nextOrFree();
    } while (next != null && !next.complete(true));
  }

  private synchronized @Nullable CompletableFuture<Boolean> nextOrFree() {
    isTaken = !waiting.isEmpty();
    if (!isTaken) {
      return null;
    }
    CompletableFuture<Boolean> first = waiting.iterator().next();
    waiting.remove(first);
    return first;
  }

  private synchronized void remove(CompletableFuture<Boolean> turn) {
    waiting.remove(turn);
  }
}

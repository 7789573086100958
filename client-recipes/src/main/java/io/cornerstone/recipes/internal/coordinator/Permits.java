package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.recipes.Hold;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Acquires permits of a semaphore. They are not reentrant: each acquisition takes new ones. */
public record Permits(Scope scope, LockKind kind) implements Entrance {
  @Override
  public Entry enter(Deadline deadline) throws InterruptedException, TimeoutException {
    try {
      return own(scope.withSession(kind.acquire(), deadline));
    } catch (TimeoutException e) {
      throw kind.late(scope, deadline);
    }
  }

  @Override
  public Optional<Entry> tryEnter() throws InterruptedException, TimeoutException {
    Deadline deadline = scope.callDeadline();
    try {
      return scope.withSession(kind.tryAcquire(), deadline).map(this::own);
    } catch (TimeoutException e) {
      throw kind.late(scope, deadline);
    }
  }

  private Entry own(Hold hold) {
    Tenure tenure = new Tenure(scope, Scope.Phase.RELEASE, hold);
    return new Entry(hold, tenure.activity(), tenure::close);
  }
}

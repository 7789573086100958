package io.cornerstone.recipes.lock.internal;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.meters.Meters;
import io.cornerstone.recipes.internal.plumbing.CallerLines.Place;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/**
 * Keeps a crowd of threads that want the same lock or permits inside the process.
 *
 * <p>Tries share a refusal. Of the threads that wait, only the first ones get a key in the cluster,
 * because each waiter reads the keys of the others, and so their cost grows with the square of
 * their number. The rest could not be admitted before those anyway.
 */
final class LockLine {
  /** How many threads wait in the cluster, besides those that could all be admitted at once. */
  private static final int WAITERS_MAX = 64;

  /** How many tries begin side by side, if more than one can succeed. */
  private static final int TRIES = 8;

  private final Context context;
  private final String kind;
  private final List<String> names;
  private final NameUse use;
  private final Share share;

  /** How much of a lock one caller wants. */
  sealed interface Share {
    enum Fixed implements Share {
      EXCLUSIVE,
      READ,
      /** A cohort has a line of its own. */
      COHORT
    }

    /** A count of the permits of a semaphore that was declared with a total. */
    record Permits(int total, int count) implements Share {}
  }

  /** The call of one thread, whose result is empty if it has found no room. */
  interface Call<T> {
    Optional<T> send() throws InterruptedException, TimeoutException;
  }

  /** It is equal for two callers if the cluster would refuse both or neither. */
  private record Key(String kind, List<String> names, Share share, boolean isTry) {}

  LockLine(Context context, String kind, List<String> names, NameUse use, Share share) {
    this.context = context;
    this.kind = kind;
    this.names = names;
    this.use = use;
    this.share = share;
  }

  /** Makes a call that does not wait for others, unless an equal one is refused meanwhile. */
  <T> Optional<T> attempt(Deadline limit, Call<T> call)
      throws InterruptedException, TimeoutException {
    if (share == Share.Fixed.COHORT) {
      return call.send();
    }
    int width = share == Share.Fixed.EXCLUSIVE ? 1 : TRIES;
    try (Place<Boolean> refusals = context.lines().join(new Key(kind, names, share, true), width)) {
      if (!awaitTurn(refusals, limit)) {
        return Optional.empty();
      }
      Optional<T> acquired = call.send();
      if (acquired.isEmpty() || share == Share.Fixed.EXCLUSIVE) {
        refusals.share(true); // Also if it is this caller that leaves no room.
      } else {
        refusals.widen();
      }
      return acquired;
    }
  }

  /** Makes a call that waits for others, when few enough threads are ahead of it. */
  <T> Optional<T> await(Deadline deadline, Call<T> call)
      throws InterruptedException, TimeoutException {
    if (share == Share.Fixed.COHORT || share == Share.Fixed.READ) { // Readers read no readers.
      return call.send();
    }
    int holders =
        share instanceof Share.Permits permits
            ? context.permitLimits().get(names.getFirst(), permits.total()) / permits.count()
            : 1;
    try (Place<Boolean> place =
        context.lines().join(new Key(kind, names, share, false), holders + WAITERS_MAX)) {
      return awaitTurn(place, deadline) ? call.send() : Optional.empty();
    }
  }

  /**
   * Returns false for a shared refusal. A call that ends here counts in the meters as any other.
   */
  private boolean awaitTurn(Place<Boolean> place, Deadline deadline)
      throws InterruptedException, TimeoutException {
    if (!place.hasWaited()) {
      return true;
    }
    CompletableFuture<Boolean> endedHere = new ParkingFuture<>();
    Meters.request(
        context.client(), () -> names.stream().map(use::subject).toList(), endedHere, true);
    try {
      if (context.waits().await(place.outcome(), deadline).isPresent()) {
        endedHere.complete(true);
        return false;
      } else if (deadline.leftNanos() == 0) { // A crowd times out together, and frees its turns.
        throw new TimeoutException();
      }
      return true;
    } catch (InterruptedException | TimeoutException | RuntimeException e) {
      endedHere.cancel(false);
      throw e;
    }
  }
}

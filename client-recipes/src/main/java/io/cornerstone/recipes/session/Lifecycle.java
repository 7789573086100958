package io.cornerstone.recipes.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.lease.LeaseState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a {@link Session}. A lock owns it instead of a serial executor, because each caller
 * needs the outcome of its transition before it returns.
 *
 * <pre>
 * OPEN     the lease has ended     LOST
 *          close or detach         CLOSING
 * CLOSING  the lease has ended     CLOSED
 * LOST     close or detach         CLOSED
 * </pre>
 */
final class Lifecycle {
  enum State {
    OPEN,
    CLOSING,
    LOST,
    CLOSED
  }

  @GuardedBy("this")
  private State state = State.OPEN;

  /** Written once, under the lock. Holds read it for each check. */
  private volatile @Nullable LeaseState last;

  /** Records the end of the lease. Returns the new state, or empty if it had ended before. */
  synchronized Optional<State> end(LeaseState finalState) {
    if (state == State.LOST || state == State.CLOSED) {
      return Optional.empty();
    }
    last = finalState;
    state = state == State.OPEN ? State.LOST : State.CLOSED;
    return Optional.of(state);
  }

  /** Records that the user has ended the session. Returns whether this is the first time. */
  synchronized boolean close() {
    if (state == State.CLOSING || state == State.CLOSED) {
      return false;
    }
    state = state == State.OPEN ? State.CLOSING : State.CLOSED;
    return true;
  }

  /** The final state of the lease; empty before its end. */
  Optional<LeaseState> last() {
    return Optional.ofNullable(last);
  }
}

package io.cornerstone.recipes.internal.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;

/**
 * The guaranteed time of a hold. It is that of the session, except after an outage: the hold may
 * have missed a forced release, and the renewal may arrive before the watch has caught up. So
 * renewals count again only once the key has been read.
 *
 * <p>The user's threads ask for the time, and cannot wait for a step. So a lock guards the state.
 */
final class Guarantee {
  private final Session session;

  @GuardedBy("this")
  private boolean isLimited;

  @GuardedBy("this")
  private long limitNanos;

  /** A read that was sent before the last outage confirms nothing. */
  @GuardedBy("this")
  private long outages;

  Guarantee(Session session) {
    this.session = session;
  }

  /**
   * Follows the state of the session.
   *
   * @param readKey runs when an outage has ended
   */
  Registration follow(Runnable readKey) {
    ChangeListeners.Immediate<LeaseState> onState =
        state -> {
          if (state instanceof LeaseState.AtRisk) {
            limit();
          } else if (!state.isFinal() && isLimited()) {
            readKey.run();
          }
        };
    Registration states = session.onState(onState);
    if (session.state() instanceof LeaseState.AtRisk) {
      limit();
      if (!(session.state() instanceof LeaseState.AtRisk)) { // The listener may have come first.
        readKey.run();
      }
    }
    return states;
  }

  private synchronized void limit() {
    outages++;
    if (!isLimited) {
      isLimited = true;
      limitNanos = now() + session.remaining().toNanos();
    }
  }

  private synchronized boolean isLimited() {
    return isLimited;
  }

  /** Returns what to run if the read that starts now finds the key, and no marker. */
  synchronized Runnable beforeRead() {
    long seen = outages;
    return session.state() instanceof LeaseState.AtRisk ? () -> {} : () -> confirm(seen);
  }

  private synchronized void confirm(long seen) {
    isLimited &= outages != seen;
  }

  synchronized Duration remaining() {
    Duration ofSession = session.remaining();
    return isLimited
        ? Duration.ofNanos(Math.max(0, Math.min(limitNanos - now(), ofSession.toNanos())))
        : ofSession;
  }

  private long now() {
    return Environment.of(session.client()).nanos();
  }
}

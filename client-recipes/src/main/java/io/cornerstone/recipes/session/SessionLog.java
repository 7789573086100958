package io.cornerstone.recipes.session;

import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.text.Log;
import java.util.Optional;

/** Logs one line for each change of a session that its user has not asked for. */
final class SessionLog {
  private static final Log LOG = Log.of(Session.class);

  private final LeaseId lease;
  private volatile boolean isAtRisk;

  SessionLog(LeaseId lease) {
    this.lease = lease;
  }

  /** Logs a risk and its end. Called for one change at a time. */
  void changed(LeaseState state) {
    if (state instanceof LeaseState.AtRisk) {
      LOG.warn("session {} is at risk: no server has confirmed its renewal in time", lease);
    } else if (state instanceof LeaseState.Active && isAtRisk) {
      LOG.info("session {} has recovered: its lease is renewed again", lease);
    }
    isAtRisk = state instanceof LeaseState.AtRisk;
  }

  /** Logs a loss. The end of a session with its client is not logged. */
  void ended(LeaseState last, Optional<String> detail) {
    if (last instanceof LeaseState.Lost lost) {
      String why =
          switch (lost.cause()) {
            case GONE_AT_SERVER -> "the cluster no longer has its lease";
            case NOT_CONFIRMED_IN_TIME -> "its lease was not renewed within its TTL";
          };
      LOG.warn("session {} is lost: {}", lease, detail.orElse(why));
    }
  }
}

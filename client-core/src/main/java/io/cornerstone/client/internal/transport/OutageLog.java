package io.cornerstone.client.internal.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.internal.text.Log;
import java.util.concurrent.TimeUnit;

/**
 * Logs one line when an outage of an endpoint begins, and one when it ends. A single lost
 * connection or missed deadline is no outage. Thread-safe.
 */
final class OutageLog {
  private static final Log LOG = Log.of(OutageLog.class);

  /** Failures are an outage if they continue for this time without a success. */
  static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private enum State {
    WORKING,
    FAILING,
    OUT
  }

  private final Address address;
  private final Object lock = new Object();

  /** Changed with the lock held. */
  private volatile State state = State.WORKING;

  @GuardedBy("lock")
  private long failingSince;

  OutageLog(Address address) {
    this.address = address;
  }

  /**
   * Records a failure.
   *
   * @param isOutage whether this failure alone shows an outage
   */
  void failed(long now, Failure failure, boolean isOutage) {
    if (address.equals(Address.LOCAL) && failure.error() == null) {
      return; // An instance need not have a member, and a member that fails logs that itself.
    }
    synchronized (lock) {
      if (state == State.WORKING) {
        state = State.FAILING;
        failingSince = now;
      }
      if (state == State.OUT || (!isOutage && now - failingSince < OUTAGE_NANOS)) {
        return;
      }
      state = State.OUT;
    }
    String what = failure.error() == null ? "unreachable" : "unavailable";
    LOG.warn("endpoint {} is {}: {}", address, what, failure.text());
  }

  void succeeded() {
    if (state == State.WORKING) {
      return;
    }
    State before;
    synchronized (lock) {
      before = state;
      state = State.WORKING;
    }
    if (before == State.OUT) {
      LOG.info("endpoint {} has recovered and is reachable again", address);
    }
  }
}

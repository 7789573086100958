package io.cornerstone.client.lease;

import static java.util.Objects.requireNonNull;

/** The state of a lease that a client keeps alive. */
public sealed interface LeaseState {
  /** The last renewal was confirmed in time. */
  record Active() implements LeaseState {}

  /**
   * A confirmation is overdue, but the lease has not expired, or its lifetime is unknown. Work that
   * depends on the lease should finish. The lifetime is unknown before the first confirmation, and
   * after the machine may have been suspended.
   */
  record AtRisk() implements LeaseState {}

  /**
   * The lease must be considered expired.
   *
   * @param cause the reason
   */
  record Lost(LostCause cause) implements LeaseState {
    /** Checks the argument for null. */
    public Lost {
      requireNonNull(cause, "cause");
    }
  }

  /** The handle or the client was closed. */
  record Closed() implements LeaseState {}

  /** The reason why a lease was lost. */
  enum LostCause {
    /**
     * The server reported that the lease does not exist: it expired or was revoked. Also used if
     * the cluster has another history; see {@link KeepAlive#lossDetail}.
     */
    GONE_AT_SERVER,
    /** No server confirmed a renewal before the lease expired. */
    NOT_CONFIRMED_IN_TIME
  }

  /** Whether this is the last state of the lease. */
  default boolean isFinal() {
    return this instanceof Lost || this instanceof Closed;
  }
}

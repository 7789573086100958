package io.cornerstone.server.refusal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.protocol.EtcdError;

/**
 * A server refuses a request with an etcd error. Has no stack trace, because a refusal is a normal
 * answer and must be cheap.
 */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final EtcdError error;

  public RefusedException(EtcdError error) {
    super(requireNonNull(error, "error").message(), null, false, false);
    this.error = error;
  }

  /** The error that the client receives. */
  public EtcdError error() {
    return error;
  }
}

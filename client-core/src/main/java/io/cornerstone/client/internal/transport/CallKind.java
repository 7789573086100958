package io.cornerstone.client.internal.transport;

import io.cornerstone.protocol.wire.RangeRequest;

/**
 * Calls of one kind wait in one {@link CallLine}, and never behind those of another kind. So a bulk
 * of puts or gets delays neither the transactions of a lock nor the grant of a session.
 *
 * @param isSerializable whether it is a get that needs no quorum, and so goes on in an outage
 * @param hasHardTimeout whether the caller has set a timeout, which a long line would use up
 * @param isPart whether it is a batch of {@code putAll} or a page of a large read
 */
record CallKind(
    String method,
    boolean isWrite,
    boolean isSerializable,
    boolean hasHardTimeout,
    boolean isPart) {
  static CallKind of(CallSpec<?, ?, ?> spec, Object request, CallTimeout timeout, boolean isPart) {
    return new CallKind(
        spec.method().getFullMethodName(),
        spec.isWrite(),
        request instanceof RangeRequest range && range.getSerializable(),
        timeout.isHard(),
        isPart);
  }

  // The generated methods take milliseconds to link, which the first call of a client would pay.
  @Override
  public boolean equals(Object other) {
    return other instanceof CallKind kind
        && method.equals(kind.method)
        && isWrite == kind.isWrite
        && isSerializable == kind.isSerializable
        && hasHardTimeout == kind.hasHardTimeout
        && isPart == kind.isPart;
  }

  @Override
  public int hashCode() {
    return method.hashCode();
  }
}

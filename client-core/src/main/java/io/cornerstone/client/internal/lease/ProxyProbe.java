package io.cornerstone.client.internal.lease;

import io.cornerstone.client.internal.transport.MessageStream;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;

/**
 * Finds out whether a stream of keep-alives ends at etcd's gRPC proxy. Runs on the client loop.
 *
 * <p>That proxy forwards only the first request for a lease on a stream. It then renews the lease
 * on its own schedule, and answers each request with its next response. So an answer is up to a
 * third of the TTL late, may confirm a renewal from before the request, and the lease of a silent
 * client lives twice as long. A stream for each request has none of these faults, but costs more.
 *
 * <p>The probe is one request on each stream for lease 0, which never exists. A member answers with
 * a TTL of 0, and the proxy with -1.
 */
final class ProxyProbe {
  private enum State {
    DUE,
    SENT,
    MEMBER,
    PROXY // Final, because any later stream may end there too.
  }

  private State state = State.DUE;

  boolean hasFoundProxy() {
    return state == State.PROXY;
  }

  void streamOpened() {
    state = hasFoundProxy() ? state : State.DUE;
  }

  /** Sends the probe, unless this stream has had it. */
  void sendOnce(MessageStream<LeaseKeepAliveRequest> stream) {
    if (state == State.DUE) {
      state = State.SENT;
      stream.send(LeaseKeepAliveRequest.getDefaultInstance());
    }
  }

  /** Returns whether this is the answer to the probe. */
  boolean takes(LeaseKeepAliveResponse answer) {
    if (state != State.SENT || answer.getID() != 0) {
      return false;
    }
    state = answer.getTTL() < 0 ? State.PROXY : State.MEMBER;
    return true;
  }
}

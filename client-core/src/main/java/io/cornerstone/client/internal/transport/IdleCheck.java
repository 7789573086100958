package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.grpc.ConnectivityState;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects once to an endpoint of a client that is not used after its start, so that a wrong
 * address shows in the log. A server that accepts the connection gets no request, and the health of
 * the endpoint does not change.
 *
 * <p>Runs on the client loop.
 */
final class IdleCheck {
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Transport transport;
  private final Endpoint endpoint;
  private final long due;

  private IdleCheck(Transport transport, Endpoint endpoint) {
    this.transport = transport;
    this.endpoint = endpoint;
    this.due = now() + transport.config().connectTimeout().toNanos();
  }

  /** Checks all endpoints after a while, unless one of them has had a call by then. */
  static void schedule(Transport transport) {
    Loop.Timer _ = transport.seams().loop().schedule(IDLE_NANOS, () -> start(transport));
  }

  private static void start(Transport transport) {
    var endpoints = transport.pool().listed();
    if (endpoints.stream().noneMatch(Endpoint::wasCalled)) {
      endpoints.forEach(endpoint -> new IdleCheck(transport, endpoint).look());
    }
  }

  private void look() {
    if (transport.isClosed() || endpoint.wasCalled()) {
      return;
    }
    ConnectivityState state = endpoint.channel().getState(true);
    if (state == ConnectivityState.READY) {
      endpoint.worked();
      return;
    }
    if (state == ConnectivityState.SHUTDOWN) {
      return;
    }
    if (state == ConnectivityState.TRANSIENT_FAILURE) {
      // gRPC reveals the cause only to a call, which fails without being sent.
      Probe.checkToken(
          transport,
          endpoint.connection(),
          null,
          transport.config().connectTimeout(),
          this::report);
    } else if (now() - due >= 0) {
      Status late = Status.UNAVAILABLE.withDescription(ConnectFailures.TIMEOUT);
      report(Statuses.failure(endpoint.address(), false, late));
    } else {
      Loop.Timer _ = transport.seams().loop().schedule(LOOK_NANOS, this::look);
    }
  }

  private void report(@Nullable Failure failure) {
    if (failure != null && failure.blamesEndpoint() && !endpoint.isConnected()) {
      endpoint.log(now(), failure, true);
      endpoint.channel().enterIdle(); // Otherwise gRPC would keep connecting.
    }
  }

  private long now() {
    return transport.seams().clock().nanos();
  }
}

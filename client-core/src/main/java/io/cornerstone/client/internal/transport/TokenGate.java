package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.retry.FailureKind;
import io.cornerstone.protocol.EtcdError;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the messages of one stream in order, and ends the stream at the first one that reports
 * an outdated token.
 *
 * <p>Older servers report an outdated token of a watch as a missing permission. A read gets the
 * exact error, so the gate holds such a message back and sends a read with the token of the stream.
 * An outdated token never becomes valid again: if the member accepts it, all denials that arrived
 * before the read are genuine.
 *
 * <p>The flow control of the stream bounds the number of waiting messages. Runs on the client loop.
 */
final class TokenGate {
  private record Waiting(boolean isDenial, Runnable delivery) {}

  private final Transport transport;
  private final Endpoint endpoint;
  private final @Nullable String token;
  private final Consumer<Failure> endStream;

  /** Not empty while the token is checked; the first element is a denial. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  TokenGate(
      Transport transport, Endpoint endpoint, @Nullable String token, Consumer<Failure> endStream) {
    this.transport = transport;
    this.endpoint = endpoint;
    this.token = token;
    this.endStream = endStream;
  }

  /**
   * Delivers a message now, later or, if the stream ends, never.
   *
   * @param refusal the error in the message; null if there is none
   */
  void pass(@Nullable EtcdError refusal, Runnable delivery) {
    if (refusal != null && transport.tokens().isRejected(token, refusal)) {
      endStream.accept(Failure.of(true, refusal.wireCode(), refusal.message()));
      return;
    }
    boolean isDenial = refusal == EtcdError.PERMISSION_DENIED && transport.tokens().areUsed();
    if (waiting.isEmpty() && !isDenial) {
      delivery.run();
      return;
    }
    waiting.add(new Waiting(isDenial, delivery));
    if (waiting.size() == 1) {
      check();
    }
  }

  private void check() {
    int covered = waiting.size();
    Duration timeout = transport.config().callTimeout();
    Probe.checkToken(
        transport, endpoint.connection(), token, timeout, failure -> checked(covered, failure));
  }

  private void checked(int covered, @Nullable Failure failure) {
    if (failure != null
        && (failure.kind() != FailureKind.REFUSED
            || transport.tokens().isRejected(token, failure.error()))) {
      endStream.accept(failure);
      return;
    }
    for (int i = 0; !waiting.isEmpty() && (i < covered || !waiting.element().isDenial); i++) {
      waiting.remove().delivery.run();
    }
    if (!waiting.isEmpty()) {
      check();
    }
  }
}

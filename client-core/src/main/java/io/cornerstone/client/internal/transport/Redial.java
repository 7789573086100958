package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Probes a connection that fails and a candidate to replace it. The first to answer stays, or the
 * old one after the connect timeout. A handshake is no answer: a server at its limit completes it,
 * and refuses each call. Runs on the client loop.
 */
record Redial(Transport transport, Connection old, Connection candidate, Pauses deferred) {
  private static final long PROBE_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
  private static final Failure SILENCE =
      Failure.of(
          true, StatusCode.DEADLINE_EXCEEDED, "neither this connection nor a new one serves");

  /**
   * Whether a call must wait for a redial, since a write that was sent could not move. If so,
   * {@code retry} runs on the client loop after the redial or the given time. Thread-safe.
   */
  static boolean defers(Endpoint endpoint, long nanosMax, Runnable retry) {
    Redial redial = endpoint.redial;
    if (redial != null) {
      redial.transport.seams().loop().execute(() -> redial.deferred.begin(nanosMax, retry));
    }
    return redial != null;
  }

  void start() {
    transport.pauses().begin(transport.config().connectTimeout().toNanos(), () -> end(null));
    probe(old);
    probe(candidate);
  }

  private void probe(Connection one) {
    if (old.endpoint().redial != this) {
      return;
    }
    Duration timeout = transport.config().connectTimeout();
    if (one == old) {
      Probe.read(transport, old, timeout.toNanos(), new SentMark(), (answer, f) -> heard(old, f));
    } else {
      candidate.channel().resetConnectBackoff();
      Probe.checkToken(transport, candidate, null, timeout, f -> heard(candidate, f));
    }
  }

  private void heard(Connection one, @Nullable Failure failure) {
    if (failure == null || !failure.mayRetry(false)) { // A refusal is an answer too.
      end(one);
    } else {
      transport.pauses().begin(PROBE_PAUSE_NANOS, () -> probe(one));
    }
  }

  private void end(@Nullable Connection winner) {
    if (old.endpoint().redial != this) {
      return;
    }
    if (old.endpoint().endRedial(winner == candidate ? candidate : old)) {
      old.retire();
    } else {
      candidate.channel().shutdownNow();
    }
    if (winner == old) {
      old.succeeded();
    } else if (winner == null) {
      transport.pool().failed(old, SILENCE, transport.seams().clock().nanos()); // May dial again.
    }
    deferred.close();
  }
}

package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.retry.Failure;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides between a connection that fails and the new one of its endpoint. Meanwhile calls wait
 * unsent in the new channel. If that is not ready within the connect timeout, or when the old
 * connection answers a probe, it is dropped, and those calls are retried on the old connection.
 *
 * <p>Runs on the client loop.
 */
record Redial(Transport transport, Connection old, Connection fresh, long startedAt) {
  private static final long PROBE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  void start() {
    var unused = fresh.channel().getState(true);
    probe(transport.config().connectTimeout().toNanos());
  }

  private void probe(long nanos) {
    Probe.read(
        transport,
        old,
        nanos,
        new SentMark(),
        (answer, failure) -> {
          if (failure == null || !failure.mayRetry(false)) { // A refusal is an answer too.
            decide(null);
          } else {
            long pause = Math.min(leftNanos(), PROBE_PAUSE_NANOS);
            transport.pauses().begin(pause, () -> probeAgain(failure));
          }
        });
  }

  private void probeAgain(Failure last) {
    long left = leftNanos();
    if (left == 0 || fresh.endpoint().isConnected() || transport.isClosed()) {
      decide(last);
    } else {
      probe(left);
    }
  }

  private long leftNanos() {
    long end = startedAt + transport.config().connectTimeout().toNanos();
    return Math.max(0, end - transport.env().clock().nanos());
  }

  private void decide(@Nullable Failure ofOld) {
    if (!transport.pool().goBackUnlessReady(fresh, old)) {
      old.retire();
    } else if (ofOld == null) {
      old.succeeded();
    } else {
      transport.pool().failed(old, ofOld, startedAt); // May dial again.
    }
  }
}

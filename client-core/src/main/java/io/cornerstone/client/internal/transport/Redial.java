package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.retry.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Decides between a connection that fails and the new one of its endpoint. Meanwhile calls wait
 * unsent in the new channel. If that is not ready within the connect timeout, or when the old
 * connection answers a probe, it is dropped, and those calls are retried on the old connection.
 *
 * <p>Runs on the client loop.
 */
record Redial(Transport transport, Connection old, Connection fresh, long startedAt) {
  void start() {
    var unused = fresh.channel().getState(true);
    long nanos = transport.config().connectTimeout().toNanos();
    Probe.read(
        transport,
        old,
        nanos,
        new SentMark(),
        (answer, failure) -> {
          if (failure == null || !failure.mayRetry(false)) { // A refusal is an answer too.
            decide(null);
          } else {
            long left = startedAt + nanos - transport.env().clock().nanos();
            transport.pauses().begin(Math.max(0, left), () -> decide(failure));
          }
        });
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

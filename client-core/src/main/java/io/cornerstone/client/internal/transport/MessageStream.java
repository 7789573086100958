package io.cornerstone.client.internal.transport;

import io.cornerstone.client.Diagnosis;

/**
 * A long-lived stream of requests. All methods are called on the client loop. {@link StreamKeeper}
 * implements it over gRPC.
 *
 * @param <Q> the type of the requests
 */
public interface MessageStream<Q> {
  /** Opens a stream if none is open or being opened. */
  void ensureOpen();

  /**
   * Sends on the current stream. Without a stream, the request is dropped, because its user repeats
   * it when a stream opens.
   */
  void send(Q request);

  /** Replaces the current stream, because its endpoint does not work properly. */
  void restart(String reason);

  /** Replaces the current stream, although its endpoint works. */
  void replace(String reason);

  /** The state of the stream. */
  Diagnosis.Stream diagnose();

  /** Ends the stream permanently. */
  void close();
}

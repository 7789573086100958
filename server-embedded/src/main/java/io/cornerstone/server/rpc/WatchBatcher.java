package io.cornerstone.server.rpc;

import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.rpc.budget.MessageBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Joins the small responses that a watch stream sends in a row into {@link MessageBatch}es. Event
 * loop of the stream only.
 */
final class WatchBatcher {
  /** With its last response, a batch is still small for the budget of responses. */
  static final int BYTES_MAX = 24 << 10;

  private static final int RESPONSES_MAX = 512;

  private final WatchEncoder encoder;
  private final BooleanSupplier takesBatches;
  private final Consumer<Object> client;
  private List<WatchResponse> waiting = List.of();
  private int bytes;

  /**
   * @param client sends a response or a batch
   */
  WatchBatcher(WatchEncoder encoder, BooleanSupplier takesBatches, Consumer<Object> client) {
    this.takesBatches = takesBatches;
    this.encoder = encoder;
    this.client = client;
  }

  /** Sends a response after all earlier ones, at the next {@link #flush} at the latest. */
  void add(WatchResponse response) {
    final int size = response.getSerializedSize();
    if (size > WatchEncoder.SHARED_BYTES_MAX || !takesBatches.getAsBoolean()) {
      flush();
      client.accept(response);
      return;
    }
    if (waiting.isEmpty()) {
      waiting = new ArrayList<>();
    }
    waiting.add(response);
    bytes += size;
    if (bytes >= BYTES_MAX || waiting.size() == RESPONSES_MAX) {
      flush();
    }
  }

  void flush() {
    final List<WatchResponse> responses = waiting;
    final int size = bytes;
    waiting = List.of();
    bytes = 0;
    if (responses.size() == 1) {
      client.accept(responses.get(0));
    } else if (!responses.isEmpty()) {
      final MessageBatch batch = new MessageBatch(responses.size(), size);
      for (WatchResponse response : responses) {
        encoder.encode(response, batch.next(response.getSerializedSize()));
      }
      client.accept(batch);
    }
  }
}

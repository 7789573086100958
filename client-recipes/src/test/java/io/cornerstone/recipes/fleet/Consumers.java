package io.cornerstone.recipes.fleet;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Starts the consumers of a {@link QueueFleet}. */
final class Consumers {
  /** The name of the queue and of the timers. */
  static final String NAME = "work";

  private Consumers() {}

  /**
   * @param handler gets the payload, and returns the work
   */
  static AutoCloseable start(
      Client client,
      boolean isOfTimers,
      int lanes,
      Codec<String> codec,
      Function<String, Callable<?>> handler) {
    Coordinator coordinator = Coordinator.of(client);
    var _ =
        isOfTimers
            ? coordinator
                .timers(NAME, codec)
                .onDue(lanes, run -> handler.apply(run.payload()).call())
            : coordinator.queue(NAME, codec).onItem(lanes, item -> handler.apply(item).call());
    return coordinator;
  }

  /** The codec of a release that does not know the payloads. */
  static final class Outdated implements Codec<String> {
    @Override
    public Bytes encode(String value) {
      return Bytes.of(value);
    }

    @Override
    public String decode(Bytes bytes) {
      throw new IllegalArgumentException("unknown format");
    }
  }
}

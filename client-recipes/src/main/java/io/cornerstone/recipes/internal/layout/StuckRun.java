package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import java.time.Instant;
import java.util.Optional;

/**
 * The value of a key under {@link QueueKeys#allStuck}: a handler that still runs after its timeout.
 * Pure.
 *
 * @param worker the name of the instance that runs the handler
 * @param timedOutAt by the clock of that instance
 * @param delivery the number of the attempt, from 1
 */
public record StuckRun(String itemId, String worker, Instant timedOutAt, int delivery) {
  public Bytes encode() {
    return new Fields()
        .with("item", itemId)
        .with("worker", worker)
        .with("timed-out", timedOutAt)
        .with("delivery", delivery)
        .encodeVersioned();
  }

  /** Returns empty for foreign data, and for the format of a later release. */
  public static Optional<StuckRun> decode(Bytes value) {
    return Fields.decodeVersioned(
        value,
        fields ->
            new StuckRun(
                fields.text("item"),
                fields.text("worker"),
                fields.time("timed-out"),
                fields.count("delivery")));
  }
}

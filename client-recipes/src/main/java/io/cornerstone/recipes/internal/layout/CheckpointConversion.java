package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import java.util.Optional;

/**
 * The progress of a conversion of checkpoints that needs several transactions. Each of them but the
 * last writes it. Pure.
 *
 * @param from the count whose checkpoints are still the current ones
 * @param since those of them that were saved up to this revision are outdated
 * @param next the partitions of {@code to} below this one are converted
 */
public record CheckpointConversion(int from, long since, int to, int next) {
  /** Empty for foreign data, and for a later version. */
  public static Optional<CheckpointConversion> decode(Bytes value) {
    return Fields.decodeVersioned(
            value,
            fields ->
                new CheckpointConversion(
                    fields.count("from"),
                    fields.number("since"),
                    fields.count("to"),
                    fields.count("next")))
        .filter(progress -> progress.next >= 0 && progress.next < progress.to);
  }

  public Bytes encode() {
    return new Fields()
        .with("from", from)
        .with("since", since)
        .with("to", to)
        .with("next", next)
        .encodeVersioned();
  }
}

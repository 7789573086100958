package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.queue.ItemFailure;
import java.util.Optional;

/** The {@link Fields} in a key under {@link KeyParts#LAST_ERROR}. Pure. */
public final class FailureFormat {
  private FailureFormat() {}

  public static Bytes encode(ItemFailure failure) {
    return new Fields()
        .with("time", failure.time().toEpochMilli())
        .with("worker", failure.worker())
        .with("delivery", failure.delivery())
        .with("error", failure.error())
        .encode();
  }

  /** Empty for foreign data. */
  public static Optional<ItemFailure> decode(Bytes value) {
    return Fields.decode(
        value,
        fields ->
            new ItemFailure(
                fields.text("error"),
                fields.epochMillis("time"),
                fields.text("worker"),
                fields.count("delivery")));
  }
}

package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import java.time.Instant;
import java.util.Optional;

/** The {@link Fields} in the key {@link QueueKeys#lastError}. Pure. */
public final class FailureFormat {
  private FailureFormat() {}

  public static Bytes encode(StoredFailure failure) {
    return encode(failure, 0);
  }

  /**
   * Also stores when the item can be taken again.
   *
   * @param dueMillis 0 if it has no back-off
   */
  public static Bytes encode(StoredFailure failure, long dueMillis) {
    return new Fields()
        .with("time", failure.time().toEpochMilli())
        .with("worker", failure.worker())
        .with("delivery", failure.delivery())
        .withAny("due", Optional.of(dueMillis).filter(time -> time > 0))
        .with("error", failure.error())
        .encode();
  }

  /** Empty for foreign data. */
  public static Optional<StoredFailure> decode(Bytes value) {
    return Fields.decode(
        value,
        fields ->
            new StoredFailure(
                fields.text("error"),
                fields.epochMillis("time"),
                fields.text("worker"),
                fields.count("delivery")));
  }

  /** The end of the back-off after a failure, or the time of the failure if no end is stored. */
  public static Optional<Instant> dueAgainAt(Bytes value) {
    return Fields.decode(value, fields -> fields.epochMillis(fields.has("due") ? "due" : "time"));
  }
}

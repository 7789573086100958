package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import java.time.Instant;
import java.util.Optional;

/**
 * The value of the key {@code <name>!once}, which exists once the work has completed. Pure.
 *
 * @param completed by the clock of the instance
 */
public record OnceRecord(String instance, Instant completed) {
  private static final String SUFFIX = "!once";

  public static Bytes key(String name) {
    return Bytes.of(name + SUFFIX);
  }

  /** The lock that the work runs under. */
  public static String lockName(String name) {
    return name + SUFFIX;
  }

  /** The name of the work, if a key has the form of a record. */
  public static Optional<String> nameOf(Bytes key) {
    return KeyParts.nameBefore(key, SUFFIX);
  }

  /** Empty for a value of another version, or of something else. */
  public static Optional<OnceRecord> decode(Bytes value) {
    return Fields.decodeVersioned(
        value, fields -> new OnceRecord(fields.text("instance"), fields.epochMillis("completed")));
  }

  public Bytes encode() {
    return new Fields()
        .with("instance", instance)
        .with("completed", completed.toEpochMilli())
        .encodeVersioned();
  }
}

package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import java.util.Arrays;
import java.util.Optional;

/**
 * A dead letter of a queue.
 *
 * @param payload at most its first {@link #PAYLOAD_BYTES_MAX} bytes
 * @param payloadBytes the size of the whole payload
 * @param failure the last one that a worker has recorded
 */
public record DeadItem(
    Recipe.Item item, Bytes payload, int payloadBytes, Optional<StoredFailure> failure) {
  public static final int PAYLOAD_BYTES_MAX = 4_096;

  /** Cuts a payload in UTF-8 between two characters, so that its start is still text. */
  static DeadItem of(Recipe.Item item, Bytes payload, Optional<StoredFailure> failure) {
    int size = Math.min(payload.size(), PAYLOAD_BYTES_MAX);
    if (size < payload.size() && Bytes.of(payload.utf8()).equals(payload)) {
      while ((payload.unsignedAt(size) & 0xc0) == 0x80) {
        size--;
      }
    }
    return new DeadItem(
        item, Bytes.of(Arrays.copyOf(payload.toByteArray(), size)), payload.size(), failure);
  }

  /** Says in one line why it is a dead letter. */
  public String cause() {
    String unknown = "unknown: its last consumer ended, gave it back, or stored no error";
    return failure
        .map(last -> {
          String error = last.error().lines().findFirst().orElse("");
          return last.delivery() < item.deliveries() ? unknown + "; before: " + error : error;
        })
        .orElse(unknown);
  }
}

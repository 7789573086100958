package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;

/**
 * A dead letter of a queue.
 *
 * @param payload its first {@link #PAYLOAD_BYTES_MAX} bytes
 * @param payloadBytes the size of the whole payload
 */
public record DeadItem(Recipe.Item item, Bytes payload, int payloadBytes) {
  public static final int PAYLOAD_BYTES_MAX = 4_096;
}

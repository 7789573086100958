package io.cornerstone.recipes.queue.internal.scan;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.util.List;
import java.util.Set;

/**
 * A read that has found no free item for this consumer.
 *
 * @param revision at which that was so
 * @param delayed the keys of the first delayed items
 * @param hasMoreDelayed whether others follow them
 * @param sweepMillis when to look for items below the {@link ScanStart}; {@link #NEVER} if the read
 *     did
 * @param heldBack the free items that this consumer must leave to others
 * @param yielded how many further items it leaves to the consumers ahead of it
 */
public record EmptyRead(
    long revision,
    List<Bytes> delayed,
    boolean hasMoreDelayed,
    long sweepMillis,
    Set<KeyValue> heldBack,
    int yielded) {
  /** A time that does not come. */
  public static final long NEVER = Long.MAX_VALUE;
}

package io.cornerstone.client.internal.watch;

import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.protocol.wire.Event;
import java.util.ArrayList;
import java.util.List;

/** The received parts of a split message. They count toward a budget until they are taken. */
final class Fragments {
  /** The heap of a decoded key-value and its share of the event, apart from the encoded bytes. */
  private static final int KEY_VALUE_BYTES = 150;

  private final JoinBudget.Claim claim;
  private final List<Event> events = new ArrayList<>();
  private long bytes;

  Fragments(JoinBudget budget) {
    this.claim = budget.claim();
  }

  /** Returns false if the events do not fit. */
  boolean add(List<Event> part) {
    for (Event event : part) {
      bytes += event.getSerializedSize() + (event.hasPrevKv() ? 2L : 1L) * KEY_VALUE_BYTES;
    }
    events.addAll(part);
    return claim.resize(bytes);
  }

  /** The heap of the events so far. */
  long bytes() {
    return bytes;
  }

  /** Returns all events so far. Call it once. */
  List<Event> take() {
    claim.release();
    return events;
  }
}

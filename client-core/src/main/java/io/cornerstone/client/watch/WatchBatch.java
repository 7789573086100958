package io.cornerstone.client.watch;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Header;
import java.util.List;

/**
 * All events of one or more complete revisions.
 *
 * @param header of the server's message; its revision is the current one at that time
 * @param events at least one event, in order of revisions
 */
public record WatchBatch(Header header, List<WatchEvent> events) {
  /** Checks the arguments for null. */
  public WatchBatch {
    requireNonNull(header, "header");
    requireNonNull(events, "events");
  }

  /** The last revision in the batch. All events up to it have been delivered. */
  public long revision() {
    return events.getLast().modRevision();
  }
}

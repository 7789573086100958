package io.cornerstone.server.apply;

import com.google.protobuf.Message;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Event;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command: a response or an error.
 *
 * @param response the response message without a header; null if the command was refused, or if it
 *     was applied and its response was dropped
 * @param error the reason for the refusal; null if the command succeeded
 * @param revision the revision for the response header
 * @param events the changes, in order
 * @param comparisons {@link TxnPlan#comparisons} if a response of a transaction was dropped
 */
public record Outcome(
    @Nullable Message response,
    @Nullable EtcdError error,
    long revision,
    List<Event> events,
    List<Boolean> comparisons) {
  /** For all but a dropped response of a transaction. */
  public Outcome(
      @Nullable Message response, @Nullable EtcdError error, long revision, List<Event> events) {
    this(response, error, revision, events, List.of());
  }
}

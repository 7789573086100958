package io.cornerstone.server.request;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.refusal.RefusedException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A proposed command whose caller waits for the result.
 *
 * @param requestId identifies the command when it is applied
 * @param command the encoded command, as written to the log
 * @param startNanos time of arrival on the monotonic clock
 * @param isConfig whether it changes the configuration of Raft
 */
public record Proposal(
    long requestId,
    ByteString command,
    long startNanos,
    CompletableFuture<Outcome> result,
    boolean isConfig) {
  /** A command that does not change the configuration. */
  public Proposal(
      long requestId, ByteString command, long startNanos, CompletableFuture<Outcome> result) {
    this(requestId, command, startNanos, result, false);
  }

  void complete(Outcome outcome) {
    final @Nullable EtcdError error = outcome.error();
    if (error == null) {
      result.complete(outcome);
    } else {
      refuse(error);
    }
  }

  void refuse(EtcdError error) {
    result.completeExceptionally(new RefusedException(error));
  }
}

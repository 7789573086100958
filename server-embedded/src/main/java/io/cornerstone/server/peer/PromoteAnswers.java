package io.cornerstone.server.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.peer.wire.PromoteAnswer;
import io.cornerstone.server.refusal.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the answer to a forwarded promotion. Unlike other peer calls, it transmits the reason of
 * a refusal.
 */
final class PromoteAnswers {
  private PromoteAnswers() {}

  /** Exactly one of the fields is set. */
  record Verdict(@Nullable MemberPromoteResponse response, @Nullable EtcdError error) {}

  /** Converts a refusal to a value. Other failures remain failures. */
  static CompletableFuture<Verdict> orRefusal(CompletableFuture<MemberPromoteResponse> result) {
    return result.handle((response, failure) -> {
      if (failure == null) {
        return new Verdict(response, null);
      }
      final Throwable cause = Completions.unwrap(failure);
      if (cause instanceof RefusedException refused) {
        return new Verdict(null, refused.error());
      }
      throw new CompletionException(cause);
    });
  }

  static PromoteAnswer encode(Verdict verdict) {
    final PromoteAnswer.Builder answer = PromoteAnswer.newBuilder();
    if (verdict.error() != null) {
      answer.setError(verdict.error().message());
    } else if (verdict.response() != null) {
      answer.setResponse(verdict.response().toByteString());
    }
    return answer.build();
  }

  static MemberPromoteResponse decode(PromoteAnswer answer) {
    if (!answer.getError().isEmpty()) {
      throw new RefusedException(
          EtcdError.fromMessage(answer.getError())
              .orElseThrow(() -> new IllegalStateException(answer.getError())));
    }
    try {
      return MemberPromoteResponse.parseFrom(answer.getResponse());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("malformed answer from the leader", e);
    }
  }
}

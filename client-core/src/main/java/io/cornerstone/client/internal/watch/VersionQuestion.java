package io.cornerstone.client.internal.watch;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.StatusRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks a member for its version, to learn its {@link CompactionRule}. Runs on the client loop. */
final class VersionQuestion {

  private final Transport transport;
  private final Consumer<CompactionRule> whenAnswered;
  private @Nullable CompletableFuture<CompactionRule> pending;

  /**
   * @param whenAnswered gets the rule, or {@code UNKNOWN} if the member did not answer
   */
  VersionQuestion(Transport transport, Consumer<CompactionRule> whenAnswered) {
    this.transport = transport;
    this.whenAnswered = whenAnswered;
  }

  /** Asks the member at this endpoint, unless a question is pending. */
  void ask(String endpoint) {
    if (pending != null) {
      return;
    }
    CompletableFuture<CompactionRule> call =
        transport.callAt(
            endpoint,
            CallSpec.read(
                MaintenanceGrpc.getStatusMethod(), a -> CompactionRule.of(a.getVersion())),
            StatusRequest.getDefaultInstance(),
            transport.config().callTimeout());
    pending = call;
    var _ =
        call.whenComplete((rule, failure) ->
            transport
                .seams()
                .loop()
                .execute(() -> answered(call, failure == null ? rule : after(failure))));
  }

  /** Drops the pending question. */
  void cancel() {
    CompletableFuture<CompactionRule> call = pending;
    pending = null;
    if (call != null) {
      call.cancel(false);
    }
  }

  private void answered(CompletableFuture<CompactionRule> call, CompactionRule rule) {
    if (call == pending) {
      pending = null;
      whenAnswered.accept(rule);
    }
  }

  /** The old versions answer every caller, so a server that refuses is none of them. */
  private static CompactionRule after(Throwable failure) {
    boolean isRefused = failure instanceof EtcdException e && !e.isTransient();
    return isRefused ? CompactionRule.KEEPS_DELETIONS : CompactionRule.UNKNOWN;
  }
}

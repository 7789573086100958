package io.cornerstone.recipes.internal.work;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.layout.TraceParent;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells the interceptor of a coordinator about the puts to all queues on its sessions. */
public final class PutTracer {
  private static final Log LOG = Log.of(PutTracer.class);

  private final WorkInterceptor interceptor;

  private PutTracer(WorkInterceptor interceptor) {
    this.interceptor = interceptor;
  }

  /** Attaches a tracer. This call must come before the first queue is opened on these sessions. */
  public static void attach(SessionKeeper sessions, WorkInterceptor interceptor) {
    var _ =
        SessionAccess.get().attachment(sessions, PutTracer.class, () -> new PutTracer(interceptor));
  }

  /** Returns the tracer that a coordinator has attached, or one that traces nothing. */
  public static PutTracer of(SessionKeeper sessions) {
    return SessionAccess.get()
        .attachment(
            sessions, PutTracer.class, () -> new PutTracer(WorkInterceptor.Invocation::proceed));
  }

  /**
   * Returns the span to store with an item. A broken tracer must not lose the item, so this never
   * fails.
   */
  public Optional<TraceParent> onPut(String queue, CompletableFuture<?> put) {
    CompletableFuture<Void> ended = new ParkingFuture<>();
    var _ =
        put.whenComplete((id, failure) -> {
          if (failure == null) {
            ended.complete(null);
          } else {
            ended.completeExceptionally(Failures.unwrap(failure));
          }
        });
    try {
      return interceptor.onPut(queue, ended).map(PutTracer::parse);
    } catch (Throwable e) {
      LOG.warn("an interceptor has failed; the item is put without a trace: queue={}", queue, e);
      return Optional.empty();
    }
  }

  private static TraceParent parse(String text) {
    return TraceParent.parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException("not a traceparent of version 00: " + Printable.of(text)));
  }
}

package io.cornerstone.cli.proxy.upstream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A call that is sent only when its member is admitted, and otherwise ends with the refusal. It
 * buffers what gRPC would buffer while it connects, and for no longer. Thread-safe.
 */
final class HeldCall<Q, P> extends ClientCall<Q, P> {
  private enum State {
    HELD,
    PASSING,
    REFUSED
  }

  private final ClientCall<Q, P> call;
  private final CompletableFuture<Status> admission;

  @GuardedBy("this")
  private final Queue<Runnable> steps = new ArrayDeque<>();

  /** Changed with the lock held. */
  private volatile State state = State.HELD;

  HeldCall(ClientCall<Q, P> call, CompletableFuture<Status> admission) {
    this.call = call;
    this.admission = admission;
  }

  @Override
  public void start(Listener<P> listener, Metadata headers) {
    run(() -> call.start(listener, headers));
    var _ =
        admission.thenAccept(verdict -> {
          if (verdict.isOk()) {
            release();
          } else {
            refuse();
            listener.onClose(verdict, new Metadata());
          }
        });
  }

  @Override
  public void request(int messages) {
    run(() -> call.request(messages));
  }

  @Override
  public void sendMessage(Q message) {
    run(() -> call.sendMessage(message));
  }

  @Override
  public void halfClose() {
    run(call::halfClose);
  }

  @Override
  public void cancel(@Nullable String message, @Nullable Throwable cause) {
    run(() -> call.cancel(message, cause));
  }

  @Override
  public boolean isReady() {
    return state == State.PASSING && call.isReady();
  }

  private void run(Runnable step) {
    synchronized (this) {
      if (state == State.HELD) {
        steps.add(step);
      }
      if (state != State.PASSING) {
        return;
      }
    }
    step.run();
  }

  /** Without the lock, because a step may call the listener. */
  private void release() {
    for (Runnable step = nextStep(); step != null; step = nextStep()) {
      try {
        step.run();
      } catch (RuntimeException e) {
        call.cancel("the request could not be sent", e);
      }
    }
  }

  private synchronized @Nullable Runnable nextStep() {
    if (steps.isEmpty()) {
      state = State.PASSING;
    }
    return steps.poll();
  }

  private synchronized void refuse() {
    state = State.REFUSED;
    steps.clear();
  }
}

package io.cornerstone.server.rpc.caller;

import io.grpc.ServerCall;
import io.grpc.SynchronizationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the events of a call until its handler begins, and passes them on in order. */
final class DelayedListener<Q> extends ServerCall.Listener<Q> {
  // Events come on the event loop, while the handler begins on another thread.
  private final SynchronizationContext turn;

  // The fields below are accessed only within the context.
  private final List<Consumer<ServerCall.Listener<Q>>> early = new ArrayList<>();
  private ServerCall.@Nullable Listener<Q> handler;

  /**
   * @param onFailure receives exceptions of the handler
   */
  DelayedListener(Consumer<Throwable> onFailure) {
    this.turn = new SynchronizationContext((thread, failure) -> onFailure.accept(failure));
  }

  /** Begins the call. */
  void begin(Supplier<ServerCall.Listener<Q>> start) {
    turn.execute(() -> {
      ServerCall.Listener<Q> begun = start.get();
      handler = begun;
      early.forEach(event -> event.accept(begun));
      early.clear();
    });
  }

  private void pass(Consumer<ServerCall.Listener<Q>> event) {
    turn.execute(() -> {
      ServerCall.Listener<Q> begun = handler;
      if (begun == null) {
        early.add(event);
      } else {
        event.accept(begun);
      }
    });
  }

  @Override
  public void onMessage(Q message) {
    pass(to -> to.onMessage(message));
  }

  @Override
  public void onHalfClose() {
    pass(ServerCall.Listener::onHalfClose);
  }

  @Override
  public void onCancel() {
    pass(ServerCall.Listener::onCancel);
  }

  @Override
  public void onComplete() {
    pass(ServerCall.Listener::onComplete);
  }

  @Override
  public void onReady() {
    pass(ServerCall.Listener::onReady);
  }
}

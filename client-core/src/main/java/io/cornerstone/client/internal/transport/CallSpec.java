package io.cornerstone.client.internal.transport;

import io.cornerstone.protocol.EtcdError;
import io.grpc.MethodDescriptor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The properties of an RPC that the client calls.
 *
 * @param method the RPC
 * @param isWrite whether a request must not be sent again if it may have been applied
 * @param result converts the response to a result of the public API
 * @param repeat how a write can be repeated safely; null if it cannot
 * @param waits whether the server answers only when it is the caller's turn, as for a lock
 */
public record CallSpec<Q, P, R>(
    MethodDescriptor<Q, P> method,
    boolean isWrite,
    Function<P, R> result,
    @Nullable Repeat<R> repeat,
    boolean waits) {
  /**
   * For writes that the server refuses if they were applied before, because they create something
   * under a unique id.
   *
   * @param refusal the error that shows that the write was applied before
   * @param result supplies the result in this case
   */
  public record Repeat<R>(EtcdError refusal, Supplier<R> result) {}

  public static <Q, P, R> CallSpec<Q, P, R> read(
      MethodDescriptor<Q, P> method, Function<P, R> result) {
    return new CallSpec<>(method, false, result, null, false);
  }

  public static <Q, P, R> CallSpec<Q, P, R> write(
      MethodDescriptor<Q, P> method, Function<P, R> result) {
    return new CallSpec<>(method, true, result, null, false);
  }

  public static <Q, P, R> CallSpec<Q, P, R> repeatableWrite(
      MethodDescriptor<Q, P> method, Function<P, R> result, Repeat<R> repeat) {
    return new CallSpec<>(method, true, result, repeat, false);
  }

  public static <Q, P, R> CallSpec<Q, P, R> waitingWrite(
      MethodDescriptor<Q, P> method, Function<P, R> result) {
    return new CallSpec<>(method, true, result, null, true);
  }

  /** Whether the request may be sent again although it may have been applied. */
  boolean mayRepeat() {
    return !isWrite || repeat != null;
  }
}

package io.cornerstone.server.rpc;

import io.cornerstone.server.rpc.budget.ClientSocket;
import io.cornerstone.server.rpc.budget.Reply;
import io.cornerstone.server.rpc.call.UnaryCall;
import io.grpc.ServerCallHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends a small reply from the event loop of its connection, which must wake for it anyway. That
 * thread has the objects of the call in its processor's cache, and buffers of its own. With many
 * puts in flight, this gains a tenth over sending from the apply thread.
 */
final class ReplySender implements UnaryCall.Sender<Reply> {
  /** A larger reply is sent at once, since the memory budget counts it only from then on. */
  static final int QUEUED_BYTES_MAX = 512;

  private final @Nullable EventExecutor loop; // Null for a client without a socket.

  ReplySender(@Nullable EventExecutor loop) {
    this.loop = loop;
  }

  /** Returns the handler of a unary method. Both functions may refuse a call by an exception. */
  static <Q, T> ServerCallHandler<Q, Reply> serving(
      Function<Q, CompletableFuture<T>> handler, Function<T, Reply> toReply) {
    return (call, headers) -> {
      final ClientSocket socket = call.getAttributes().get(ClientSocket.KEY);
      final ReplySender sender =
          new ReplySender(socket == null ? null : socket.channel().eventLoop());
      final ServerCalls.UnaryMethod<Q, Reply> method =
          (request, observer) ->
              UnaryCall.answerWith(observer, () -> handler.apply(request), toReply, sender);
      return ServerCalls.asyncUnaryCall(method).startCall(call, headers);
    };
  }

  @Override
  public void send(StreamObserver<Reply> observer, Reply reply) {
    if (loop == null || loop.inEventLoop() || reply.size() > QUEUED_BYTES_MAX) {
      UnaryCall.send(observer, reply);
      return;
    }
    try {
      loop.execute(() -> UnaryCall.send(observer, reply));
    } catch (RejectedExecutionException e) {
      // The server has stopped, and closed the connection.
    }
  }
}

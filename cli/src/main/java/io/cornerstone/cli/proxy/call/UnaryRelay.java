package io.cornerstone.cli.proxy.call;

import io.cornerstone.cli.proxy.upstream.NewestRevision;
import io.cornerstone.cli.proxy.upstream.Reply;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Answers unary calls with the status, metadata and bytes of a reply.
 *
 * @param source gets the reply for the metadata and request of a call
 */
public record UnaryRelay(
    NewestRevision newest, BiFunction<Metadata, byte[], CompletableFuture<Reply>> source)
    implements ServerCallHandler<byte[], byte[]> {
  @Override
  public ServerCall.Listener<byte[]> startCall(
      ServerCall<byte[], byte[]> client, Metadata headers) {
    return new SingleRequest(client) {
      @Override
      void serve(byte[] request) {
        var _ =
            source
                .apply(headers, request)
                .exceptionally(failure -> Reply.failed(Status.fromThrowable(failure)))
                .thenAccept(reply -> answer(client, reply));
      }
    }.start();
  }

  private void answer(ServerCall<byte[], byte[]> client, Reply reply) {
    if (reply.isOk()) {
      newest.raise(NewestRevision.of(reply.message()));
      client.sendHeaders(reply.headers());
      client.sendMessage(reply.message());
    }
    client.close(reply.status(), reply.trailers());
  }
}

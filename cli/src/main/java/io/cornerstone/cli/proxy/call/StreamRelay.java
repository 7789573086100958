package io.cornerstone.cli.proxy.call;

import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Forwards calls with one request and a stream of responses, at the pace at which the client reads.
 *
 * @param rewrite returns the request to send
 * @param observer sees each response before the client does
 */
public record StreamRelay(
    Upstreams members, UnaryOperator<byte[]> rewrite, Consumer<byte[]> observer)
    implements ServerCallHandler<byte[], byte[]> {
  @Override
  public ServerCall.Listener<byte[]> startCall(
      ServerCall<byte[], byte[]> client, Metadata headers) {
    Responses responses =
        new Responses(client, members.pick().newCall(client.getMethodDescriptor()), observer);
    return new SingleRequest(client) {
      @Override
      void serve(byte[] request) {
        responses.start(headers, rewrite.apply(request));
      }

      @Override
      public void onReady() {
        responses.resume();
      }
    }.start();
  }

  private static final class Responses extends ClientCall.Listener<byte[]> {
    private final ServerCall<byte[], byte[]> client;
    private final ClientCall<byte[], byte[]> member;
    private final Consumer<byte[]> observer;
    private final AtomicBoolean isPaused = new AtomicBoolean();

    Responses(
        ServerCall<byte[], byte[]> client,
        ClientCall<byte[], byte[]> member,
        Consumer<byte[]> observer) {
      this.client = client;
      this.member = member;
      this.observer = observer;
    }

    void start(Metadata headers, byte[] request) {
      member.start(this, Wire.copy(headers));
      member.request(1);
      try {
        member.sendMessage(request);
        member.halfClose();
      } catch (StatusRuntimeException e) {
        member.cancel("malformed request", e);
      }
    }

    void resume() {
      if (client.isReady() && isPaused.compareAndSet(true, false)) {
        member.request(1);
      }
    }

    @Override
    public void onHeaders(Metadata headers) {
      client.sendHeaders(headers);
    }

    @Override
    public void onMessage(byte[] response) {
      observer.accept(response);
      client.sendMessage(response);
      isPaused.set(true);
      resume();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      client.close(Wire.forClient(status), trailers);
    }
  }
}

package io.cornerstone.client.internal.transport;

import io.cornerstone.protocol.library.NettyLocals;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A channel that leaves no {@link NettyLocals} on the threads of its callers.
 *
 * <p>gRPC runs Netty's code on the calling thread in two cases. It takes the buffer for a large
 * message from the pool. And any thread that enters a channel may have to run the channel's pending
 * tasks, one of which sets up a connection.
 */
final class TidyChannel extends ManagedChannel {
  private final ManagedChannel channel;

  TidyChannel(ManagedChannel channel) {
    this.channel = channel;
  }

  @Override
  public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
    try (NettyLocals _ = NettyLocals.temporary()) {
      return new Call<>(channel.newCall(method, options));
    }
  }

  @Override
  public ConnectivityState getState(boolean requestConnection) {
    if (!requestConnection) {
      return channel.getState(false); // It only reads a field.
    }
    try (NettyLocals _ = NettyLocals.temporary()) {
      return channel.getState(true);
    }
  }

  @Override
  public void notifyWhenStateChanged(ConnectivityState source, Runnable callback) {
    try (NettyLocals _ = NettyLocals.temporary()) {
      channel.notifyWhenStateChanged(source, callback);
    }
  }

  @Override
  public void resetConnectBackoff() {
    try (NettyLocals _ = NettyLocals.temporary()) {
      channel.resetConnectBackoff();
    }
  }

  @Override
  public void enterIdle() {
    try (NettyLocals _ = NettyLocals.temporary()) {
      channel.enterIdle();
    }
  }

  @Override
  public ManagedChannel shutdown() {
    try (NettyLocals _ = NettyLocals.temporary()) {
      channel.shutdown();
    }
    return this;
  }

  @Override
  public ManagedChannel shutdownNow() {
    try (NettyLocals _ = NettyLocals.temporary()) {
      channel.shutdownNow();
    }
    return this;
  }

  @Override
  public boolean isShutdown() {
    return channel.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return channel.isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return channel.awaitTermination(timeout, unit);
  }

  @Override
  public String authority() {
    return channel.authority();
  }

  private static final class Call<Q, P> extends SimpleForwardingClientCall<Q, P> {
    Call(ClientCall<Q, P> call) {
      super(call);
    }

    @Override
    public void start(Listener<P> listener, Metadata headers) {
      try (NettyLocals _ = NettyLocals.temporary()) {
        super.start(listener, headers);
      }
    }

    @Override
    public void request(int messages) {
      try (NettyLocals _ = NettyLocals.temporary()) {
        super.request(messages);
      }
    }

    @Override
    public void sendMessage(Q message) {
      try (NettyLocals _ = NettyLocals.temporary()) {
        super.sendMessage(message);
      }
    }

    @Override
    public void halfClose() {
      try (NettyLocals _ = NettyLocals.temporary()) {
        super.halfClose();
      }
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
      try (NettyLocals _ = NettyLocals.temporary()) {
        super.cancel(message, cause);
      }
    }
  }
}

package io.cornerstone.testkit.tap;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A channel whose replies can wait, and which sends nothing once its cluster is closed. */
final class TappedChannel extends ManagedChannel {
  private final ManagedChannel channel;
  private final String server;
  private final HeldReplies held;
  private final BooleanSupplier isClusterClosed;
  private volatile boolean isStopped;

  TappedChannel(
      ManagedChannel channel, String server, HeldReplies held, BooleanSupplier isClusterClosed) {
    this.channel = channel;
    this.server = server;
    this.held = held;
    this.isClusterClosed = isClusterClosed;
  }

  @Override
  public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
    return isClusterClosed.getAsBoolean()
        ? new UnsentCall<>()
        : new TappedCall<>(
            LoginSwitches.noting(channel.newCall(method, options), method, server),
            method,
            this,
            held);
  }

  /** Returns whether the client has closed the channel. It then waits for the end of its calls. */
  boolean isStopped() {
    return isStopped;
  }

  /** Fails as a call to a closed port does. */
  private static final class UnsentCall<Q, P> extends ClientCall<Q, P> {
    @Override
    public void start(Listener<P> listener, Metadata headers) {
      listener.onClose(
          Status.UNAVAILABLE.withDescription(
              "the test cluster of this client is closed; " + ClientTap.ADVICE),
          new Metadata());
    }

    @Override
    public void request(int messages) {}

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {}

    @Override
    public void halfClose() {}

    @Override
    public void sendMessage(Q message) {}
  }

  @Override
  public ManagedChannel shutdownNow() {
    isStopped = true;
    channel.shutdownNow();
    held.deliver();
    return this;
  }

  @Override
  public ManagedChannel shutdown() {
    channel.shutdown();
    return this;
  }

  @Override
  public String authority() {
    return channel.authority();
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
  public ConnectivityState getState(boolean requestConnection) {
    return channel.getState(requestConnection);
  }

  @Override
  public void notifyWhenStateChanged(ConnectivityState source, Runnable callback) {
    channel.notifyWhenStateChanged(source, callback);
  }

  @Override
  public void resetConnectBackoff() {
    channel.resetConnectBackoff();
  }

  @Override
  public void enterIdle() {
    channel.enterIdle();
  }
}

package io.cornerstone.testkit.simulation.internal;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A channel of gRPC with at most one simulated connection, which it opens when a call needs it. */
final class SimChannel extends ManagedChannel {
  /** Calls fail at once for this time after a failed connect, unless the client ends the pause. */
  private static final long BACKOFF_NANOS = SimEvents.SECOND;

  private final ClientNetwork network;
  private final String process;
  private final ProcessThreads threads;
  private final Supplier<Host> route;
  private final ClientConfig config;
  private final List<SimClientCall<?, ?>> waiting = new ArrayList<>();
  private @Nullable Connection connection;
  private Status lastFailure = Status.UNAVAILABLE;
  private String hostName = "no member";
  private long brokenUntil;
  private boolean isShutdown;

  SimChannel(
      ClientNetwork network,
      String process,
      ProcessThreads threads,
      Supplier<Host> route,
      ClientConfig config) {
    this.network = network;
    this.process = process;
    this.threads = threads;
    this.route = route;
    this.config = config;
  }

  ProcessThreads threads() {
    return threads;
  }

  ClientNetwork network() {
    return network;
  }

  /** The client and the member, for the log. */
  String ends() {
    return process + " to " + hostName;
  }

  @Override
  public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
    return new SimClientCall<>(this, method, options);
  }

  /** Sends a call on the connection, or lets it wait for one. */
  void begin(SimClientCall<?, ?> call) {
    final Connection current = connection;
    if (isShutdown) {
      call.fail(Status.UNAVAILABLE.withDescription("Channel shutdown invoked"));
    } else if (current != null && current.isOpen()) {
      call.sendOn(current);
    } else if (isBroken()) {
      call.fail(lastFailure);
    } else {
      waiting.add(call);
      connect();
    }
  }

  private void connect() {
    if (connection == null) {
      final Host host = route.get();
      hostName = host.name();
      final Connection next = new Connection(network, this, process, host);
      connection = next;
      network.remember(next);
      next.connect(config);
    }
  }

  private boolean isBroken() {
    return network.events().now() < brokenUntil;
  }

  void connected() {
    final Connection current = connection;
    final List<SimClientCall<?, ?>> all = List.copyOf(waiting);
    waiting.clear();
    if (current != null) {
      all.forEach(call -> call.sendOn(current));
    }
  }

  void disconnected(Status status) {
    connection = null;
    network.trace("%s: %s", ends(), status.getDescription());
    lastFailure = status;
    final List<SimClientCall<?, ?>> all = List.copyOf(waiting);
    waiting.clear();
    if (!all.isEmpty()) {
      brokenUntil = network.events().now() + BACKOFF_NANOS;
      all.forEach(call -> call.fail(status));
    }
  }

  void cancelled(SimClientCall<?, ?> call) {
    waiting.remove(call);
  }

  @Override
  public String authority() {
    return hostName;
  }

  @Override
  public ConnectivityState getState(boolean requestConnection) {
    final Connection current = connection;
    if (isShutdown) {
      return ConnectivityState.SHUTDOWN;
    } else if (current != null) {
      return current.isOpen() ? ConnectivityState.READY : ConnectivityState.CONNECTING;
    } else if (isBroken()) {
      return ConnectivityState.TRANSIENT_FAILURE;
    }
    if (requestConnection) {
      connect();
    }
    return ConnectivityState.IDLE;
  }

  @Override
  public void resetConnectBackoff() {
    brokenUntil = 0;
  }

  /** Calls in progress continue. */
  @Override
  public ManagedChannel shutdown() {
    isShutdown = true;
    closeIfDrained();
    return this;
  }

  /** Closes the connection of a channel that is shut down, once its last call has ended. */
  void closeIfDrained() {
    final Connection current = connection;
    if (isShutdown && current != null && waiting.isEmpty() && !current.hasCalls()) {
      current.close("Channel shutdown invoked");
    }
  }

  @Override
  public ManagedChannel shutdownNow() {
    isShutdown = true;
    final Connection current = connection;
    if (current != null) {
      current.close("Channel shutdownNow invoked");
    }
    return this;
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && connection == null;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isTerminated();
  }
}
